// SPDX-License-Identifier: Apache-2.0
#include "resuming.hpp"

#include <algorithm>
#include <iterator>
#include <utility>

namespace heapsum::task {

namespace {

// check examines the first few paths that a bound cuts at one place.
constexpr std::uint64_t kEndsPinned = 8;
constexpr std::size_t kMostNodes = 20'000;

}  // namespace

void ResumingFrontier::fork(explore::Waiting& here, std::vector<explore::Waiting>& others,
                            std::size_t) {
  const auto siblings = static_cast<std::uint32_t>(others.size());
  const auto add = [&](explore::Waiting& w, std::uint32_t successor) {
    // An unanswered query may get its answer in the next turn, so the bookmark stays before it.
    is_recording_ &= !w.state.is_unsure();
    const auto events = static_cast<std::uint32_t>(w.state.history.size());
    pending_.push_back({std::move(w), {at_.depth + 1, successor, siblings, events}});
  };
  for (std::uint32_t n = siblings; n > 0; --n) add(others[n - 1], n);
  add(here, 0);
  if (is_replaying() && (!is_recording_ || earlier_[next_].depth != at_.depth + 1)) stop_skipping();
  is_recording_ &= is_replaying() || nodes_.size() < kMostNodes;
  here = pop();
}

explore::Waiting ResumingFrontier::pop() {
  if (current_) return *std::exchange(current_, std::nullopt);
  if (is_replaying()) skip_to_next();
  Pending next = std::move(pending_.back());
  pending_.pop_back();
  at_ = next.node;
  if (is_recording_) {
    while (nodes_.size() > pinned_ && nodes_.back().depth >= at_.depth) nodes_.pop_back();
    nodes_.push_back(at_);
  }
  return std::move(next.state);
}

/// The pending states of one depth come from one fork, so depth and successor name a state.
void ResumingFrontier::skip_to_next() {
  const Bookmark::Node& wanted = earlier_[next_];
  const auto key = [](const Bookmark::Node& n) {
    return std::tie(n.depth, n.successor, n.siblings, n.events);
  };
  const auto found = std::find_if(pending_.rbegin(), pending_.rend(),
                                  [&](const Pending& p) { return key(p.node) == key(wanted); });
  if (found == pending_.rend()) return stop_skipping();
  found->node.alike = wanted.alike;
  std::move(pending_.rbegin(), found, std::back_inserter(skipped_));
  pending_.erase(found.base(), pending_.end());
  if (++next_ == earlier_.size()) skipped_.clear();
}

/// The search has left the paths of the bookmark, so that says nothing of the skipped states.
void ResumingFrontier::stop_skipping() {
  std::move(skipped_.rbegin(), skipped_.rend(), std::back_inserter(pending_));
  skipped_.clear();
  earlier_.clear();
  nodes_.clear();
  ends_.clear();
  skipped_paths_ = 0;
  is_recording_ = false;
}

bool ResumingFrontier::has_new_decision(const semantics::History& history) {
  const std::size_t known = decisions_.size();
  for (const semantics::Event& e : history.events_after(history.shared_with(noted_))) {
    const std::uint64_t result = semantics::is_decision(e) ? 2 * e.target + (e.result ? 1 : 0) : 0;
    decisions_.insert(std::uint64_t{e.where.index()} << 32U | result << 4U |
                      static_cast<std::uint64_t>(e.kind));
  }
  noted_ = history;
  return decisions_.size() > known;
}

/// The calls that lead to an array tell whether an accepted bound covers its length.
bool ResumingFrontier::has_new_callers(const semantics::Config& ended) {
  if (ended.outcome().bound != semantics::Bound::lengths) return false;
  std::set<syntax::ExprId> calls{ended.outcome().where};
  ended.kont.each_of_oldest(ended.kont.depth(), [&](const semantics::Frame& frame) {
    if (const auto* call = std::get_if<semantics::PopTo>(&frame)) calls.insert(call->call);
  });
  return callers_.insert(std::move(calls)).second;
}

void ResumingFrontier::note_end(const semantics::Config& ended) {
  if (ended.is_unsure() && is_replaying()) stop_skipping();
  is_recording_ &= !ended.is_unsure();
  if (!is_recording_) return;
  const semantics::Outcome& outcome = ended.outcome();
  const auto* truth = std::get_if<guard::Formula>(&outcome.value);
  const End end{outcome.kind,
                {outcome.bound, outcome.where},
                ended.heaps_left_out.is_false(),
                ended.arrays_left_out.is_false(),
                truth != nullptr && truth->is_false()};
  Ends& same = ends_.try_emplace(end, Ends{nodes_.size() - 1}).first->second;
  same.skipped += at_.alike;
  skipped_paths_ += at_.alike;
  ++same.seen;
  if (has_new_callers(ended)) pin();
  if (has_new_decision(ended.history) || same.seen <= kEndsPinned || is_replaying() ||
      semantics::is_error(outcome.kind))
    pin();
  if (pinned_ < nodes_.size()) ++nodes_[same.first].alike;
}

void ResumingFrontier::count_skipped(explore::Result& result) const {
  for (const auto& [end, same] : ends_) {
    const auto kind = std::get<semantics::OutcomeKind>(end);
    result.ended[kind] += same.skipped;
    if (kind == semantics::OutcomeKind::cut)
      result.cuts[std::get<explore::CutAt>(end)] += same.skipped;
  }
}

ResumingFrontier::Nodes ResumingFrontier::paused() && {
  if (is_replaying()) return std::move(earlier_);
  pop();
  return std::move(nodes_);
}

}  // namespace heapsum::task
