// SPDX-License-Identifier: Apache-2.0
// The limits of one proof. No other file of the prover reads them.
#pragma once

#include <algorithm>
#include <chrono>
#include <cstdint>
#include <string>
#include <utility>

#include <heapsum/prover/prove.hpp>

namespace heapsum::prover {

/// Ends a proof without a result. Only prove.cpp catches it.
struct GiveUp {
  std::string why;
};

class Meter {
 public:
  explicit Meter(const Limits& limits)
      : limits_(limits), steps_(limits.steps), solver_work_(limits.solver_work) {}

  /// Counts one step that nests in others. The limit on the depth protects the stack.
  class Step {
   public:
    explicit Step(Meter& meter) : meter_(meter) {
      meter.step();
      if (meter.depth_ == kDeepest) throw GiveUp{"calls or branches nest too deeply"};
      ++meter.depth_;
    }
    Step(const Step&) = delete;
    Step& operator=(const Step&) = delete;
    ~Step() { --meter_.depth_; }

   private:
    Meter& meter_;
  };

  /// While it lives, the solver's work comes from a reserve. So a second try takes no work from the first.
  class SecondTry {
   public:
    explicit SecondTry(Meter& meter) : meter_(meter), is_nested_(meter.is_on_reserve_) { toggle(); }
    SecondTry(const SecondTry&) = delete;
    SecondTry& operator=(const SecondTry&) = delete;
    ~SecondTry() { toggle(); }

   private:
    void toggle() {
      if (is_nested_) return;
      std::swap(meter_.solver_work_, meter_.reserve_);
      meter_.is_on_reserve_ = !meter_.is_on_reserve_;
    }

    Meter& meter_;
    bool is_nested_;
  };

  void step() {
    if (steps_ == 0) throw GiveUp{"there is too much code"};
    if (--steps_ % kStepsBetweenLooks == 0) check_time();
  }
  void check_time() const {
    if (limits_.budget.is_over()) throw GiveUp{kBudgetIsOver};
  }
  /// Rounds up, so that the budget is over when this time is.
  [[nodiscard]] unsigned milliseconds_left() const {
    const auto left = limits_.budget.end() - Budget::Clock::now();
    const std::int64_t whole = std::chrono::duration_cast<std::chrono::milliseconds>(left).count();
    return static_cast<unsigned>(std::clamp<std::int64_t>(whole + 2, 1, UINT32_MAX));
  }
  [[nodiscard]] std::uint64_t solver_work() const { return solver_work_; }
  void spend_in_solver(std::uint64_t work) { solver_work_ -= std::min(solver_work_, work); }
  [[nodiscard]] Exhausted exhausted() const {
    if (steps_ == 0) return Exhausted::steps;
    return solver_work_ == 0 || on_bits_.spent >= on_bits_.most ? Exhausted::solver_work
                                                                : Exhausted::nothing;
  }
  /// The queries on bits together get as much work as those on integers.
  Budget budget_of_bits() {
    Budget budget = limits_.budget;
    budget.account = &on_bits_;
    return budget;
  }

 private:
  static constexpr int kDeepest = 1500;
  static constexpr std::uint64_t kStepsBetweenLooks = 4096;

  const Limits& limits_;
  std::uint64_t steps_, solver_work_;
  std::uint64_t reserve_ = solver_work_;
  bool is_on_reserve_ = false;
  WorkAccount on_bits_{solver_work_};
  int depth_ = 0;
};

}  // namespace heapsum::prover
