// SPDX-License-Identifier: Apache-2.0
#include "invariant/shapes.hpp"

#include <algorithm>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "invariant/recursions.hpp"

namespace heapsum::unfold {

using syntax::FieldOf;

Shapes::Shapes(Logic& logic, Plan& plan, Exprs roots)
    : logic_(logic), plan_(plan), program_(logic.program), roots_(std::move(roots)) {}

Level Shapes::top(const std::function<void(Hooks&)>& change) const {
  Level top{roots_};
  Hooks hooks = recording(logic_, top);
  if (change) change(hooks);
  assume_invariants(logic_, hooks, roots_);
  return top;
}

Level Shapes::level(RecursionId id, const std::function<void(Hooks&)>& change) const {
  Level level{arbitrary_arguments(logic_, id)};
  Hooks hooks = recording(logic_, level);
  if (change) change(hooks);
  level.results = evaluated(logic_, hooks, id, level.arguments);
  return level;
}

Expr Shapes::types_of_top(const Level& top) const {
  Exprs types;
  for (const Expr& read : top.reads)
    types.push_back(logic_.holds_input(*logic_.field_of(read), read.arg(0)));
  return logic_.all(types);
}

bool Shapes::shows(const Expr& claim, const Expr& given) {
  const Expr breach = logic_.both(given, logic_.negated(claim));
  if (is(breach, logic_.no)) return true;
  if (!facts_) facts_.emplace(logic_, limits_, costs_);
  return facts_->refutes(breach);
}

void Shapes::narrow_parameters() {
  if (!plan_.keys) return;
  const syntax::Type key{syntax::Type::Kind::object, plan_.keys->of};
  std::map<std::pair<RecursionId, std::size_t>, syntax::Type> declared;
  for (RecursionId id = 0; id < plan_.recursions.size(); ++id)
    for (std::size_t i = 0; i < plan_.recursions[id].parameters.size(); ++i)
      if (syntax::Type& type = plan_.recursions[id].parameters[i].type;
          type.kind == key.kind && syntax::is_subclass(program_, key.of, type.of))
        declared.emplace(std::pair(id, i), std::exchange(type, key));
  const auto widen = [&](const Level& caller, const Expr& types) {
    for (const Level::Call& call : caller.calls)
      for (std::size_t i = 0; i < call.arguments.size(); ++i)
        if (const auto wide = declared.find({call.recursion, i});
            wide != declared.end() &&
            !shows(logic_.has_type(call.arguments[i], key), logic_.both(types, call.guard))) {
          plan_.recursions[call.recursion].parameters[i].type = wide->second;
          declared.erase(wide);
        }
  };
  for (std::size_t before = 0;
       !declared.empty() && std::exchange(before, declared.size()) != declared.size();) {
    const Level first = top();
    widen(first, types_of_top(first));
    for (RecursionId id = 0; id < plan_.recursions.size(); ++id) {
      const Level one = level(id);
      widen(one, one.types(logic_, id));
    }
  }
}

/// The level does the same whatever the sentinel has in the field.
bool Shapes::ignores_in_end(RecursionId id, const Field& f) {
  const Level old = level(id);
  const Expr other = logic_.fresh(f.type);
  Level changed{old.arguments};
  Hooks hooks = recording(logic_, changed, [&](const Field& g, const Expr& holder) {
    const Expr content = logic_.content(g, holder);
    return &g == &f && !is(holder, old.arguments[plan_.recursions[id].root])
               ? logic_.choose(logic_.same(holder, logic_.end), other, content)
               : content;
  });
  changed.results = evaluated(logic_, hooks, id, old.arguments);
  if (changed.calls.size() != old.calls.size()) return false;
  Exprs given{old.types(logic_, id)}, same;
  const auto add = [&](Exprs& to, const Exprs& a, const Exprs& b, const Expr& guard) {
    for (std::size_t i = 0; i < a.size(); ++i)
      to.push_back(logic_.implies(guard, logic_.same(a[i], b[i])));
  };
  for (std::size_t i = 0; i < old.calls.size(); ++i) {
    const Level::Call &a = old.calls[i], &b = changed.calls[i];
    if (a.recursion != b.recursion) return false;
    add(given, a.results, b.results, logic_.yes);
    add(same, a.arguments, b.arguments, a.guard);
    same.push_back(logic_.same(a.guard, b.guard));
  }
  add(same, old.results, changed.results, old.ends_normally(logic_));
  same.push_back(logic_.same(old.ends_normally(logic_), changed.ends_normally(logic_)));
  return shows(logic_.all(same), logic_.all(given));
}

bool Shapes::has_plain_end() {
  std::vector<Level> callers{top()};
  for (RecursionId id = 0; id < plan_.recursions.size(); ++id) {
    Exprs arguments = arbitrary_arguments(logic_, id);
    arguments[plan_.recursions[id].root] = logic_.end;
    if (!level_of(logic_, id, arguments).calls.empty()) return false;
    callers.push_back(level(id));
  }
  std::set<const Field*> read;
  for (const Level& caller : callers) {
    for (const Expr& one : caller.reads) read.insert(logic_.field_of(one));
    for (const Level::Call& call : caller.calls)
      for (std::size_t i = 0; i < call.arguments.size(); ++i)
        if (holds_end(logic_, plan_.recursions[call.recursion].parameters[i]) &&
            !is(call.arguments[i], logic_.self))
          return false;
  }
  for (const Field& f : std::deque(logic_.fields())) {
    const Field& known = logic_.field(f.owner, f.slot);
    bool is_unread = true;
    for (RecursionId id = 0; is_unread && read.contains(&known) && id < plan_.recursions.size();
         ++id)
      is_unread = ignores_in_end(id, known);
    if (is_unread) plan_.unread_of_end.emplace(f.owner, f.slot);
  }
  return std::ranges::includes(plan_.unread_of_end, plan_.links);
}

void Shapes::find_root() {
  for (const Level::Call& call : top().calls) {
    Expr e = root_of(logic_, call);
    const Field* f = nullptr;
    while ((f = logic_.field_of(e)) != nullptr && plan_.links.contains({f->owner, f->slot}))
      e = e.arg(0);
    const Expr holder = f != nullptr ? Expr(e.arg(0)) : e;
    if (!is(holder, logic_.self) && !is(holder, logic_.statics)) continue;  // that of an argument
    if (start_ && !is(*start_, e)) return start_.reset();
    start_ = e;
  }
  if (const Field* f = start_ ? logic_.field_of(*start_) : nullptr)
    plan_.root = {f->owner, f->slot};
}

/// A pass without a result has only errors.
Expr Shapes::is_good(RecursionId id, const Exprs& results) const {
  return is(level(id).results[0], logic_.yes) ? logic_.yes : is_valid(logic_, id, results);
}

bool Shapes::is_whole(RecursionId id) {
  const auto is_covered = [&](const Level& caller, const Expr& node) {
    Exprs cases{logic_.is_end(node)};
    for (const Level::Call& call : caller.calls)
      if (call.recursion == id && is(root_of(logic_, call), node))
        cases.push_back(logic_.both(call.guard, is_good(id, call.results)));
    return logic_.any(cases);
  };
  const Level first = top(), one = level(id);
  Exprs children;
  for (const FieldOf& link : plan_.links)
    children.push_back(is_covered(
        one, logic_.content(logic_.field(link), one.arguments[plan_.recursions[id].root])));
  return shows(is_covered(first, *start_), first.ends_normally(logic_)) &&
         shows(logic_.all(children), logic_.all({one.types(logic_, id), one.ends_normally(logic_),
                                                 is_good(id, one.results)}));
}

/// The generated walks are not evaluated, so they must go where the plan goes.
void Shapes::check_implied_walks() const {
  const std::vector<syntax::MethodId> implied = syntax::implied_invariants(program_);
  const auto walk =
      std::ranges::find_if(implied, [&](auto m) { return plan_.roles.skipped.contains(m); });
  if (walk == implied.end()) return;
  const syntax::Descent read =
      syntax::descent_of(program_, syntax::named_invariants(program_), plan_.roles);
  const bool is_same_start = plan_.root ? read.roots == std::set{*plan_.root} : read.roots.empty();
  if (!start_ || !is_same_start || read.links != plan_.links || read.end != plan_.roles.end)
    throw Misfit{"does not descend one tree from one field", program_[*walk].body,
                 *syntax::named_invariants(program_).begin()};
}

/// What a level does with the set, if the set tells whether its root `is_new`.
struct Shapes::Visits {
  Expr is_new, is_added;
  Level level{};
  std::size_t sets = 0, additions = 0;
  bool is_plain = true;  // it asks only about its root, and not after it has added that
  std::vector<std::pair<RecursionId, Expr>> calls{};  // with their roots, also where they are equal
  Exprs asked{};                                      // the sets
};

Shapes::Visits Shapes::visits_of(std::optional<RecursionId> id) const {
  using enum syntax::Roles::OnSet;
  Visits found{logic_.fresh(logic_.yes.get_sort()), logic_.no};
  Exprs nodes;
  const auto change = [&](Hooks& hooks) {
    hooks.visit = [&](syntax::Roles::OnSet what, const Exprs& arguments, const Expr& guard) {
      if (what == constructs) return ++found.sets, logic_.yes;
      found.is_plain &= found.additions == 0 && found.calls.empty();
      found.asked.push_back(arguments[1]);
      nodes.push_back(arguments[2]);
      if (what == contains) return logic_.negated(found.is_new);
      ++found.additions;
      found.is_added = guard;
      return found.is_new;
    };
    hooks.call = [&, call = hooks.call](RecursionId to, const Exprs& arguments, const Expr& guard) {
      found.calls.emplace_back(to, arguments[plan_.recursions[to].root]);
      return call(to, arguments, guard);
    };
  };
  found.level = id ? level(*id, change) : top(change);
  for (const Expr& node : nodes)
    found.is_plain &= id && is(node, found.level.arguments[plan_.recursions[*id].root]);
  return found;
}

// UNFOLD unfold/visit                                        ours
//   from   an invariant with one new set, to which one pass adds its root before it calls itself once on each child
//   to     the invariant in which each node is new, of a heap that is a tree
//   also   the pass is whole, and a level is bad if its root was in the set
void Shapes::check_visits() {
  std::vector<Visits> all;
  all.reserve(plan_.recursions.size());
  for (RecursionId id = 0; id < plan_.recursions.size(); ++id) all.push_back(visits_of(id));
  const Visits first = visits_of(std::nullopt);
  const auto uses_set = [](const Visits& v) { return v.sets > 0 || !v.asked.empty(); };
  const auto user = std::ranges::find_if(all, uses_set);
  if (user == all.end() && first.asked.empty()) return;
  const auto id = static_cast<RecursionId>(user - all.begin());
  const std::set<syntax::MethodId> named = syntax::named_invariants(program_);
  const auto require = [&](bool holds) {
    if (holds) return;
    const syntax::MethodId pass = user != all.end() ? plan_.recursions[id].method : *named.begin();
    throw Misfit{"has a set that does not just take each node of one whole pass",
                 program_[pass].body,
                 pass,
                 {},
                 {pass}};
  };
  require(user != all.end() && std::ranges::count_if(all, uses_set) == 1 && start_ &&
          named.size() == 1 && first.sets == 1 && first.asked.empty() && user->sets == 0 &&
          user->is_plain && user->additions == 1 &&
          (syntax::keeps_invariants(program_) ||
           !methods_of_entry(syntax::without_assumptions(program_), plan_.roles)
                .contains(*named.begin())));
  const Exprs& arguments = user->level.arguments;
  const auto set = static_cast<std::size_t>(
      std::ranges::find_if(arguments, [&](const Expr& a) { return is(a, user->asked[0]); }) -
      arguments.begin());
  require(set < arguments.size() &&
          std::ranges::all_of(user->asked, [&](const Expr& s) { return is(s, arguments[set]); }));
  const auto passes = [&](const Visits& caller, const Expr& wanted, std::size_t count) {
    ExprSet roots;
    std::size_t calls = 0;
    for (const auto& [to, root] : caller.calls)
      if (to == id) ++calls, roots.insert(root);
    return calls == count && roots.size() == count &&
           std::ranges::all_of(caller.level.calls, [&](const Level::Call& call) {
             return call.recursion != id || is(call.arguments[set], wanted);
           });
  };
  require(passes(first, logic_.visited, 1));
  for (const Visits& other : all)
    require(passes(other, arguments[set], &other == &*user ? plan_.links.size() : 0));
  require(is_whole(id) &&
          shows(logic_.both(user->is_added, user->is_new),
                logic_.all({user->level.types(logic_, id), user->level.ends_normally(logic_),
                            is_good(id, user->level.results)})));
  plan_.visiting = *named.begin();
}

void Shapes::find_tree() {
  find_root();
  check_implied_walks();
  if (!plan_.roles.on_sets.empty()) check_visits();
  if (!start_) return;
  const auto is_assumed_of_receiver = [&](syntax::ExprId assumption) {
    const syntax::Invoke& call = syntax::invariant_call(program_, assumption);
    const auto* object = std::get_if<syntax::Variable>(&program_[call.object].node);
    return syntax::implied_by(call.method) == syntax::Implied::tree && object != nullptr &&
           object->slot.index() == 0;
  };
  plan_.is_tree =
      plan_.visiting || std::ranges::any_of(program_.assumptions, is_assumed_of_receiver);
  // A list that has an end has no node twice.
  for (RecursionId id = 0;
       !plan_.is_tree && plan_.links.size() == 1 && id < plan_.recursions.size(); ++id)
    plan_.is_tree = is_whole(id);
}

}  // namespace heapsum::unfold
