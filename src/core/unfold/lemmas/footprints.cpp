// SPDX-License-Identifier: Apache-2.0
#include "lemmas/footprints.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold {

Footprints::Footprints(Logic& logic, Facts& facts) : logic_(logic) {
  for (RecursionId id = 0; id < logic.plan.recursions.size(); ++id)
    lemmas_.push_back({level_of(logic, id, arbitrary_arguments(logic, id))});
  find_links();
  for (RecursionId id = 0; id < lemmas_.size(); ++id) add_candidates(id);
  for (bool has_dropped = true; has_dropped;) {
    has_dropped = false;
    for (RecursionId id = 0; id < lemmas_.size(); ++id) has_dropped |= drop_unproved(facts, id);
  }
}

void Footprints::find_links() {
  for (Lemmas& own : lemmas_)
    for (const Level::Call& call : own.level.calls)
      for (Expr e = root_of(logic_, call); logic_.field_of(e) != nullptr; e = e.arg(0)) {
        own.links.insert(logic_.field_of(e)->number);
        fields_.emplace(logic_.field_of(e)->number, logic_.field_of(e));
      }
  for (std::size_t round = 0; round < lemmas_.size(); ++round)
    for (Lemmas& own : lemmas_)
      for (const Level::Call& call : own.level.calls)
        own.links.merge(std::set(lemmas_[call.recursion].links));
}

void Footprints::add_candidates(RecursionId id) {
  Lemmas& own = lemmas_[id];
  const Expr& root = own.level.arguments[logic_.plan.recursions[id].root];
  const auto is_argument = [&](const Expr& e) {
    return !is(e, root) &&
           std::ranges::any_of(own.level.arguments, [&](const Expr& a) { return is(a, e); });
  };
  Exprs limits, quantities;
  std::ranges::copy_if(own.level.arguments, std::back_inserter(limits),
                       [](const Expr& a) { return a.is_int(); });
  for (const Expr& read : own.level.reads) {
    const Field& f = *logic_.field_of(read);
    const Expr origin = origin_of(logic_, read);
    if (read.is_int() && is_argument(origin)) limits.push_back(read);
    if (!is(origin, root)) continue;
    if (logic_.is_reference(read) && !f.is_link && std::ranges::count(own.parents, &f) == 0)
      own.parents.push_back(&f);
    bool is_of_child = false;
    for (Expr e = read; !is(e, root); e = e.arg(0)) is_of_child |= logic_.field_of(e)->is_link;
    if (read.is_int() && !is_of_child) quantities.push_back(read);
  }
  for (const Expr& quantity : quantities)
    for (const Expr& limit : limits) {
      const Expr origin = origin_of(logic_, limit);
      const Expr is_absent = origin.is_int() ? logic_.no : logic_.same(origin, logic_.null);
      for (const Expr& test : {logic_.less(quantity, limit), logic_.at_most(quantity, limit)})
        own.bounds.push_back({logic_.either(is_absent, test), quantity, true});
      for (const Expr& test : {logic_.less(limit, quantity), logic_.at_most(limit, quantity)})
        own.bounds.push_back({logic_.either(is_absent, test), quantity, false});
    }
}

std::vector<const Level::Call*> Footprints::covering(RecursionId id, const Expr& child) const {
  std::vector<const Level::Call*> all;
  for (const Level::Call& call : lemmas_[id].level.calls)
    if (is(root_of(logic_, call), child) && links(call.recursion) == links(id))
      all.push_back(&call);
  return all;
}

