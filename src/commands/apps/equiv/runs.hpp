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

#include "ledger/initialisers.hpp"

namespace heapsum::equiv {

/// A pair, prepared for running.
class Programs {
 public:
  explicit Programs(const Pair& pair);  // which outlives it

  [[nodiscard]] const Pair& pair() const { return pair_; }
  /// A call of an unknown method ends the path there, so that its arguments can be recorded.
  [[nodiscard]] const syntax::Program& operator[](Side side) const;
  struct Trap {
    syntax::MethodId method;
    syntax::ExprId next;  // where the path goes on
  };
  /// Returns the call of an unknown or observed method that has ended a path at this expression.
  [[nodiscard]] std::optional<Trap> trap_at(syntax::ExprId at) const;
  /// Returns the limits that end a path where it calls an observed method on an input object.
  [[nodiscard]] semantics::Limits observing() const;
  /// The initializers that are run after both calls, because whoever reads a static field would run them.
  [[nodiscard]] const std::vector<Initialiser>& forced() const { return forced_; }
  /// Forces the initializers that only one of the states has run. Returns whether there are any.
  bool force_initialisers(const semantics::Config& before, const semantics::Config& after);
  /// The path was excluded by an assumption that the user wrote, and not by a fact about the inputs.
  [[nodiscard]] bool is_users_assumption(const semantics::Config& excluded) const;

 private:
  const Pair& pair_;
  std::map<Side, syntax::Program> trapped_{};
  std::map<syntax::ExprId, Trap> traps_{};
  std::vector<Initialiser> unforced_{}, forced_{};
};

struct RecordedCall {
  syntax::MethodId method;
  std::vector<semantics::Value> arguments;  // the receiver first
  semantics::Heap heap;                     // at the call
};

/// A run that has returned or failed.
struct RunEnd {
  semantics::Config state;
  std::vector<RecordedCall> calls{};      // of unknown methods
  std::vector<RecordedCall> observed{};   // on objects of the caller
  std::vector<RecordedCall> localised{};  // uses of the default locale
};

/// The paths that have no complete pair.
struct LeftOut {
  std::map<Side, explore::Result> results{{Side::before, {}}, {Side::after, {}}};
  std::set<std::pair<Side, syntax::ExprId>> unsupported{};
  std::set<syntax::ExprId> deferred{};  // of these, the bodies that are not lowered yet
  std::set<std::string> others{};       // sentences
  explore::Stop stop = explore::Stop::finished;
  std::uint64_t unexplored = 0, steps = 0;
  bool has_assumed = false;  // an assumption or a fact about inputs excluded a path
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
  std::function<void(const semantics::Config&)> on_cut{};

  /// Explores all inputs within the bounds of the machines. Where an accepted bound cuts only one version, both are run again
  /// with larger bounds. A cut that remains then is among `others`.
  LeftOut symbolic(const OnPair& on_pair, task::BoundKinds accepted);
  LeftOut concrete(const semantics::InputHeap& input, const OnPair& on_pair);

 private:
  struct Sofar;
  struct OnEnd {
    std::function<void(const RunEnd&)> complete;
    std::function<void(const semantics::Config&)> cut{};  // by an accepted bound
  };
  void run_again(const semantics::Config& known, const Sofar& so_far, const OnEnd& on_end);
  void follow(const semantics::Config& known, const OnPair& on_pair);
  void record_call(const semantics::Config& c, Sofar so_far, const OnEnd& on_end);
  [[nodiscard]] bool is_accepted(semantics::Bound bound) const;
  void explore(std::vector<semantics::Config> start, const Sofar& so_far, const OnEnd& on_end);
  void ended(const semantics::Config& c, Sofar so_far, const OnEnd& on_end);
  void add(Side side, const explore::Result& result);

  const Programs& programs_;
  semantics::Machine &before_, &after_;
  explore::Budget budget_;
  LeftOut left_{};
  task::BoundKinds accepted_{};
  std::map<Side, semantics::Machine> far_{};  // with larger bounds
  int ends_since_deferred_ = 0;
  bool is_enough_ = false, has_open_cut_ = false;
};

}  // namespace heapsum::equiv
