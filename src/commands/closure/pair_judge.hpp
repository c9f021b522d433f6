// SPDX-License-Identifier: Apache-2.0
// What the search of a pair adds: the comparison after each call, and the calls with values that show a difference.
#pragma once

#include "bench.hpp"
#include "record.hpp"
#include "transition.hpp"

namespace heapsum::closure {

class PairJudge final : public Judge {
 public:
  /// It outlives the searches of a request.
  struct Memory {
    std::size_t replays_with_null = 0;
  };
  PairJudge(Memory& memory, Bench& bench, Record& record)
      : memory_(memory), bench_(bench), record_(record) {}

  void restart() override { differing_.clear(); }
  bool judge(const Transition& end) override;

  /// Both are as in Evidence.
  [[nodiscard]] std::set<std::string> entered() const;
  [[nodiscard]] std::set<std::string> uncompared() const;

 private:
  bool is_confirmed(const Transition& last, OtherVersion::Caller caller);
  /// Repeats the moves without forgetting anything. Returns the first run whose last call differs, with that on its path.
  std::optional<Run> repeated(const Start& start, std::span<const Move* const> moves,
                              task::Work most);

  Memory& memory_;
  Bench& bench_;
  Record& record_;
  const Surface& surface_ = bench_.surface;
  /// The number of states in which a member may differ, and the last of them.
  std::map<const Member*, std::pair<std::size_t, std::size_t>> differing_{};
};

}  // namespace heapsum::closure
