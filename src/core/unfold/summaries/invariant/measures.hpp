// SPDX-License-Identifier: Apache-2.0
// The *measure* of a tree: some values that follow from the fields of its root and the measures of its children. They replace
// the invariant, so that a subtree of any size is a fixed number of variables.
#pragma once

#include <deque>

#include "summaries/dimensions.hpp"
#include "summaries/formulas.hpp"

namespace heapsum::unfold::trees {

/// One value of each measure.
struct Key {
  enum class Kind : std::uint8_t {
    path,  // a node at or near the root, or a field of it
    count,
    least,     // of the ranks
    greatest,  //
    holds,     // some node has the rank that is sought
    sum,       // see Measures::Sum
    result,    // of a pass
    passes     // a pass accepts the tree for its widest arguments
  };
  Kind kind;
  std::vector<std::size_t> links{};  // of a path
  const Field* field = nullptr;      // at its end; null: the node itself
  std::string name{};                // of any other kind
  Slot slot{};
  syntax::Type type{};
  bool is_carried = false;  // the invariant does not depend on it, so its lemmas leave it out

  [[nodiscard]] bool is_of_root() const { return kind == Kind::path && links.empty(); }
};

/// The values by key.
using Measure = Exprs;
inline constexpr std::size_t kSelf = 0, kCount = 1;

/// A root with arbitrary fields over folded children. Of `fields`, only the keys of the root count.
struct Top {
  Measure fields;
  std::vector<Measure> children{};
};

struct Folded {
  Measure measure;
  Exprs tests{};  // at the root; each holds of null
};

/// Returns a new constant of the same sort.
using Fresh = std::function<Expr(const Expr& like)>;

class Measures {
 public:
  explicit Measures(Subject& of);

  std::size_t add(Key key, const Expr& of_null);
  /// Adds the key if it is new, with those of the shorter paths on which its definition rests.
  std::size_t path(const std::vector<std::size_t>& links, const Field* field);
  [[nodiscard]] std::optional<std::size_t> find(const std::vector<std::size_t>& links,
                                                const Field* field) const;
  /// Rewrites a formula on one level into one on the measure of its root. Returns nothing if that needs more than paths.
  enum class Paths : std::uint8_t { known, added };
  std::optional<Expr> lifted(const Expr& formula, Paths paths);

  /// Here and in all comments of the proof, *null* is the empty tree. That is the sentinel if there is one.
  [[nodiscard]] Expr is_null(const Measure& m) const { return logic.same(m[kSelf], logic.end); }
  /// Returns the formula, which is about `own`, for this measure.
  [[nodiscard]] Expr at(const Expr& formula, const Measure& m) const;
  /// Returns a rewriter of formulas on one level.
  [[nodiscard]] Rewriter at(const Top& top) const;
  [[nodiscard]] Folded folded(const Top& top) const;
  [[nodiscard]] Top level() const { return {own, below}; }
  [[nodiscard]] Top null_top() const { return {of_null, std::vector(below.size(), of_null)}; }

  /// States the types of the paths, and that null has its own measure. `Part::root` is about the fields of the root alone.
  enum class Part : std::uint8_t { root, all };
  [[nodiscard]] Expr is_typed(const Measure& m, Part part) const;
  /// States what is known of each valid tree.
  [[nodiscard]] Expr is_valid(const Measure& m) const;
  [[nodiscard]] Expr is_within_bound(const Expr& nodes) const;
  [[nodiscard]] Measure unknown(const Fresh& fresh, Part part) const;
  /// Returns the number by which a key of a node, or a number that meets one, is ordered.
  [[nodiscard]] std::optional<Expr> rank_of(const Expr& value) const;

  /// A measure to which each node adds a number, or a flag with `or`. No rotation changes it, and a context has a share of it.
  struct Sum {
    std::size_t key;
    Expr of_node;  // about `own`
    Expr rank;     // only the nodes of this rank add anything
  };
  void add_sum(const Expr& of_node, const Expr& rank);
  /// These return a value for each sum.
  [[nodiscard]] Exprs sums_of(const Measure& tree) const;
  [[nodiscard]] Exprs sums_of_root(const Measure& fields) const;
  [[nodiscard]] Exprs added(const Exprs& a, const Exprs& b) const;
  [[nodiscard]] Expr are_same(const Exprs& a, const Exprs& b) const;
  /// States that some node has added to the value of a sum.
  [[nodiscard]] static Expr is_positive(const Expr& sum) {
    return sum.is_bool() ? sum : Expr(sum >= 1);
  }

  Subject& subject;
  Logic& logic;
  std::deque<Key> keys{};
  Measure own{}, of_null{};      // formals of a tree, and the values of null
  std::vector<Measure> below{};  // formals of its children
  /// These are about one level, whose root is not null.
  Exprs definitions{};
  Exprs tests{};        // a tree is *valid* if all its nodes pass these
  Exprs other_tests{};  // which the invariant makes only at some nodes; guesses use them
  /// These are about `own`, of a valid tree.
  Exprs lemmas{};      // if it is not null
  Exprs root_tests{};  // the rest of the invariant, which may mention the holder's fields at entry

  struct Order {
    std::size_t field;  // its key
    Expr rank;          // about that field of `own`
    std::size_t least, greatest;
    bool is_strict = false;  // no two nodes of a valid tree have the same rank
  };
  std::optional<Order> order{};
  std::vector<Sum> sums{};
  /// Lemmas to try. The first are about the sums of `own` alone, and may hold of a context too.
  Exprs guesses_on_sums{}, other_guesses{};
  Exprs sought{};                       // a rank for each key of the kind `holds`
  std::optional<std::size_t> parent{};  // the key of a field that holds the parent in a valid tree
  bool is_bounded = false;              // the lemmas assume the bound on nodes
};

}  // namespace heapsum::unfold::trees
