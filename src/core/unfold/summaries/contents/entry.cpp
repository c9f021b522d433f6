// SPDX-License-Identifier: Apache-2.0
#include "summaries/contents/entry.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {
namespace {

std::size_t measure_of(Measures& m, const std::optional<syntax::FieldOf>& of) {
  const Field* f = of ? &m.logic.field(*of) : nullptr;
  if (f == nullptr || !m.subject.is_of_node(*f))
    throw NotCovered{"the checker does not visit the nodes that hold the entries"};
  if (const auto known = m.find({}, f)) return *known;
  const std::size_t k = m.path({}, f);
  m.keys[k].is_carried = true;
  return k;
}

/// The invariant of a heap has no order, but compares a number of each key with that of its children.
Expr rank_in(const Measures& m, std::size_t key) {
  if (m.order && m.order->field != key)
    throw NotCovered{"the checker orders the nodes by another field than that of the key"};
  if (m.order) return m.order->rank;
  if (m.own[key].is_int()) return m.own[key];
  for (const Expr& atom : atoms_of(m.logic.all(m.tests)))
    for (const Expr& side : operands_of(atom))
      if (side.is_int() && m.logic.field_of(side) != nullptr && is(side.arg(0), m.own[key]))
        return side;
  throw NotCovered{"the checker does not compare the keys"};
}

}  // namespace

// UNFOLD contents/follow                                     ours
//   from   the fields of a node that hold its key and its value, and new constants q and w
//   to     the sums "rank = q" and "rank = q ∧ value = w"; without a strict order, the count of "rank = q"
//   also   q is any integer, so it covers each argument and result, whatever the type of the field is
FollowedEntry::FollowedEntry(Measures& m, const contents::Entries& entries, Values of_nodes)
    : subject(m.subject),
      logic(m.logic),
      key(measure_of(m, entries.key)),
      key_formal(m.own[key]),
      rank(rank_in(m, key)),
      may_repeat(!m.order || !m.order->is_strict),
      q(logic.fresh(rank.get_sort())),
      values(of_nodes) {
  if (may_repeat && entries.value) throw NotCovered{"the checker lets the keys of a map repeat"};
  const Expr is_it = rank == q;
  m.add_sum(may_repeat ? logic.choose(is_it, logic.number(1), logic.number(0)) : is_it, q);
  if (entries.value) {
    const std::size_t k = value.emplace(measure_of(m, entries.value));
    m.add_sum(logic.both(is_it, logic.same(m.own[k], w.emplace(logic.fresh(m.own[k].get_sort())))),
              q);
    if (values == Values::never_null) {
      m.keys[k].is_carried = false;
      m.tests.push_back(logic.negated(logic.same(m.own[k], logic.null)));
    }
  }
  add_guesses(m);
}

void FollowedEntry::add_guesses(Measures& m) const {
  const Exprs sums = m.sums_of(m.own);
  const Expr has = has_key(sums);
  if (may_repeat) m.guesses_on_sums.emplace_back(sums[0] >= 0);
  if (w) m.guesses_on_sums.push_back(logic.implies(sums[1], has));
  if (w && values == Values::never_null)
    m.guesses_on_sums.push_back(logic.implies(sums[1], *w != logic.null));
  Exprs& more = m.other_guesses;
  more.push_back(logic.implies(rank == q, has));
  if (value) more.push_back(logic.implies(rank == q, maps_to(sums, m.own[*value])));
  if (!m.order) {
    more.insert(more.end(), {logic.implies(has, rank <= q), logic.implies(has, q <= rank)});
    return;
  }
  const Expr least = m.own[m.order->least], greatest = m.own[m.order->greatest];
  more.push_back(logic.implies(has, least <= q && q <= greatest));
  more.push_back(logic.implies(q == least || q == greatest, has));
  auto sought = m.sought.begin();
  for (std::size_t k = 0; k < m.keys.size(); ++k)
    if (m.keys[k].kind == Key::Kind::holds)
      more.push_back(logic.implies(*sought++ == q, m.own[k] == has));
}

Expr FollowedEntry::maps_to(const Exprs& sums, const Expr& to) const {
  return logic.implies(sums[0], sums[1] == logic.same(to, w.value()));
}

Expr FollowedEntry::rank_of(const Expr& held) const {
  return replaced(logic, rank, {key_formal}, {held});
}

std::optional<Expr> FollowedEntry::as_field(const Expr& like, const Expr& given,
                                            syntax::Type type) const {
  if (type.is_floating() || subject.is_node(type)) return std::nullopt;
  if (z3::eq(like.get_sort(), given.get_sort())) return given;
  for (const auto& [boxer, slot] : subject.task.plan.roles.boxers) {
    const syntax::ClassId box = subject.program[boxer].owner;
    if (type != syntax::Type{syntax::Type::Kind::object, box}) continue;
    const Field& holding = logic.field(box, slot);
    if (!holding.type.is_floating() && z3::eq(logic.sort_of(holding.type), like.get_sort()))
      return logic.content(holding, given);
  }
  return std::nullopt;
}

std::optional<Expr> FollowedEntry::as_key(const Expr& given, syntax::Type type) const {
  return as_field(key_formal, given, type);
}

std::optional<Expr> FollowedEntry::as_value(const Expr& given, syntax::Type type) const {
  return w ? as_field(*w, given, type) : std::nullopt;
}

bool follows_from_invariant(const Measures& m, const syntax::FieldOf& f) {
  Logic& logic = m.logic;
  const std::optional<std::size_t> k = m.find({}, &logic.field(f));
  if (!k) return false;
  const Expr other = logic.fresh(m.own[*k].get_sort()), tests = logic.all(m.tests);
  Exprs given{logic.negated(m.is_null(m.own)), tests, replaced(logic, tests, {m.own[*k]}, {other})};
  for (const Measure& child : m.below) given.push_back(m.is_valid(child));
  return m.subject.proves(logic.same(other, m.own[*k]), logic.all(given));
}

}  // namespace heapsum::unfold::trees
