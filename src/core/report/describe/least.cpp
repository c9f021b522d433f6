// SPDX-License-Identifier: Apache-2.0
// First each term against numbers, as an interval with holes; then all differences as a graph.
#include <heapsum/report/describe/least.hpp>

#include <algorithm>
#include <bit>
#include <bitset>
#include <limits>
#include <map>

#include "ranges.hpp"

namespace heapsum::report {

namespace {

using guard::Formula;
using guard::FormulaKind;
using guard::NumberTerm;
using guard::Terms;

constexpr std::size_t kMostCompared = 64;  // by the graph: its work grows with the cube
constexpr std::int64_t kFarthest = std::int64_t{1}
                                   << 40U;  // what the graph adds up does not overflow
constexpr std::int64_t kLeast = std::numeric_limits<std::int64_t>::min();

/// What a comparison says of left - right. A number stands for its difference to zero.
struct Difference {
  enum class Kind : std::uint8_t { at_most, equal, differs };
  NumberTerm left, right;
  Kind kind = Kind::at_most;
  std::int64_t by = 0;
};

constexpr NumberTerm kZero = NumberTerm::literal(0);

/// Left and right change places: -by is what right - left is at least, or is, or is not.
Difference reversed(const Difference& d) { return {d.right, d.left, d.kind, -d.by}; }

/// Nothing where it is no comparison of integers, or one of numbers at the end of their range.
std::optional<Difference> difference(const Terms& terms, Formula f) {
  const guard::FormulaNode& n = terms.node(f);
  if ((n.kind != FormulaKind::less && n.kind != FormulaKind::equal) || n.left.is_float())
    return std::nullopt;
  Difference d{n.left, n.right, Difference::Kind::at_most, -1};
  if (n.kind == FormulaKind::less && f.negated()) d = {n.right, n.left, d.kind, 0};
  if (n.kind == FormulaKind::equal)
    d = {n.left, n.right, f.negated() ? Difference::Kind::differs : Difference::Kind::equal, 0};
  bool overflows = false;
  if (d.left.is_literal()) {
    overflows |= __builtin_sub_overflow(d.by, d.left.value(), &d.by);
    d.left = kZero;
  }
  if (d.right.is_literal()) {
    overflows |= __builtin_add_overflow(d.by, d.right.value(), &d.by);
    d.right = kZero;
  }
  if (overflows || d.by == kLeast) return std::nullopt;
  if (d.left == kZero && d.kind != Difference::Kind::at_most) d = reversed(d);
  return d;
}

/// Returns the bound that a difference between a term and zero says.
TermBound bound_of(const Difference& d) {
  using enum TermBound::Kind;
  if (d.kind != Difference::Kind::at_most)
    return {d.left, d.kind == Difference::Kind::equal ? equal : differs, d.by};
  return d.right == kZero ? TermBound{d.left, below, d.by + 1}
                          : TermBound{d.right, above, -d.by - 1};
}

/// Returns x + c, if the difference compares such a sum with a number.
std::optional<Sum> offset_in(const Terms& terms, const std::optional<Difference>& d) {
  if (!d || (d->left != kZero && d->right != kZero)) return std::nullopt;
  const NumberTerm term = d->left == kZero ? d->right : d->left;
  auto sum = is_sum(terms, term) ? sum_of(terms, term) : std::nullopt;
  return sum && sum->parts.size() == 1 && sum->parts[0].times == 1 ? sum : std::nullopt;
}

/// Returns the same of x, unless x + c may overflow in an order, or the number in an equation.
std::optional<Difference> without_offset(Difference d, const Sum& sum, const Ranges& ranges) {
  if (d.kind == Difference::Kind::at_most && !ranges.without_overflow(sum)) return std::nullopt;
  const bool is_left = d.right == kZero;
  (is_left ? d.left : d.right) = sum.parts[0].term;
  if (is_left ? __builtin_sub_overflow(d.by, sum.constant, &d.by)
              : __builtin_add_overflow(d.by, sum.constant, &d.by))
    return std::nullopt;
  const std::int64_t greatest = guard::range_of(sum.width).greatest;
  return -greatest < d.by && d.by < greatest ? std::optional(d) : std::nullopt;
}

/// What is known of one term: where it lies, and who says so.
struct Interval {
  NumberTerm term;
  std::int64_t least = 0, greatest = 0;
  std::optional<std::size_t> least_at{}, greatest_at{}, equal_at{};  // conjuncts
  std::map<std::int64_t, std::size_t> holes{};                       // and the first that says so
  std::vector<std::size_t> conjuncts{};

  void add(std::size_t i, const Difference& d) {
    conjuncts.push_back(i);
    const bool equal = d.kind == Difference::Kind::equal;
    if (d.kind == Difference::Kind::differs) {
      holes.try_emplace(d.by, i);
      return;
    }
    if (equal && !equal_at) equal_at = i;
    if (equal || d.left == kZero) raise(equal ? d.by : -d.by, i);
    if (equal || d.right == kZero) lower(d.by, i);
  }

