// SPDX-License-Identifier: Apache-2.0
#include "cells.hpp"

#include <unordered_map>

#include <heapsum/guard/walk.hpp>

#include "numbers.hpp"

namespace heapsum::closure {
namespace {

/// Finds the condition under which a term has the value of a blank cell, or is computed from one that may be blank.
class BlankCondition {
 public:
  BlankCondition(guard::Terms& terms, const Run& run) : terms_(terms), run_(run) {
    for (const NumberTerm n : run.uncertain) known_.emplace(n.node(), guard::yes());
  }

  Formula of(NumberTerm n) {
    guard::post_order(
        terms_, {true, n.node()}, stack_,
        [&](guard::NodeRef at) { return !at.is_number || known_.contains(at.index); },
        [&](guard::NodeRef at) { known_.emplace(at.index, of_node(at.index)); });
    return known_.at(n.node());
  }

 private:
  Formula of_node(std::uint32_t index) {
    const guard::NumberNode node = terms_.number_node(index);
    if (node.kind == guard::NumberKind::symbol) return guard::no();
    if (node.kind == guard::NumberKind::if_then_else)
      return terms_.if_then_else(node.condition, of_case(node.left), of_case(node.right));
    return terms_.either(of_operand(node.left), of_operand(node.right));
  }
  Formula of_case(NumberTerm n) {
    return n.is_literal() || is_count(terms_, run_, n) ? guard::yes() : known_.at(n.node());
  }
  Formula of_operand(NumberTerm n) { return n.is_literal() ? guard::no() : known_.at(n.node()); }

  guard::Terms& terms_;
  const Run& run_;
  std::unordered_map<std::uint32_t, Formula> known_{};
  std::vector<guard::NodeRef> stack_{};
};

bool is_of_state(const guard::Terms& terms, const Run& run, NumberTerm n) {
  const guard::NumberNode& node = terms.node(n);
  return node.kind == guard::NumberKind::symbol && node.symbol < run.symbols_of_state;
}

}  // namespace

std::vector<Content> contents_of(World& world, const Run& run, const semantics::Object& array) {
  std::vector<Content> all(array.fields.size(), Content::blank);
  std::vector<std::size_t> written;
  std::optional<BlankCondition> blank;
  for (std::size_t f = 1; f < all.size(); ++f) {
    const auto* n = std::get_if<NumberTerm>(&array.fields[f]);
    if (n == nullptr || n->is_literal() || is_count(world.terms(), run, *n)) continue;
    if (!blank) blank.emplace(world.terms(), run);
    // No bound leaves out a short array, so its cells are not worth a query.
    const Formula is_blank = blank->of(*n);
    const bool may_be_blank =
        all.size() <= kNodes + 1 ? !is_blank.is_false() : world.may_hold(run.config.path, is_blank);
    all[f] = may_be_blank ? Content::either : Content::element;
    if (!is_of_state(world.terms(), run, *n)) written.push_back(f);
  }
  // No bound admits what such a call writes, so no later call would see it.
  if (written.size() > kMostElements)
    for (const std::size_t f : written) all[f] = Content::either;
  // Only the value is in doubt, as after a store of max(x, 0).
  if (written.size() == 1 && std::ranges::count(all, Content::either) == 1)
    all[written[0]] = Content::element;
  return all;
}

}  // namespace heapsum::closure
