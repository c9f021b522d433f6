// SPDX-License-Identifier: Apache-2.0
// One input, two runs: each path of the old version is followed by the paths of the new one, which start from the same
// input heap under that path's condition and go on initialising it.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/explore/engine.hpp>

#include "versions.hpp"

namespace heapsum::equiv {

/// The initializer of a Java class: the static flag that says that it has run, and the code that runs it unless it has.
struct Initialiser {
  syntax::FieldSlot flag;
  syntax::ExprId start;
};

/// A pair, prepared for running.
class Programs {
 public:
  explicit Programs(const Pair& pair);  // which outlives it

  [[nodiscard]] const Pair& pair() const { return pair_; }
  /// A call of an unknown method ends the path there, so that its arguments can be recorded.
  [[nodiscard]] const syntax::Program& operator[](Side side) const;
  /// Returns the unknown method whose call has ended a path at this expression.
  [[nodiscard]] std::optional<syntax::MethodId> unknown_at(syntax::ExprId at) const;
  /// The initializers that are run after both calls, because whoever reads a static field would run them.
  [[nodiscard]] const std::vector<Initialiser>& forced() const { return forced_; }
  /// Forces the initializers that only one of the states has run. Returns whether there are any.
  bool force_initialisers(const semantics::Config& before, const semantics::Config& after);
  /// The path was excluded by an assumption that the user wrote, and not by a fact about the inputs.
  [[nodiscard]] bool is_users_assumption(const semantics::Config& excluded) const;

 private:
  const Pair& pair_;
  std::map<Side, syntax::Program> trapped_{};
  std::map<syntax::ExprId, syntax::MethodId> traps_{};
  std::vector<Initialiser> unforced_{}, forced_{};
};

struct UnknownCall {
  syntax::MethodId method;
  std::vector<semantics::Value> arguments;  // the receiver first
};

/// A run that has returned or failed.
struct RunEnd {
  semantics::Config state;
  std::vector<UnknownCall> calls{};
};

/// The paths that have no complete pair.
struct LeftOut {
  std::map<Side, explore::Result> results{{Side::before, {}}, {Side::after, {}}};
  std::set<std::pair<Side, syntax::ExprId>> unsupported{};
  std::set<std::string> others{};  // sentences
  explore::Stop stop = explore::Stop::finished;
  std::uint64_t unexplored = 0, steps = 0;
};

class Runs {
 public:
  /// Returns whether to go on.
  using OnPair = std::function<bool(const RunEnd& before, const RunEnd& after)>;

  /// The machines run the programs, with one table of formulas. All outlive it.
  Runs(const Programs& programs, semantics::Machine& before, semantics::Machine& after,
       explore::Budget budget)
      : programs_(programs), before_(before), after_(after), budget_(std::move(budget)) {}

  std::function<void(const explore::Result&)> on_progress{};

  /// Explores all inputs within the bounds of the machines.
  LeftOut symbolic(const OnPair& on_pair);
  LeftOut concrete(const semantics::InputHeap& input, const OnPair& on_pair);

 private:
  struct Sofar;
  using OnEnd = std::function<void(const RunEnd&)>;
  void explore(std::vector<semantics::Config> start, const Sofar& so_far, const OnEnd& on_end);
  void ended(const semantics::Config& c, Sofar so_far, const OnEnd& on_end);
  void add(Side side, const explore::Result& result);

  const Programs& programs_;
  semantics::Machine &before_, &after_;
  explore::Budget budget_;
  LeftOut left_{};
  bool is_enough_ = false;
};

}  // namespace heapsum::equiv
