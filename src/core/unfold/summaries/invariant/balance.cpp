// SPDX-License-Identifier: Apache-2.0
#include "summaries/invariant/balance.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold::trees {
namespace {

constexpr int kMostStep = 4, kLevels = 3, kShareOfSibling = 16;

/// A path down from the root of a valid tree. Each of its nodes but the last is unfolded.
class Descender {
 public:
  explicit Descender(const Measures& m) : m_(m), logic_(m.logic) {}

  Measure any_tree() {
    const Measure tree = m_.unknown([&](const Expr& like) { return logic_.fresh(like.get_sort()); },
                                    Measures::Part::all);
    m_.subject.facts.add(m_.is_valid(tree));
    return tree;
  }

  /// Returns the children of the tree, and assumes that it is not null.
  std::vector<Measure> children_of(const Measure& tree) {
    Top level{tree};
    for (std::size_t link = 0; link < m_.below.size(); ++link) level.children.push_back(any_tree());
    const Folded folded = m_.folded(level);
    Exprs facts = folded.tests;
    facts.push_back(logic_.negated(m_.is_null(tree)));
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      facts.push_back(logic_.same(tree[k], folded.measure[k]));
    m_.subject.facts.add(logic_.all(facts));
    return std::move(level.children);
  }

  /// The number is smaller in each node so many levels below the tree than `top`.
  bool falls(std::size_t k, const Expr& top, const Measure& tree, int levels) {
    if (levels == 0) return m_.subject.proves(logic_.either(m_.is_null(tree), tree[k] < top));
    const Scope scope(m_.subject.facts);
    return std::ranges::all_of(
        children_of(tree), [&](const Measure& child) { return falls(k, top, child, levels - 1); });
  }

 private:
  const Measures& m_;
  Logic& logic_;
};

}  // namespace

// UNFOLD trees/balance                                       ours
//   from   the measures M of a tree with two links or more, and its tests T
//   to     the height is logarithmic in the number of nodes
//   also   either each child has a fixed share fewer nodes, or some number n of M is small beside a null link, falls by a
//          bounded step along each link, and falls strictly along three. The longest path is then linear in the shortest
bool is_balanced(const Measures& m) {
  if (m.below.size() < 2) return false;
  Logic& logic = m.logic;
  Descender descender(m);
  const Scope scope(m.subject.facts);
  const Measure tree = descender.any_tree();
  const std::vector<Measure> children = descender.children_of(tree);
  const auto of_each_child = [&](const auto& claim) {
    return std::ranges::all_of(children,
                               [&](const Measure& c) { return m.subject.proves(claim(c)); });
  };
  const auto is_rank = [&](std::size_t k) {
    const Expr& n = tree[k];
    const auto is_near = [&](const Measure& child) {
      return logic.choose(m.is_null(child), -kMostStep <= n && n <= kMostStep,
                          n - kMostStep <= child[k] && child[k] <= n);
    };
    return n.is_int() && of_each_child(is_near) &&
           std::ranges::all_of(children, [&](const Measure& child) {
             return descender.falls(k, n, child, kLevels - 1);
           });
  };
  return std::ranges::any_of(std::views::iota(kCount + 1, m.keys.size()), is_rank) ||
         of_each_child([&](const Measure& child) {
           return Expr(kShareOfSibling * (child[kCount] - kShareOfSibling) <=
                       (kShareOfSibling - 1) * tree[kCount]);
         });
}

}  // namespace heapsum::unfold::trees
