// SPDX-License-Identifier: Apache-2.0
// The implied invariants on the changed heap, and the set of visited nodes. One walk follows the links where the method has been.
// It ends at folded subtrees, which are as they were unless a write lies below them.
#include <algorithm>

#include "path/rechecks.hpp"

namespace heapsum::unfold {

std::vector<Rechecks::Reached> Rechecks::walk(const ChangedHeap& heap, const Expr& holder) {
  constexpr std::size_t kMostNodes = 100;
  const Plan& plan = logic_.plan;
  std::vector<Reached> all;
  const auto reach = [&](const Expr& references, const Expr& guard) {
    for (const auto& [when, node] : logic_.leaves(references))
      if (const Expr there = logic_.all({guard, when, logic_.negated(logic_.is_end(node))});
          !is(there, logic_.no))
        all.push_back({node, there, true});
  };
  const std::optional<syntax::FieldOf>& root = plan.root;
  reach(root ? read(heap, logic_.field(*root),
                    root->first == logic_.program.statics ? logic_.statics : holder)
             : holder,
        logic_.yes);
  for (std::size_t i = 0; i < all.size() && all.size() < kMostNodes; ++i) {
    const auto [node, guard, is_folded] = all[i];
    const auto is_it = [&, &node = node](const Reached& other) { return is(other.node, node); };
    // A node that is met again ends the walk, so it stays unknown unless that shows a shared one.
    if ((!heap.allocated.contains(node) && (!calls_.is_awake(node) || described_.contains(node))) ||
        std::count_if(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(i), is_it) > 1)
      continue;
    all[i].is_folded = false;
    for (const syntax::FieldOf& link : plan.links) {
      const std::vector<syntax::ClassId>& owners = logic_.subclasses(link.first);
      const bool is_of_all = owners == logic_.subclasses(logic_.field(link).type.of);
      reach(read(heap, logic_.field(link), node),
            logic_.both(guard, is_of_all ? logic_.yes : logic_.is_of(node, owners)));
    }
  }
  return all;
}

Expr Rechecks::lies_outside(const ChangedHeap& heap, const Reached& folded, const Expr& reference) {
  if (calls_.subtree_at(folded.node) == nullptr) return logic_.no;
  std::set<std::size_t> links;
  for (const syntax::FieldOf& link : logic_.plan.links) links.insert(logic_.field(link).number);
  return is_outside(heap, folded.node, links, reference);
}

Expr Rechecks::are_untouched(const ChangedHeap& heap, const std::vector<Reached>& nodes,
                             const std::function<bool(const Field&)>& counts) {
  Exprs all;
  for (const Reached& one : nodes)
    for (const ChangedHeap::Write& write : heap.writes)
      if (one.is_folded && counts(*write.field))
        all.push_back(logic_.implies(one.guard, lies_outside(heap, one, write.holder)));
  return logic_.all(all);
}

/// Returns a result that lies between what is sure and what is possible. A witness must show a failure among the nodes of the walk.
Expr Rechecks::between(const Expr& is_sure, const Expr& is_possible) {
  if (frames_() == nullptr) return is_possible;
  return logic_.both(is_possible, logic_.either(is_sure, logic_.fresh(logic_.yes.get_sort())));
}

// UNFOLD unfold/shape                                        ours
//   from   (F W H)                        the shape of the changed heap H is asserted
//   when   the walk of H meets no node twice, and each folded node is the root of a call on the input that is made
//          no other node of the walk, and no holder of a written link, lies below a folded node
//   to     H is a tree; it is none if the walk meets a node twice
Expr Rechecks::is_tree(const ChangedHeap& heap, const Expr& holder) {
  const std::vector<Reached> nodes = walk(heap, holder);
  Exprs differ, sure{are_untouched(heap, nodes, [](const Field&f) { return f.is_link; })};
  for (const Reached& a : nodes) {
    const Subtree* subtree = calls_.is_in_tree(a.node) ? calls_.subtree_at(a.node) : nullptr;
    if (a.is_folded)
      sure.push_back(
          logic_.implies(a.guard, subtree != nullptr ? calls_.is_made(*subtree) : logic_.no));
    for (const Reached& b : nodes) {
      const Expr are_both = logic_.both(a.guard, b.guard);
      if (&b < &a)
        differ.push_back(logic_.negated(logic_.both(are_both, logic_.same(a.node, b.node))));
      if (&b != &a && a.is_folded)
        sure.push_back(logic_.implies(are_both, lies_outside(heap, a, b.node)));
    }
  }
  return between(logic_.all(sure), logic_.all(differ));
}

/// States that the object is new, or was a node of the structure, or ends it.
Expr Rechecks::is_no_stranger(const ChangedHeap& heap, const Expr& object) {
  Exprs cases{logic_.is_end(object)};
  for (const Expr& made : heap.allocated) cases.push_back(logic_.same(object, made));
  for (const Subtree& subtree : calls_.subtrees())
    cases.push_back(logic_.both(calls_.is_made(subtree), logic_.same(object, subtree.root)));
  return logic_.any(cases);
}

/// Each node of the input has its keys. Only a write to a key can spoil that, or one that links another object.
Expr Rechecks::has_keys(const ChangedHeap& heap, const Expr& holder) {
  const Plan::Keys& keys = *logic_.plan.keys;
  const auto is_key = [&](const Field& f) { return keys.fields.contains({f.owner, f.slot}); };
  const auto is_good = [&](const Expr& value) {
    return logic_.either(logic_.is_of(value, {keys.of}),
                         keys.may_be_null ? logic_.same(value, logic_.null) : logic_.no);
  };
  const auto may_link = [&](const Field& f) {
    const std::optional<syntax::FieldOf>& root = logic_.plan.root;
    return f.is_link ||
           (root ? root == syntax::FieldOf(f.owner, f.slot)
                 : f.type.kind == syntax::Type::Kind::object &&
                       syntax::is_subclass(logic_.program, f.type.of, keys.fields.begin()->first));
  };
  Exprs written, reached, untouched;
  for (const ChangedHeap::Write& write : heap.writes)
    if (is_key(*write.field) || may_link(*write.field))
      written.push_back(logic_.either(
          logic_.is_end(write.holder),
          is_key(*write.field) ? is_good(write.value) : is_no_stranger(heap, write.value)));
  if (facts_.refutes(logic_.negated(logic_.all(written)))) return logic_.yes;
  const std::vector<Reached> nodes = walk(heap, holder);
  for (const Reached& one : nodes)
    for (const syntax::FieldOf& key : keys.fields)
      reached.push_back(
          logic_.implies(one.guard, is_good(read(heap, logic_.field(key), one.node))));
  for (const Reached& one : nodes)
    if (one.is_folded)
      untouched.push_back(logic_.implies(one.guard, is_no_stranger(heap, one.node)));
  untouched.push_back(
      are_untouched(heap, nodes, [&](const Field& f) { return f.is_link || is_key(f); }));
  return between(logic_.either(logic_.all(written), logic_.all(untouched)), logic_.all(reached));
}

}  // namespace heapsum::unfold
