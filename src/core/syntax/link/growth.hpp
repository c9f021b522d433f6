// SPDX-License-Identifier: Apache-2.0
// Growth of a vector under readers that hold references into it.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

namespace heapsum::syntax {

template <typename T>
class Growth {
 public:
  Growth(std::vector<T>& all, std::size_t first_capacity) : all_(all) {
    all.reserve(first_capacity);
  }

  /// Makes room for more elements. Earlier references stay readable, but may refer to copies from now on.
  void reserve(std::size_t more) {
    if (all_.size() + more <= all_.capacity()) return;
    std::vector<T> larger;
    larger.reserve(std::max(4 * all_.capacity(), all_.size() + more));
    larger.assign(all_.begin(), all_.end());
    retired_.emplace_back().swap(all_);
    all_ = std::move(larger);
  }

  void add(T element) {
    reserve(1);
    all_.push_back(std::move(element));
  }

 private:
  std::vector<T>& all_;
  std::vector<std::vector<T>> retired_{};
};

}  // namespace heapsum::syntax
