// SPDX-License-Identifier: Apache-2.0
// Neighbouring paths share most of their facts. The solver keeps those, and takes only the rest again.
#pragma once

#include <algorithm>

#include "logic/facts.hpp"

namespace heapsum::unfold::trees {

inline std::size_t common_length(const Exprs& a, const Exprs& b) {
  return static_cast<std::size_t>(std::ranges::mismatch(a, b, is).in1 - a.begin());
}

class Prefix {
 public:
  explicit Prefix(Facts& facts) : facts_(facts) {}
  ~Prefix() { keep(0); }
  Prefix(const Prefix&) = delete;
  Prefix& operator=(const Prefix&) = delete;

  /// Afterwards the solver has exactly these facts, beside those that it had at first.
  void become(const Exprs& wanted) {
    const std::size_t shared = common_length(held_, wanted);
    keep(shared);
    add(wanted, shared);
    add(wanted, wanted.size());
  }

 private:
  void keep(std::size_t most) {
    for (; held_.size() > most; starts_.pop_back()) {
      facts_.pop();
      held_.erase(held_.begin() + static_cast<std::ptrdiff_t>(starts_.back()), held_.end());
    }
  }

  void add(const Exprs& wanted, std::size_t end) {
    if (held_.size() == end) return;
    facts_.push();
    starts_.push_back(held_.size());
    held_.insert(held_.end(), wanted.begin() + std::ssize(held_),
                 wanted.begin() + static_cast<std::ptrdiff_t>(end));
    for (std::size_t i = starts_.back(); i < end; ++i) facts_.add(held_[i]);
  }

  Facts& facts_;
  Exprs held_;
  std::vector<std::size_t> starts_;  // of the scopes
};

}  // namespace heapsum::unfold::trees
