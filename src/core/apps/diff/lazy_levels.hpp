// SPDX-License-Identifier: Apache-2.0
// Lazy initialization under the bounds of an unfolding: k counts the levels of the invariant, and --unwind bounds the method alone.
// It runs the invariant as any other code, and takes only the roots of the recursions from the plan.
#pragma once

#include <functional>

#include <heapsum/explore/flow.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::diff {

class LazyLevels {
 public:
  /// The task is unfolded, has a finite k, and must outlive this.
  explicit LazyLevels(const task::Task& unfolded);

  /// Gets each path that has a valid input, with its flow outside the invariants. Returns false to stop.
  using OnPath = std::function<bool(const semantics::Config&, explore::FlowDigest)>;
  explore::Result explore(const OnPath& on_path);
  task::Desk& desk() { return desk_; }
  /// The paths on which a later call of the invariant did not end.
  [[nodiscard]] std::uint64_t endless() const { return endless_; }

 private:
  /// A call or a loop of the invariant that has not ended.
  struct Activation {
    std::size_t depth;  // of the continuation
    unfold::RecursionId recursion;
    semantics::Location root;
    std::uint32_t level;
  };
  struct State {
    enum class Phase : std::uint8_t { method, assumption, recheck };
    semantics::Config config;
    explore::FlowDigest flow{};
    Phase phase = Phase::method;
    std::size_t depth = 0;    // of the continuation to which that phase returns
    std::uint64_t since = 0;  // the steps before it
    std::vector<Activation> activations{};
  };

  /// Returns false if the input is beyond the levels.
  bool note_position(State& s) const;
  bool note_level(State& s, syntax::ExprId at) const;
  void step(State& s, std::vector<State>& waiting);

  const task::Task& unfolded_;
  task::Task lazy_;
  task::Desk desk_;
  semantics::Machine unbounded_;  // for the invariants
  std::uint64_t endless_ = 0;
};

}  // namespace heapsum::diff
