// SPDX-License-Identifier: Apache-2.0
// The passes of an invariant, and the states in which it may go on behind one that is unfinished.
//
// A pass is a loop or a boolean call that hands nothing on but the choice of its exit:
//   1. The invariant writes only to objects that it allocates.
//   2. No variable that is live behind the pass is assigned in it, or holds an allocated object.
//   3. No handler surrounds it, so an exception of the pass makes the input invalid.
// The code behind an exit thus runs the same whether or not the rest of the pass has run.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/semantics/config.hpp>
#include <heapsum/syntax/liveness.hpp>

namespace heapsum::explore {

/// Returns true if condition 1 holds of the program's assumptions.
bool has_read_only_assumptions(const syntax::Program& program);

struct Pass {
  /// The expressions of the frames that lead to it, and of a loop its exits.
  using Id = std::vector<syntax::ExprId>;
  Id id;
  std::size_t frames;  // that remain behind it
  std::vector<semantics::Control> exits;
};

/// Returns a state for each exit of a pass that c is in.
std::vector<semantics::Config> exits_of(const Pass& pass, semantics::Config c);

class Passes {
 public:
  /// Requires: has_read_only_assumptions.
  explicit Passes(const syntax::Program& program) : program_(program) {}

  /// Returns the innermost pass that c is in, leaving out those within a loop or a recursive call.
  std::optional<Pass> around(const semantics::Config& c);

 private:
  /// A frame, and the activation that goes on when it has its value.
  struct Level {
    const semantics::Frame* frame;
    const semantics::Environment* env;
    syntax::MethodId method;
  };
  struct Loop {
    std::vector<syntax::ExprId> exits{};  // bodies of blocks; none if the loop is not a pass
  };
  struct Body {
    syntax::Liveness live;
    std::vector<Loop> loops{};                        // the outermost ones
    std::map<syntax::ExprId, std::size_t> loop_of{};  // for the expressions in them
  };

  const Body& body_of(syntax::MethodId method);
  void add_loops(Body& body, syntax::ExprId blocks) const;
  [[nodiscard]] std::vector<Level> levels_of(const semantics::Config& c) const;
  const Loop* loop_at(const semantics::Config& c, const std::vector<Level>& levels, std::size_t i);

  const syntax::Program& program_;
  std::map<syntax::MethodId, Body> bodies_{};
};

}  // namespace heapsum::explore