  /// A hole at an end that somebody set is no hole but an end.
  void close_holes() {
    while (least_at && least < greatest && holes.contains(least)) ++least;
    while (greatest_at && least < greatest && holes.contains(greatest)) --greatest;
  }

  /// No number is left: the path is contradictory, and any words will do.
  [[nodiscard]] bool is_empty() const {
    return least > greatest || (least == greatest && holes.contains(least));
  }
  [[nodiscard]] bool is_one() const { return least == greatest && (least_at || greatest_at); }

 private:
  void raise(std::int64_t to, std::size_t i) {
    if (to <= least) return;
    least = to;
    least_at = i;
  }
  void lower(std::int64_t to, std::size_t i) {
    if (to >= greatest) return;
    greatest = to;
    greatest_at = i;
  }
};

/// A node for each term, and an edge for each of at most 64 differences. An equation leads both ways, and an inequation nowhere.
class DifferenceGraph {
 public:
  DifferenceGraph() {
    nodes_.reserve(kMostCompared / 4);
    edges_.reserve(kMostCompared / 2);
    queue_.reserve(kMostCompared / 4);
  }

  void add(const Difference& d) {
    const Edges edge = Edges{1} << edges_.size();
    const std::size_t left = node_of(d.left), right = node_of(d.right);
    edges_.push_back({left, right, d.kind, d.by});
    if (d.kind == Difference::Kind::differs) return;
    nodes_[left].out |= edge;
    nodes_[right].in |= edge;
    if (d.kind != Difference::Kind::equal) return;
    nodes_[right].out |= edge;
    nodes_[left].in |= edge;
  }

  /// Returns true if the other edges that are left imply it.
  bool remove_if_implied(std::size_t edge) {
    const Edges before = std::exchange(left_, left_ & ~(Edges{1} << edge));
    if (is_implied(edges_[edge])) return true;
    left_ = before;
    return false;
  }

 private:
  using Edges = std::uint64_t;
  struct Node {
    NumberTerm term;
    Edges out = 0, in = 0;
    std::int64_t distance = 0;
  };
  struct Edge {
    std::size_t left, right;
    Difference::Kind kind;
    std::int64_t by;
  };

  std::size_t node_of(NumberTerm term) {
    for (std::size_t i = 0; i < nodes_.size(); ++i)
      if (nodes_[i].term == term) return i;
    nodes_.push_back({term});
    return nodes_.size() - 1;
  }

  bool is_implied(const Edge& d) {
    switch (d.kind) {
      case Difference::Kind::at_most: return is_at_most(d.left, d.right, d.by);
      case Difference::Kind::equal:
        return is_at_most(d.left, d.right, d.by) && is_at_most(d.right, d.left, -d.by);
      case Difference::Kind::differs:
        return is_at_most(d.left, d.right, d.by - 1) || is_at_most(d.right, d.left, -d.by - 1);
    }
    return false;
  }

  /// Seeks a path that is short enough [bellman, 1958]. The limit on its steps ends a cycle of contradictory differences.
  bool is_at_most(std::size_t from, std::size_t to, std::int64_t by) {
    if (from == to) return 0 <= by;
    if ((nodes_[to].in & left_) == 0) return false;
    std::bitset<2 * kMostCompared> reached;
    reached[from] = true;
    nodes_[from].distance = 0;
    queue_.assign(1, from);
    for (std::size_t next = 0; next < std::min(queue_.size(), kMostCompared * kMostCompared);
         ++next) {
      const std::size_t at = queue_[next];
      for (Edges out = nodes_[at].out & left_; out != 0; out &= out - 1) {
        const Edge& edge = edges_[static_cast<std::size_t>(std::countr_zero(out))];
        const std::size_t other = edge.left == at ? edge.right : edge.left;
        const std::int64_t distance = nodes_[at].distance + (edge.left == at ? edge.by : -edge.by);
        if (other == to && distance <= by) return true;
        if (nodes_[other].out == 0 || (reached[other] && nodes_[other].distance <= distance))
          continue;
        reached[other] = true;
        nodes_[other].distance = distance;
        queue_.push_back(other);
      }
    }
    return false;
  }

  std::vector<Node> nodes_;
  std::vector<Edge> edges_;
  Edges left_ = ~Edges{0};
  std::vector<std::size_t> queue_;
};

class Reduction {
 public:
  Reduction(const Terms& terms, std::span<const Formula> conjuncts)
      : terms_(terms), conjuncts_(conjuncts), given_(conjuncts.begin(), conjuncts.end()) {
    differences_.reserve(conjuncts.size());
    for (const Formula f : conjuncts) differences_.push_back(difference(terms, f));
  }