bool Footprints::drop_unproved(Facts& facts, RecursionId id) {
  Lemmas& own = lemmas_[id];
  const Level& level = own.level;
  const Expr& root = level.arguments[logic_.plan.recursions[id].root];
  const auto is_good = [&](const Level::Call& call) {
    return logic_.both(call.guard, is_valid(logic_, call.recursion, call.results));
  };
  const Scope scope(facts);
  facts.add(logic_.all(
      {level.types(logic_, id), level.ends_normally(logic_), is_valid(logic_, id, level.results)}));
  // A child may test its own parent, so the calls are opened too.
  for (const Level::Call& call : level.calls) {
    const Level child = level_of(logic_, call.recursion, call.arguments);
    facts.add(logic_.implies(
        call.guard,
        logic_.both(child.ends_normally(logic_), logic_.same(call.results[0], child.results[0]))));
  }

  const std::size_t before = own.bounds.size() + own.parents.size();
  std::erase_if(own.parents, [&, parents = own.parents](const Field* parent) {
    Exprs children;
    for (const std::size_t link : own.links) {
      const Expr child = logic_.content(*fields_.at(link), root);
      Exprs calls;
      for (const Level::Call* call : covering(id, child))
        if (std::ranges::count(call->recursion == id ? parents : lemmas_[call->recursion].parents,
                               parent) > 0)
          calls.push_back(is_good(*call));
      children.push_back(logic_.either(
          logic_.is_end(child),
          logic_.both(logic_.same(logic_.content(*parent, child), root), logic_.any(calls))));
    }
    return !facts.refutes(logic_.negated(logic_.all(children)));
  });

  // The object is the root, or lies below a child, of which the calls on that child know the bounds.
  const Expr object = logic_.fresh(root.get_sort());
  Exprs places{logic_.same(object, root)};
  for (const std::size_t link : own.links) {
    const Expr child = logic_.content(*fields_.at(link), root);
    Exprs known{logic_.negated(logic_.is_end(child))};
    for (const Level::Call* call : covering(id, child))
      known.push_back(logic_.implies(is_good(*call), bounds_of(*call, object, {})));
    places.push_back(logic_.all(known));
  }
  facts.add(logic_.any(places));
  Rewriter of_object(logic_);
  of_object.put(root, object);
  std::erase_if(own.bounds, [&](const Bound& bound) {
    return !facts.refutes(logic_.negated(of_object(bound.formula)));
  });
  return own.bounds.size() + own.parents.size() < before;
}

Expr Footprints::bounds_of(const Level::Call& call, const Expr& object, const Reader& read) {
  const Lemmas& own = lemmas_[call.recursion];
  Rewriter instance(logic_, read);
  instance.put(own.level.arguments, call.arguments);
  instance.put(own.level.arguments[logic_.plan.recursions[call.recursion].root], object);
  Exprs all;
  for (const Bound& bound : own.bounds) all.push_back(instance(bound.formula));
  return logic_.all(all);
}

bool Footprints::has_ordered_keys(RecursionId id) const {
  const std::vector<Bound>& bounds = lemmas_[id].bounds;
  return std::ranges::any_of(bounds, [&](const Bound& a) {
    return std::ranges::any_of(bounds, [&](const Bound& b) {
      return a.is_upper && !b.is_upper && is(a.quantity, b.quantity);
    });
  });
}

bool lacks_footprints(const syntax::Program& program, const Plan& plan) {
  if (plan.is_tree || plan.recursions.empty()) return false;
  const Limits limits{.of_solver = {.effort = solver::kBriefEffort}};
  Costs costs;
  Logic logic(program, plan);
  Facts facts(logic, limits, costs);
  const Footprints footprints(logic, facts);
  for (RecursionId id = 0; id < plan.recursions.size(); ++id)
    if (footprints.has_ordered_keys(id) || footprints.has_parents(id)) return false;
  return true;
}

// UNFOLD unfold/separate                                     ours
//   from   (F W t)                        (λ f a… n v) is in W, with the root r
//   when   λ holds and v is good; and t breaks a bound of f, or the parents of t lead to null and r is none of them
//   to     t does not lie below r
Expr Footprints::excludes(const Level::Call& call, const Expr& object, std::uint32_t steps,
                          const Reader& read) {
  const Lemmas& own = lemmas_[call.recursion];
  Exprs reasons{logic_.negated(bounds_of(call, object, read))};
  for (const Field* parent :
       has_ordered_keys(call.recursion) ? std::vector<const Field*>{} : own.parents) {
    Exprs chain{object};
    while (chain.size() <= steps)
      chain.push_back(read_through(logic_, read, *parent, chain.back()));
    Expr leaves = logic_.no;
    for (const Expr& e : chain | std::views::reverse)
      leaves =
          logic_.either(logic_.is_end(e),
                        logic_.both(logic_.negated(logic_.same(e, root_of(logic_, call))), leaves));
    reasons.push_back(leaves);
  }
  return logic_.both(is_valid(logic_, call.recursion, call.results), logic_.any(reasons));
}

}  // namespace heapsum::unfold
