// SPDX-License-Identifier: Apache-2.0
#include "aliases/related_tests.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

std::span<const std::uint32_t> RelatedTests::of(const Closure& c,
                                                std::span<const std::uint32_t> seeds) {
  constexpr std::uint32_t kFewTests = 48, kMostPasses = 4;
  if (c.checked.count <= kFewTests) return {};
  follow_view();
  is_too_wide_ = unindexed_ > 0;
  is_found_.clear();
  is_reached_.clear();
  found_.clear();
  waiting_.clear();
  for (const std::uint32_t seed : seeds) add(c, seed);
  for (std::uint32_t pass = 0; !waiting_.empty(); ++pass) {
    if (is_too_wide_ || pass == kMostPasses) return {};
    add_unaltered(c);
    add_altered(c);
  }
  if (is_too_wide_) return {};
  std::ranges::sort(found_);
  return found_;
}

void RelatedTests::follow_view() {
  const auto& tests = ws_.view.tests;
  const auto members = [&](Supports::SetId set) {
    return set == Supports::kEverything ? std::span<const Unknown>() : supports_.members(set);
  };
  for (; !indexed_.empty() && (indexed_.size() > tests.size() ||
                               indexed_.back().serial != tests[indexed_.size() - 1].serial);
       indexed_.pop_back()) {
    unindexed_ -= indexed_.back().symbols == Supports::kEverything ? 1U : 0U;
    for (const Unknown u : members(indexed_.back().symbols)) users_[key(u)].pop_back();
  }
  for (auto i = static_cast<std::uint32_t>(indexed_.size()); i < tests.size(); ++i, ++ws_.work) {
    indexed_.push_back({tests[i].serial, supports_.of(tests[i].formula)});
    unindexed_ += indexed_.back().symbols == Supports::kEverything ? 1U : 0U;
    for (const Unknown u : members(indexed_.back().symbols)) {
      if (users_.size() <= key(u)) users_.resize(key(u) + 1);
      users_[key(u)].push_back(i);
    }
  }
}

void RelatedTests::add(const Closure& c, std::uint32_t test) {
  ++ws_.work;
  is_found_.set(test, 1);
  found_.push_back(test);
  const Supports::SetId symbols = supports_.of(c.images[test].formula());
  // Where a good part of the tests is related, a pass over all of them is faster.
  is_too_wide_ |= symbols == Supports::kEverything || 16 * found_.size() > 128 + c.checked.count;
  if (is_too_wide_) return;
  for (const Unknown u : supports_.members(symbols)) {
    if (is_reached_.get(key(u)) != 0) continue;
    is_reached_.set(key(u), 1);
    waiting_.push_back(key(u));
  }
}

void RelatedTests::add_unaltered(const Closure& c) {
  while (!waiting_.empty() && !is_too_wide_) {
    const std::uint32_t symbol = waiting_.back();
    waiting_.pop_back();
    if (symbol >= users_.size()) continue;
    for (const std::uint32_t test : users_[symbol]) {
      if (test >= c.checked.count || is_too_wide_) break;
      if (is_found_.get(test) == 0 && c.images[test].formula() == ws_.view.tests[test].formula)
        add(c, test);
    }
  }
}

void RelatedTests::add_altered(const Closure& c) {
  const auto is_reached = [&](Unknown u) { return is_reached_.get(key(u)) != 0; };
  for (std::uint32_t test = c.checked.altered; test != Checked::kEndOfList && !is_too_wide_;
       test = c.images[test].next_altered, ++ws_.work) {
    // The list may name the place of a goal that was taken back.
    if (test >= c.checked.count || is_found_.get(test) != 0) continue;
    const Supports::SetId symbols = supports_.of(c.images[test].formula());
    if (symbols == Supports::kEverything ||
        std::ranges::any_of(supports_.members(symbols), is_reached))
      add(c, test);
  }
}

}  // namespace heapsum::solver::aliases
