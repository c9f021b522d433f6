// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/passes.hpp"

#include <heapsum/base/shared_list.hpp>

namespace heapsum::report {

/// Returns what the state shares with the one before.
TracePrefix Passes::move_to(const semantics::Config& ended) {
  std::size_t position = ended.history.shared_with(history_);
  for (; !positions_.empty() && positions_.back() >= position; positions_.pop_back())
    events_.pop_back();
  const TracePrefix shared{shared_links(newest_.get(), ended.trace.newest.get()), events_.size()};
  for (semantics::Event& e : ended.history.events_after(position)) {
    if (!e.added.is_true()) {
      events_.push_back(std::move(e));
      positions_.push_back(position);
    }
    ++position;
  }
  history_ = ended.history;
  newest_ = ended.trace.newest;
  return shared;
}

Translation& Passes::follow(const semantics::Config& ended) {
  constexpr std::size_t kMostPasses = 3;
  const TracePrefix shared = move_to(ended);
  machine_.oracle().traces()->view().follow(ended.trace);
  std::size_t count = 0;
  bool is_anew = false;  // a pass that starts anew makes the later ones do so
  for (const Translation* earlier = nullptr;
       count < kMostPasses && (earlier == nullptr || earlier->tests.late_part().events > 0);
       earlier = passes_[count++].get()) {
    if (count == passes_.size())
      passes_.push_back(std::make_unique<Translation>(source_, machine_));
    is_anew = is_anew || count >= count_ || (count > 0 && !passes_[count]->is_based_on(*earlier));
    if (is_anew) passes_[count]->start(earlier);
    passes_[count]->follow(ended.trace, events_, shared);
  }
  Translation& last = *passes_[count - 1];
  kept_ = std::exchange(count_, count) == count ? last.kept() : Translation::Sizes{};
  return last;
}

}  // namespace heapsum::report