  std::vector<std::optional<Said>> run() {
    offsets();
    said_.assign(given_.begin(), given_.end());
    intervals();
    orders();
    return std::move(said_);
  }

 private:
  /// Each comparison with an offset may rely on those without one, and on the earlier ones.
  void offsets() {
    const auto has_offset = [&](const auto& d) { return offset_in(terms_, d).has_value(); };
    if (std::ranges::none_of(differences_, has_offset)) return;
    Journal journal;
    Ranges ranges(terms_, journal);
    for (std::size_t i = 0; i < conjuncts_.size(); ++i)
      if (!has_offset(differences_[i])) ranges.add(conjuncts_[i]);
    for (std::size_t i = 0; i < conjuncts_.size(); ++i) {
      const auto sum = offset_in(terms_, differences_[i]);
      if (!sum) continue;
      if (const auto plain = without_offset(*differences_[i], *sum, ranges)) {
        differences_[i] = plain;
        given_[i] = bound_of(*plain);
      }
      ranges.add(conjuncts_[i]);
    }
  }

  void intervals() {
    std::map<NumberTerm, Interval> all;
    for (std::size_t i = 0; i < conjuncts_.size(); ++i) {
      const auto& d = differences_[i];
      if (!d || (d->left != kZero && d->right != kZero)) continue;
      const NumberTerm term = d->left == kZero ? d->right : d->left;
      const guard::IntRange range = terms_.range(term);
      all.try_emplace(term, Interval{term, range.least, range.greatest}).first->second.add(i, *d);
    }
    for (auto& [term, interval] : all) {
      interval.close_holes();
      if (!interval.is_empty()) say(interval);
    }
  }

  void say(const Interval& known) {
    for (const std::size_t i : known.conjuncts) said_[i] = std::nullopt;
    if (known.is_one()) {
      if (known.equal_at) return keep(*known.equal_at);
      return put(known.conjuncts.front(), {known.term, TermBound::Kind::equal, known.least});
    }
    if (known.least_at) {
      const bool said = -differences_[*known.least_at]->by == known.least;
      if (said) keep(*known.least_at);
      if (!said) put(*known.least_at, {known.term, TermBound::Kind::above, known.least - 1});
    }
    if (known.greatest_at) {
      const bool said = differences_[*known.greatest_at]->by == known.greatest;
      if (said) keep(*known.greatest_at);
      if (!said) put(*known.greatest_at, {known.term, TermBound::Kind::below, known.greatest + 1});
    }
    for (const auto& [hole, i] : known.holes)
      if (known.least <= hole && hole <= known.greatest) keep(i);
  }

  void keep(std::size_t i) { said_[i] = given_[i]; }
  void put(std::size_t i, const TermBound& bound) {
    said_[i] = bound;
    switch (bound.kind) {
      case TermBound::Kind::equal:
        differences_[i] = {bound.term, kZero, Difference::Kind::equal, bound.value};
        break;
      case TermBound::Kind::differs:
        differences_[i] = {bound.term, kZero, Difference::Kind::differs, bound.value};
        break;
      case TermBound::Kind::above:
        differences_[i] = {kZero, bound.term, Difference::Kind::at_most, -bound.value - 1};
        break;
      case TermBound::Kind::below:
        differences_[i] = {bound.term, kZero, Difference::Kind::at_most, bound.value - 1};
        break;
    }
  }

  /// Leaves out what those that are left imply, the newest first.
  void orders() {
    std::vector<std::size_t> compared;
    compared.reserve(conjuncts_.size());
    bool of_two_terms = false, has_order = false;
    for (std::size_t i = 0; i < conjuncts_.size(); ++i) {
      if (!said_[i] || !differences_[i] || std::abs(differences_[i]->by) > kFarthest) continue;
      compared.push_back(i);
      of_two_terms |= differences_[i]->left != kZero && differences_[i]->right != kZero;
      has_order |= differences_[i]->kind != Difference::Kind::differs;
    }
    if (!of_two_terms || !has_order || compared.size() > kMostCompared) return;
    DifferenceGraph graph;
    for (const std::size_t i : compared) graph.add(*differences_[i]);
    for (std::size_t edge = compared.size(); edge-- > 0;)
      if (graph.remove_if_implied(edge)) said_[compared[edge]] = std::nullopt;
  }

  const Terms& terms_;
  std::span<const Formula> conjuncts_;
  std::vector<Said> given_;                               // the same, without offsets
  std::vector<std::optional<Difference>> differences_{};  // of what is said
  std::vector<std::optional<Said>> said_{};
};

}  // namespace

std::vector<std::optional<Said>> least(const Terms& terms, std::span<const Formula> conjuncts) {
  return Reduction(terms, conjuncts).run();
}

}  // namespace heapsum::report
