// SPDX-License-Identifier: Apache-2.0
// The passes of an invariant.
//
// A pass is a loop or a boolean call that hands nothing on but the choice of its exit, and what it does to light collections:
//   1. The invariant changes only light collections (heapsum/syntax/light_collections.hpp) and objects under construction.
//   2. No variable that is live behind the pass is assigned in it, and no pending operand is an allocated object.
//   3. No handler surrounds it, so an exception of the pass makes the input invalid.
// The code behind an exit thus runs the same whether or not the rest of the pass has run, until it asks a collection (exits.hpp).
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
  bool repeats;  // the state is in a loop or a recursion of it
};

class Passes {
 public:
  /// Requires: has_read_only_assumptions.
  explicit Passes(const syntax::Program& program) : program_(program) {}

  /// Returns the innermost pass that c is in, leaving out those within a loop or a recursive call.
  std::optional<Pass> around(const semantics::Config& c);

 private:
  /// A frame, and the method that goes on when it has its value.
  struct Level {
    const semantics::Frame* frame;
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
