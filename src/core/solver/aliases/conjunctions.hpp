// SPDX-License-Identifier: Apache-2.0
// Decides conjunctions of tests on numbers. The solver chain gets one test at a time, and its answers are kept in a trie that all
// cases and paths share.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/base/index_table.hpp>
#include <heapsum/guard/oracle.hpp>

namespace heapsum::solver::aliases {

class Conjunctions {
 public:
  explicit Conjunctions(guard::Oracle& chain) : chain_(chain) {}

  /// Starts with the empty conjunction.
  void begin() {
    constexpr std::size_t kMostNodes = 8000;
    if (nodes_.size() > kMostNodes) {
      nodes_.resize(1);
      index_ = {};
    }
    at_ = 0;
  }

  /// Adds a conjunct. Requires that the last answer was not `unsat`.
  guard::Answer add(guard::Formula f) {
    const std::uint64_t key = std::uint64_t{at_} << 32U | f.code();
    const std::uint32_t next =
        index_.find_or_add(key * 0x9E3779B97F4A7C15U, static_cast<std::uint32_t>(nodes_.size()),
                           [&](std::uint32_t i) { return nodes_[i].key == key; });
    if (next == nodes_.size()) {
      guard::Verdict verdict = chain_.ask(nodes_[at_].path, f);
      nodes_.push_back({key, verdict.answer, nodes_[at_].path.with(f, std::move(verdict.model))});
    }
    at_ = next;
    return nodes_[at_].answer;
  }

 private:
  struct Node {
    std::uint64_t key = 0;
    guard::Answer answer = guard::Answer::sat;
    guard::Path path{};
  };

  guard::Oracle& chain_;
  std::vector<Node> nodes_{1};
  IndexTable index_;
  std::uint32_t at_ = 0;
};

}  // namespace heapsum::solver::aliases
