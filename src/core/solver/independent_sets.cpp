// SPDX-License-Identifier: Apache-2.0
#include "independent_sets.hpp"

#include <algorithm>
#include <numeric>
#include <unordered_map>

#include <heapsum/guard/trace/substitution.hpp>

#include "support.hpp"

namespace heapsum::solver {
namespace {

/// A union-find over the conjuncts of a path. Two that share a symbol share its node.
class SetsOfPath {
 public:
  SetsOfPath(const guard::Terms& terms, const guard::Path& path, guard::Terms& copies)
      : terms_(terms), copies_(copies), conjuncts_(path.conjuncts()) {
    std::erase(conjuncts_, guard::yes());
    parent_.resize(conjuncts_.size());
    std::ranges::iota(parent_, std::size_t{0});
  }

  std::optional<std::vector<IndependentSet>> sets() && {
    for (std::size_t i = 0; i < conjuncts_.size(); ++i)
      if (!take_in(i)) return std::nullopt;
    std::vector<IndependentSet> all(conjuncts_.size());
    for (const Node& node : nodes_)
      if (const auto u = unknown_at(terms_, node.original))
        all[root_of(node.conjunct)].unknowns.push_back(*u);
    for (IndependentSet& set : all) std::ranges::sort(set.unknowns);
    for (Node& node : nodes_) node.copy = copy_of(node.original, all[root_of(node.conjunct)]);
    for (std::size_t i = 0; i < conjuncts_.size(); ++i)
      all[root_of(i)].conjuncts.push_back(image(conjuncts_[i]));
    std::erase_if(all, [](const IndependentSet& set) { return set.conjuncts.empty(); });
    return all;
  }

 private:
  struct Node {
    guard::NodeRef original;
    std::size_t conjunct;  // the first that has it
    guard::Content copy{};
  };

  std::size_t root_of(std::size_t i) {
    while (parent_[i] != i) i = parent_[i] = parent_[parent_[i]];
    return i;
  }

  bool take_in(std::size_t conjunct) {
    if (conjuncts_[conjunct].is_false()) return false;
    bool is_plain = true;
    const auto joins = [&](guard::NodeRef n) {
      const auto known = places_.find(n);
      if (known == places_.end()) return false;
      const std::size_t a = root_of(nodes_[known->second].conjunct), b = root_of(conjunct);
      parent_[std::max(a, b)] = std::min(a, b);
      return true;
    };
    guard::post_order(
        terms_, {false, conjuncts_[conjunct].node()}, stack_, joins, [&](guard::NodeRef n) {
          is_plain &= n.is_number ? !guard::is_float(terms_.number_node(n.index).type)
                                  : terms_.node(n.index).kind != guard::FormulaKind::pick;
          places_.emplace(n, nodes_.size());
          nodes_.push_back({n, conjunct});
        });
    return is_plain;
  }

  /// Requires that the operands have their copies.
  guard::Content copy_of(guard::NodeRef n, const IndependentSet& set) {
    if (const auto u = unknown_at(terms_, n)) {
      const auto rank = std::ranges::lower_bound(set.unknowns, *u) - set.unknowns.begin();
      const Unknown own = set.renamed(static_cast<std::size_t>(rank));
      if (own.is_number()) return copies_.symbol(own.symbol(), own.type());
      return copies_.symbol(guard::BoolSymbol(std::size_t{own.index()}));
    }
    if (n.is_number) {
      const guard::NumberNode& node = terms_.number_node(n.index);
      return guard::rebuilt(copies_, node, image(node.condition),
                            {image(node.left), image(node.right)});
    }
    const guard::FormulaNode node = terms_.node(n.index);
    if (guard::compares(node.kind))
      return guard::comparison_of(copies_, node.kind, image(node.left), image(node.right));
    return copies_.both(image(node.left_child()), image(node.right_child()));
  }

  [[nodiscard]] guard::Formula image(guard::Formula f) const {
    if (f.is_constant()) return f;
    const auto copy = std::get<guard::Formula>(nodes_[places_.at({false, f.node()})].copy);
    return f.negated() ? !copy : copy;
  }
  [[nodiscard]] guard::NumberTerm image(guard::NumberTerm t) const {
    if (t.is_literal()) return t;
    return std::get<guard::NumberTerm>(nodes_[places_.at({true, t.node()})].copy);
  }

  const guard::Terms& terms_;
  guard::Terms& copies_;
  std::vector<guard::Formula> conjuncts_;
  std::vector<std::size_t> parent_;  // by conjunct: an earlier one of its set, or itself
  std::vector<Node> nodes_;          // operands first
  std::unordered_map<guard::NodeRef, std::size_t, guard::NodeHash> places_;  // in nodes_
  std::vector<guard::NodeRef> stack_;
};

}  // namespace

std::optional<std::vector<IndependentSet>> independent_sets(const guard::Terms& terms,
                                                            const guard::Path& path,
                                                            guard::Terms& copies) {
  return SetsOfPath(terms, path, copies).sets();
}

}  // namespace heapsum::solver
