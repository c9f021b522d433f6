// SPDX-License-Identifier: Apache-2.0
// The search for a model of a closure: depth first over the ways to pay its debts, with backjumping. Debts that could not be paid
// come first from then on.
#pragma once

#include <cstdint>
#include <span>
#include <vector>

#include "aliases/number_check.hpp"
#include "aliases/ways.hpp"
#include "limits.hpp"

namespace heapsum::solver::aliases {

/// What a query asks beyond its trace.
struct Goal {
  enum class Beyond : std::uint8_t { nothing, k, scope };
  std::span<const Fact> facts{};
  const guard::Trace* with_test = nullptr;  // the trace with one more test on numbers
  Beyond beyond = Beyond::nothing;          // the bound that the newest term must exceed
  guard::Signature::Scope scope{};
};

struct Outcome {
  enum class Form : std::uint8_t { model, doubtful_model, nothing, out_of_work };
  Form form = Form::out_of_work;
  ClosurePtr model{};

  [[nodiscard]] bool is_decided() const { return form != Form::out_of_work; }
};

/// What one search learns for the next one with the same goal.
struct Advice {
  const Closure* like = nullptr;  // a model of the path
  std::vector<Debt> hard{};       // the hardest last
};

/// Each function leaves the closure and the view as they were.
class ModelSearch {
 public:
  ModelSearch(Workspace& ws, NumberCheck& numbers, const Limits& limits)
      : ws_(ws), numbers_(&numbers), overflow_(ws), allowance_(limits) {}

  /// True after the deadline, an interrupt or the limit on memory. It looks at those only now and then.
  bool is_stopped();
  [[nodiscard]] NumberCheck& numbers() const { return *numbers_; }
  Ways ways(Closure& c) { return {ws_, c, overflow_}; }
  bool may_exceed_k(const Closure& c) { return overflow_.may_exceed_k(c); }

  /// True if the goal fails without a split.
  bool refutes(Closure& c, const Goal& goal);
  Outcome run(Closure& c, const Goal& goal, std::uint64_t work, Advice* advice = nullptr);

 private:
  struct Level {
    Debt debt;
    Workspace::Checkpoint before;
    std::size_t first_way;
    Why why;  // the ways so far have failed
  };

  bool assume(Closure& c, const Goal& goal);
  Outcome descend(Closure& c, const Goal& goal, std::uint64_t end, Advice& advice);
  Debt next_debt(Closure& c, const Goal& goal, const Advice& advice);
  Debt debt_of_references(Closure& c, const Goal& goal, const Advice& advice);
  bool take_next_way(Closure& c, Advice& advice);
  void jump_back();
  void pop_level();
  [[nodiscard]] Why level() const {
    return Why{1} << std::min<std::size_t>(levels_.size() - 1, 63);
  }

  Workspace& ws_;
  NumberCheck* numbers_;
  Overflow overflow_;
  Allowance allowance_;
  std::uint64_t next_look_ = 0;
  std::vector<Level> levels_;
  std::vector<Way> ways_;
};

}  // namespace heapsum::solver::aliases
