// SPDX-License-Identifier: Apache-2.0
#include "crew.hpp"

#include <new>
#include <system_error>
#include <utility>

namespace heapsum::cluster {

Crew::Crew(std::size_t threads, MakeHandler make, Answer answer)
    : make_(std::move(make)), answer_(std::move(answer)) {
  for (std::uint32_t thread = 0; thread < threads; ++thread) members_.emplace_back(*this, thread);
  threads_.reserve(threads);
  try {
    for (std::size_t thread = 0; thread < threads; ++thread)
      threads_.emplace_back([this, thread] { work(thread); });
  } catch (const std::system_error&) {  // fewer threads do the same
  }
}

void Crew::Member::give(Unit part) {
  wanted = false;
  crew.answer_(message::Gave{thread, std::move(part)});
}

void Crew::Member::report(Report report) {
  crew.answer_(message::Reported{thread, std::move(report)});
}

std::optional<Unit> Crew::next_unit(Member& member) {
  std::unique_lock lock(mutex_);
  member.changed.wait(lock, [&] { return member.unit || is_closed_; });
  return is_closed_ ? std::nullopt : std::exchange(member.unit, std::nullopt);
}

void Crew::work(std::size_t thread) {
  Member& member = members_[thread];
  try {
    const Handler handle = make_(thread, member);
    while (const auto unit = next_unit(member))
      answer_(message::Done{member.thread, handle(*unit)});
  } catch (const std::bad_alloc&) {
    answer_(message::Failed{{}, true});
  } catch (const std::exception& wrong) {
    answer_(message::Failed{wrong.what()});
  }
}

bool Crew::obey(Message order) {
  const std::lock_guard lock(mutex_);
  if (auto* take = std::get_if<message::Take>(&order)) {
    if (take->thread >= members_.size() || members_[take->thread].unit) return false;
    Member& member = members_[take->thread];
    member.wanted = false;
    member.unit = std::move(take->unit);
    member.changed.notify_one();
    return true;
  }
  if (const auto* split = std::get_if<message::Split>(&order)) {
    if (split->thread < members_.size()) members_[split->thread].wanted = true;
    return split->thread < members_.size();
  }
  if (!std::holds_alternative<message::Stop>(order)) return false;
  is_stopped_ = true;
  return true;
}

void Crew::close() {
  const std::lock_guard lock(mutex_);
  is_stopped_ = is_closed_ = true;
  for (Member& member : members_) member.changed.notify_one();
}

}  // namespace heapsum::cluster
