// SPDX-License-Identifier: Apache-2.0
// Refutes a path by a later structure of the invariant alone. The whole invariant would refute it once for each shape of the earlier ones.
//
// Each remainder (remainders.hpp) has a search of its own. If it finds no input for the path, the whole invariant has none:
//   1. A valid input satisfies each remainder.
//   2. A remainder may meet a cycle or a collection that the skipped passes would have settled. So a cut, an error or an unsupported
//      step is a yes.
//   3. A remainder may find an object by a longer access path than the invariant does. So --k does not apply to it.
#pragma once

#include <cstdint>
#include <list>
#include <optional>

#include "completions/input_search.hpp"
#include "completions/remainders.hpp"

namespace heapsum::explore {

class LaterStructures {
 public:
  /// The machine is that of the whole invariant.
  LaterStructures(semantics::Machine& machine, const InputSearch::Setting& setting)
      : whole_(machine), setting_(setting) {}

  /// Starts a query.
  void ask();
  /// Gives a turn to each remainder that has earned one, by its refutations or as a share of the whole invariant's work.
  /// Returns true if one of them has no input for c, and then notes what the bounds left out. Requires: a lazy policy.
  bool refute(semantics::Config& c, std::uint64_t turn, std::uint64_t work_of_whole, Result& note);

  [[nodiscard]] std::uint64_t refutations() const { return refutations_; }
  [[nodiscard]] std::uint64_t candidates() const;
  [[nodiscard]] std::uint64_t steps() const;

 private:
  struct Remainder {
    enum class Stand : std::uint8_t { not_asked, searching, has_input };
    Remainder(semantics::Machine& machine, const InputSearch::Setting& setting,
              InputSearch::Start start)
        : search(machine, setting, std::move(start)) {}
    InputSearch search;
    Stand stand = Stand::not_asked;
    std::uint64_t queries = 0, credit = 0;
    std::uint64_t work_before_query = 0;
    [[nodiscard]] std::uint64_t work() const { return search.work() + queries; }
  };

  void begin();
  static bool refutes(Remainder& one, semantics::Config& c, std::uint64_t turn, Result& note);

  semantics::Machine& whole_;
  InputSearch::Setting setting_;
  bool has_begun_ = false;
  std::optional<semantics::Machine> machine_{};
  std::optional<Remainders> remainders_{};
  std::list<Remainder> all_{};  // the last one that has refuted a path comes first
  std::uint64_t refutations_ = 0;
};

}  // namespace heapsum::explore
