// SPDX-License-Identifier: Apache-2.0
// A recursive method has one predicate on what it is given, and one on that and on what it gives back.
//
// A method that changes no node only reads its trees, and a node that it returns is loose. Any other takes its trees over. It
// gives back the tree that it returns or, if it returns no node, a tree at each root that it was given. Each call within a cycle
// of calls must be given fewer nodes.
#include <algorithm>
#include <ranges>

#include "summaries/run/activation.hpp"

namespace heapsum::unfold::trees {

bool Activation::is_in_place(RecursionId id) {
  return signature_of(id).changes_tree && !subject_.is_node(recursions_[id].results[0]);
}

void Activation::run_recursion(RecursionId id) {
  const Signature& s = signature_of(id);
  const Recursion& r = recursions_[id];
  current_ = id;
  nodes_given_ = logic_.number(0);
  Places given;
  Exprs arguments;
  for (std::size_t i = 0; i < r.parameters.size(); ++i) {
    const syntax::Type type = r.parameters[i].type;
    if (s.roles[i] == Role::holder) {
      arguments.push_back(type.kind == syntax::Type::Kind::object ? logic_.self : logic_.null);
    } else if (s.roles[i] == Role::value) {
      given.push_back(scalar_place(id, i, arguments.emplace_back(forest_.unknown(type))));
    } else if (s.roles[i] == Role::node) {
      given.push_back({Place::Kind::node, name_of(id, i), forest_.unknown_node()});
      arguments.push_back(forest_.add({Cell::Kind::owned, given.back().values}));
    } else {
      const Top top = forest_.unknown_top();
      given.push_back(top_place(name_of(id, i), top));
      arguments.push_back(forest_.add_top(top));
      nodes_given_ = *nodes_given_ + count_of(top);
    }
    // The arguments of a search may overlap, so that it must not take them for disjoint.
    if (s.roles[i] >= Role::node && !s.changes_tree)
      forest_.loosen(arguments.back(), {}, std::nullopt);
    if (subject_.is_node(type)) parameters_.insert_or_assign(arguments.back(), std::pair(id, i));
  }
  forget_own(subject_.code);
  add_own_places(s, given, "");
  add_sought_places(given);
  path_.assume(use_of(id, Predicate::Kind::before, given));
  const Expr result = evaluated(logic_, hooks_, id, arguments)[0];
  path_.at = start_of(subject_.program, r);
  std::ranges::move(given_back(id, arguments, result), std::back_inserter(given));
  path_.show(use_of(id, Predicate::Kind::after, given));
}

Places Activation::given_back(RecursionId id, const Exprs& arguments, const Expr& result) {
  const Signature& s = signature_of(id);
  const syntax::Type type = recursions_[id].results[0];
  const Expr value = stored(result, type);
  Taken taken{s.changes_tree ? Taken::For::writing : Taken::For::reading};
  Places places;
  for (std::size_t i = 0; i < arguments.size() && s.changes_tree; ++i) {
    const std::string name = name_of(id, i);
    if (s.roles[i] == Role::node)
      places.push_back({Place::Kind::node, name + "'", forest_.fields(arguments[i], taken)});
    if (s.roles[i] == Role::tree && is_in_place(id))
      places.push_back(top_place(name + "'", forest_.top(arguments[i], taken, name)));
  }
  add_own_places(s, places, "'");
  if (!subject_.is_node(type)) {
    places.push_back(
        {Place::Kind::scalar, "result", {value}, slot_of_result(recursions_[id].method)});
  } else if (s.changes_tree) {
    if (!is(value, logic_.end)) raise(value, Role::tree);
    places.push_back(top_place("result", forest_.top(value, taken, "the result")));
  } else {
    places.push_back({Place::Kind::node, "result", forest_.fields(value, taken)});
  }
  for (Place& place : places) place.is_result = true;
  return places;
}

// UNFOLD trees/call                                          ours
//   from   (F  H)                             a recursive method m is called on the tops x…
//   to     (F ∧ after m(x…, r)  H − x… + r)    if m changes no node, H stays and r is loose
//   also   the clause F ⇒ before m(x…); within a cycle of calls, x… must have fewer nodes
Exprs Activation::call(RecursionId id, const Exprs& arguments) {
  const Signature& s = signature_of(id);
  const Recursion& r = recursions_[id];
  if (std::ranges::count(shared_.called, id) == 0) shared_.called.push_back(id);
  if (subject_.keeps && s.may_throw && whole_)
    claim_unchanged(require_invariant("the invariant may not hold after a throw"));
  if (subject_.keeps && s.may_throw && !whole_)
    path_.fail_if(logic_.truth(has_written_), "a recursion may throw after a write");
  Exprs values = arguments;
  for (std::size_t i = 0; i < values.size(); ++i) {
    if (s.roles[i] == Role::holder) require_holder(values[i], r.parameters[i].type);
    if (s.roles[i] != Role::holder)
      values[i] =
          s.roles[i] == Role::value ? stored(values[i], r.parameters[i].type) : entered(values[i]);
  }
  Taken all{s.changes_tree ? Taken::For::writing : Taken::For::reading};
  Places given;
  Expr nodes = logic_.number(0);
  for (std::size_t i = 0; i < values.size(); ++i) {
    Taken one{all.purpose};
    Taken& taken = s.changes_tree ? all : one;
    if (s.roles[i] == Role::value) given.push_back(scalar_place(id, i, values[i]));
    if (s.roles[i] == Role::node)
      given.push_back({Place::Kind::node, name_of(id, i), forest_.fields(values[i], taken)});
    if (s.roles[i] == Role::tree) {
      raise(values[i], Role::tree);
      const Top top = forest_.top(values[i], taken, "an argument");
      given.push_back(top_place(name_of(id, i), top));
      nodes = nodes + count_of(top);
    }
    all.cells.merge(one.cells);
  }
  add_own_places(s, given, "");
  add_sought_places(given);
  if (current_ && s.code.methods.contains(recursions_[*current_].method)) {
    path_.require(nodes < *nodes_given_, "the recursion may not end");
    shared_.system.descends &= std::ranges::find_first_of(all.cells, rebuilt_) == all.cells.end();
  }
  path_.show(use_of(id, Predicate::Kind::before, given));
  return {take_back(id, values, all, std::move(given))};
}

/// The unknown outcome is made in the order of `given_back`.
Expr Activation::take_back(RecursionId id, const Exprs& arguments, const Taken& given,
                           Places places) {
  const Signature& s = signature_of(id);
  const syntax::Type type = recursions_[id].results[0];
  const std::size_t first = places.size();
  const std::set<std::size_t> apart = forest_.apart_from(given);
  Taken lost = given;
  std::vector<std::pair<Expr, Top>> changed;
  for (std::size_t i = 0; i < arguments.size() && s.changes_tree; ++i) {
    if (s.roles[i] != Role::node && (s.roles[i] != Role::tree || !is_in_place(id))) continue;
    const Top top = s.roles[i] == Role::node ? Top{forest_.unknown_node()} : forest_.unknown_top();
    places.push_back(top_place(name_of(id, i) + "'", top));
    if (s.roles[i] == Role::node) places.back().kind = Place::Kind::node;
    path_.define(top.fields[kSelf] == arguments[i]);
    if (!forest_.is_owned(arguments[i])) continue;
    if (s.roles[i] == Role::node) lost.cells.erase(forest_.number_of(arguments[i]));
    changed.emplace_back(arguments[i], top);
  }
  has_written_ |= !s.code.writes.empty();
  forget_own(s.code);
  add_own_places(s, places, "'");
  if (s.changes_tree) {
    forest_.lose(lost);
    forest_.forget(s.code.writes);
  }
  const std::size_t cells = forest_.cells().size();
  for (const auto& [node, top] : changed) forest_.replace(node, top);
  Expr result = logic_.null;
  if (!subject_.is_node(type)) {
    places.push_back({Place::Kind::scalar,
                      "result",
                      {result = forest_.unknown(type)},
                      slot_of_result(recursions_[id].method)});
  } else if (s.changes_tree) {
    const Top top = forest_.unknown_top();
    places.push_back(top_place("result", top));
    result = forest_.add_top(top);
  } else {
    places.push_back({Place::Kind::node, "result", forest_.unknown_node()});
    result =
        forest_.add({.kind = Cell::Kind::loose, .fields = places.back().values, .apart = apart});
  }
  if (s.changes_tree) rebuilt_.insert_range(std::views::iota(cells, forest_.cells().size()));
  for (std::size_t i = first; i < places.size(); ++i) places[i].is_result = true;
  path_.assume(use_of(id, Predicate::Kind::after, places));
  return result;
}

}  // namespace heapsum::unfold::trees
