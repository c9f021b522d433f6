// SPDX-License-Identifier: Apache-2.0
// The heap of one path, as open nodes and folded subtrees. Reading a link unfolds one level.
//
// The owned cells that are not null are disjoint. Only they can be written, or be part of a tree. A read through any other
// reference yields some value, so it needs no obligation.
#pragma once

#include "summaries/heap/holes.hpp"
#include "summaries/run/path.hpp"

namespace heapsum::unfold::trees {

/// A node, or null. Its reference is `fields[kSelf]`, a constant.
struct Cell {
  enum class Kind : std::uint8_t {
    owned,
    loose,  // a search has found it in an owned tree
    lost    // a call or a loop has taken it over
  };
  Kind kind;
  Measure fields;
  std::optional<Exprs> children{};   // unset while it is folded, and if its links are unknown
  std::optional<Measure> measure{};  // of the valid tree that it was; a write to it unsets this
  std::optional<Expr> parent{};      // is in the field for parents, unless the cell is null
  std::size_t writes = 0;
  std::set<std::size_t> apart{};  // of a loose cell: owned cells that it cannot be
  std::optional<RecursionId>
      loop{};  // of a loose cell: the loop that found it, if no node was written since

  /// The state in which the cell was opened, and the measures that its children had then.
  struct Opened {
    Measure fields;
    Exprs children;
    std::vector<Measure> measures;
  };
  std::optional<Opened> opened{};

  [[nodiscard]] bool has_links() const { return children || measure; }
};

/// The cells that one tree, or several disjoint ones, are made of.
struct Taken {
  enum class For : std::uint8_t { reading, writing };
  For purpose;
  std::set<std::size_t> cells{};
};

class Forest {
 public:
  /// Each is told what the path would have needed, and may end it.
  struct Needs {
    std::function<void(const Expr&)> fields, links;
    std::function<void(RecursionId)> cursor;
  };

  Forest(const Measures& m, Path& path, Needs needs);

  Measure unknown_node();
  Measure unknown_tree();
  Top unknown_top();
  Expr unknown(syntax::Type type);
  [[nodiscard]] const Fresh& fresh() const { return fresh_; }

  /// These return the reference of the new cell.
  Expr add(Cell cell);
  Expr add_folded(const Measure& tree) {
    return add({Cell::Kind::owned, tree, std::nullopt, tree});
  }
  Expr add_top(const Top& top);
  Expr allocate();
  /// The cell gets the fields of the top and, if that has children, these too.
  void replace(const Expr& node, const Top& top);
  /// Makes the tree at the cell loose, as one that was found in the cells that were read.
  void loosen(const Expr& node, const std::set<std::size_t>& apart,
              std::optional<RecursionId> loop);
  /// Notes that the children lead back to the cell. Requires: a lemma or an obligation says so.
  void adopt_children(const Expr& node);

  [[nodiscard]] Cell* cell_at(const Expr& node);
  [[nodiscard]] const std::deque<Cell>& cells() const { return cells_; }
  [[nodiscard]] std::size_t number_of(const Expr& node) const { return numbers_.at(node); }
  [[nodiscard]] bool is_owned(const Expr& node);
  /// Changes whenever a node may have changed.
  [[nodiscard]] std::size_t version() const { return version_; }

  /// Requires: the references are no `if`.
  Expr read(const Field& f, const Expr& node);
  void write(const Field& f, const Expr& node, const Expr& value);

  struct Tree {
    Measure measure;
    Expr is_valid;
    bool is_unchanged = false;
  };
  /// Returns null unless the node may be taken. Any other node must be null itself.
  Cell* take(const Expr& node, Taken& taken);
  Tree fold(const Expr& node, Taken& taken);
  /// Requires, as an obligation, that the children are valid.
  Top top(const Expr& node, Taken& taken, const std::string& name);
  Measure fields(const Expr& node, Taken& taken);
  /// Returns the owned cells that a search in these cannot find.
  [[nodiscard]] std::set<std::size_t> apart_from(const Taken& read) const;
  void lose(const Taken& taken);
  void lose_loose_cells();
  /// A call may have written these fields of the nodes that it has taken.
  void forget(const std::set<syntax::FieldOf>& written);

 private:
  Cell& unfolded(Cell& cell);
  void claim(Cell& cell);
  void forget(Cell& loose, std::size_t key);

  const Measures& m_;
  Subject& subject_;
  Logic& logic_;
  Path& path_;
  Needs needs_;
  Fresh fresh_;
  std::deque<Cell> cells_;
  ExprMap<std::size_t> numbers_;
  std::size_t version_ = 0;
};

}  // namespace heapsum::unfold::trees
