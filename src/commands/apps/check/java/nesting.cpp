// SPDX-License-Identifier: Apache-2.0
#include "nesting.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include <heapsum/guard/trace/oracle.hpp>
#include <heapsum/lower/lower.hpp>

namespace heapsum::check {

namespace {

class NestingRule {
 public:
  using Formula = guard::Formula;
  using TermId = guard::TermId;

  NestingRule(const java::JavaView& view, const semantics::Machine& machine, guard::Trace& trace)
      : view_(view), terms_(machine.terms()), oracle_(*machine.oracle().traces()), trace_(trace) {}

  /// Appends the atoms of the formula to the trace.
  Formula formula() && {
    for (TermId t = 0; t < entries_.term_count(); ++t) {
      const guard::Term& term = entries_.terms[t];
      if (term.form == guard::Term::Form::parameter) shared_.push_back({guard::yes(), t});
      if (term.form == guard::Term::Form::read) add_read(t, term.place);
      if (term.cases)
        for (const auto& one : *term.cases) {
          if (one.value != guard::kNullTerm) inherit(t, one.value, one.guard);
        }
    }
    for (const Cell& own : confined_) keep_apart(own, shared_);
    return rule_;
  }

 private:
  struct Cell {
    Formula guard;
    TermId term;
  };

  void add_read(TermId t, const guard::Place& place) {
    const syntax::ClassId holder(place.access->owner);
    const syntax::FieldSlot slot(place.access->slot);
    const java::JavaField field = view_.field(holder, slot);
    if (view_.names().confined.contains({field.owner, field.name}))
      confined_.push_back({is_at_entry(place), t});
    const bool is_array = syntax::is_array(view_.program(), holder);
    if (!is_array && !field.owner.starts_with("java/util/")) return;
    const Formula at_entry = is_at_entry(place);
    inherit(t, place.base, at_entry);
    around_[t].push_back({at_entry, place.base});
    // The links between the nodes of a collection may form cycles.
    const syntax::ClassId type = syntax::field(view_.program(), holder, slot).type.resolved.of;
    if (!is_array && view_.internal_name(type) != "java/lang/Object") return;
    keep_apart({guard::yes(), t}, around_[t]);
    shared_.push_back({at_entry, t});
  }

  void inherit(TermId t, TermId from, Formula when) {
    for (const Cell& outer : around_[from]) {
      const Formula both = terms_.both(when, outer.guard);
      const auto known = std::ranges::find(around_[t], outer.term, &Cell::term);
      if (known == around_[t].end())
        around_[t].push_back({both, outer.term});
      else
        known->guard = terms_.either(known->guard, both);
    }
  }

  void keep_apart(const Cell& one, const std::vector<Cell>& others) {
    const Formula is_object = terms_.both(one.guard, !same(one.term, guard::kNullTerm));
    for (const Cell& other : others)
      rule_ = terms_.both(
          rule_, terms_.implies(terms_.both(is_object, other.guard), !same(one.term, other.term)));
  }

  Formula is_at_entry(const guard::Place& place) {
    Formula all = guard::yes();
    for (guard::WriteId w = place.after; w != guard::kAtEntry; w = entries_.before(w))
      all = terms_.both(all, !same(place.base, entries_.base_of(w)));
    return all;
  }

  Formula same(TermId a, TermId b) {
    if (oracle_.are_apart(trace_, a, b)) return guard::no();
    const TermId x = oracle_.representative(trace_, a), y = oracle_.representative(trace_, b);
    if (x == y) return guard::yes();
    const Formula atom = terms_.symbol(guard::BoolSymbol(entries_.bools.size()));
    entries_.append(
        trace_, guard::Symbol{.form = guard::Symbol::Form::atom,
                              .value = atom,
                              .fact = {guard::Fact::Form::same, std::max(x, y), std::min(x, y)}});
    return atom;
  }

  const java::JavaView& view_;
  guard::Terms& terms_;
  guard::TraceOracle& oracle_;
  guard::Trace& trace_;
  guard::TraceView& entries_ = oracle_.view();
  std::vector<std::vector<Cell>> around_{
      entries_.term_count()};  // by term: what contains it at entry
  std::vector<Cell> confined_{}, shared_{};
  Formula rule_ = guard::yes();
};

}  // namespace

std::optional<semantics::Config> without_forged_nesting(const java::JavaView& view,
                                                        const semantics::Machine& machine,
                                                        semantics::Config cut) {
  if (!cut.is_deferred()) return {};
  guard::TraceOracle& oracle = *machine.oracle().traces();
  oracle.view().follow(cut.trace);
  const auto is_link = [](const guard::Write* w) {
    const auto* value = std::get_if<guard::TermId>(&w->value);
    return value != nullptr && *value != guard::kNullTerm && !w->place.access->is_ghost;
  };
  if (std::ranges::none_of(oracle.view().writes, is_link)) return {};
  const guard::Formula rule = NestingRule(view, machine, cut.trace).formula();
  if (rule.is_constant()) return {};
  auto side = oracle.decide(std::move(cut.trace), cut.path, rule)[0];
  if (side.answer != guard::Answer::sat) return {};
  cut.trace = std::move(side.trace);
  cut.path = std::move(side.path);
  return cut;
}

}  // namespace heapsum::check
