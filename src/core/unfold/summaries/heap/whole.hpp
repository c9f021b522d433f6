// SPDX-License-Identifier: Apache-2.0
// The whole tree of the holder, which only the entry sees. After a loop with a cursor, its upper part is a folded context.
// Reading through the node above the hole unfolds one level of that.
#pragma once

#include "summaries/heap/forest.hpp"

namespace heapsum::unfold::trees {

/// The whole tree, as seen from one of its nodes or from one of its empty places.
struct Zipper {
  Top top;
  Context context;
};

class Whole {
 public:
  /// Only a loop with a cursor needs the holes.
  Whole(const Measures& m, const std::optional<Holes>& holes, Path& path, Forest& forest);

  [[nodiscard]] const Expr& root() const { return root_; }
  void set_root(const Expr& node);
  [[nodiscard]] const Measure& at_entry() const { return first_; }
  [[nodiscard]] bool has_context() const { return context_.has_value(); }

  /// Returns the cell that the reference is, if the context can be unfolded to it, and else the reference.
  Expr opened(const Expr& node);
  /// The same, but for the root the context is closed.
  Expr entered(const Expr& node);
  /// Returns the cell that the reference has turned out to be, or the reference.
  [[nodiscard]] Expr named(Expr node) const;
  /// The reference is a node of the context.
  [[nodiscard]] bool is_above(const Expr& node) const;

  /// Requires of the path that the whole tree is valid, and returns its measure.
  Forest::Tree folded();
  /// Requires of the path that all but the root of the cursor is valid.
  Zipper zipper_at(const Expr& cursor, Taken& taken);
  /// Replaces the whole tree.
  Zipper become_unknown();
  /// A path that reads through one of these decides whether it is the cursor, or the parent of that.
  void add_neighbours(Exprs others, const Zipper& zipper);
  /// Goes on once the predicate of the zipper is assumed. Returns the cursor.
  Expr open(const Zipper& zipper);

 private:
  void put_under(const Context& context, const Expr& node);
  void open_parent();
  void close();
  std::optional<std::vector<std::pair<Expr, std::size_t>>> way_to(const Expr& from,
                                                                  const Expr& goal, Exprs passed);
  Context step_down(const Context& outer, const Expr& node, std::size_t link, Taken& taken);

  const Measures& m_;
  Logic& logic_;
  const std::optional<Holes>& holes_;
  Path& path_;
  Forest& forest_;
  Measure first_;
  Expr root_, highest_;
  std::optional<Context> context_;  // above `highest_`, and not empty
  Measure expected_at_root_;
  ExprMap<Expr> names_;
  Exprs others_, candidates_;
};

}  // namespace heapsum::unfold::trees
