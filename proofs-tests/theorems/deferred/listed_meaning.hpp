// SPDX-License-Identifier: Apache-2.0
// Gives the terms and symbols of a trace their meaning on all inputs of a state with listed sets: a term becomes a set of that
// state's locations, and a symbol a formula over its choices. It uses the definitions of the entries and no solver.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include <heapsum/guard/trace/substitution.hpp>
#include <heapsum/semantics/expansion.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::testing::sets_test {

using guard::Formula;
using guard::NumberTerm;
using semantics::Config;
using semantics::FieldSlot;
using semantics::Location;
using semantics::LocationSet;
using semantics::Machine;

class ListedMeaning {
 public:
  ListedMeaning(const Machine& deferring, const guard::Trace& trace, guard::Terms& terms,
                const Config& listed)
      : program_(deferring.program()),
        from_(deferring.terms()),
        view_(deferring.oracle().traces()->view()),
        terms_(terms),
        listed_(listed),
        image_(from_, terms, [this](guard::NodeRef symbol) {
          return guard::Substitution::Image{symbols_.at(view_.symbol_at(symbol))};
        }) {
    view_.follow(trace);
    for (const guard::TraceLink* link : view_.links)
      std::visit([&](const auto& entry) { this->add(entry); }, link->entry);
  }

  [[nodiscard]] const LocationSet& set_of(guard::TermId t) const { return sets_[t]; }
  [[nodiscard]] Formula condition() const { return condition_; }
  Formula operator()(Formula f) { return image_(f); }
  NumberTerm operator()(NumberTerm t) { return image_(t); }

  /// Returns the content of a boolean or numeric field at entry.
  guard::Content at_entry(Location holder, FieldSlot f) {
    const auto classes = listed_.heap.classes(holder);
    const syntax::ClassId of = *std::ranges::find_if(
        classes, [&](syntax::ClassId one) { return syntax::has_slot(program_, one, f); });
    if (f == syntax::kLength && syntax::has_length(program_, of))
      return std::get<NumberTerm>(listed_.heap[holder].fields[0]);
    const syntax::Type type = syntax::field(program_, of, f).type.resolved;
    const auto& known = type.is_number() ? listed_.inputs.ints : listed_.inputs.bools;
    std::size_t i = 0;
    while (i < known.size() && (known[i].holder != holder || known[i].field != f)) ++i;
    if (i == known.size()) i += unread_.try_emplace({holder, f}, unread_.size()).first->second;
    if (!type.is_number()) return terms_.symbol(guard::BoolSymbol(i));
    return terms_.symbol(guard::NumberSymbol(i), semantics::number_type(type.kind));
  }

 private:
  Formula same(guard::TermId a, guard::TermId b) {
    Formula any = guard::no();
    for (const auto& [when, l] : sets_[a])
      any = terms_.either(any, terms_.both(when, sets_[b].guard_of(l)));
    return any;
  }

  Formula is_of(Location l, const guard::Kind& kind) {
    using enum guard::Kind::Origin;
    if (!l.is_object() || kind.is_null()) return guard::constant(l.is_null() && kind.is_null());
    guard::Kind::Origin origin = allocated;
    if (l.is_input())
      origin = semantics::constant_at(program_, l.index()) != nullptr ? constant : input;
    const auto classes = listed_.heap.classes(l);
    const auto at = std::ranges::find(classes, syntax::ClassId(kind.of));
    if (origin != kind.origin || at == classes.end()) return guard::no();
    if (classes.size() == 1) return guard::yes();
    return terms_.picks(listed_.heap[l].kind->choice,
                        static_cast<std::uint32_t>(at - classes.begin()));
  }

  Formula truth_of(const guard::Fact& fact) {
    if (fact.form == guard::Fact::Form::apart) return !same(fact.a, fact.b);
    if (fact.form != guard::Fact::Form::among) return same(fact.a, fact.b);
    Formula any = guard::no();
    for (const auto& [when, l] : sets_[fact.a])
      for (const guard::Kind& kind : view_.signature.kinds[fact.b])
        any = terms_.either(any, terms_.both(when, is_of(l, kind)));
    return any;
  }

  void add_cells(LocationSet& set, Formula when, guard::TermId t) {
    for (const auto& cell : sets_[t]) set.add(terms_, terms_.both(when, cell.guard), cell.value);
  }

  /// A null holder stands for the parameters.
  void add_input(LocationSet& set, Formula when, Location holder, std::uint32_t slot) {
    for (std::size_t i = 0; i < listed_.inputs.references.size(); ++i) {
      const semantics::InputReference& r = listed_.inputs.references[i];
      if (r.holder != holder || (holder.is_null() ? r.parameter.value : r.field.value) != slot)
        continue;
      for (std::uint32_t n = 0; n < r.targets->size(); ++n)
        set.add(terms_, terms_.both(terms_.both(when, r.when), terms_.picks(r.choice, n)),
                (*r.targets)[n]);
    }
  }

  void add_read(LocationSet& set, const guard::Place& at) {
    Formula missed = !sets_[at.base].guard_of(Location::null());
    set.add(terms_, !missed, Location::null());
    for (guard::WriteId w = at.after; w != guard::kAtEntry; w = view_.before(w)) {
      const Formula hits = same(at.base, view_.write(w).place.base);
      add_cells(set, terms_.both(missed, hits), std::get<guard::TermId>(view_.write(w).value));
      missed = terms_.both(missed, !hits);
    }
    if (at.access->is_ghost) return set.add(terms_, missed, Location::null());
    for (const auto& [when, l] : sets_[at.base])
      if (l.is_input()) add_input(set, terms_.both(missed, when), l, at.access->slot);
  }

  void add(const guard::Term& term) {
    LocationSet set;
    switch (term.form) {
      case guard::Term::Form::object:
        set = LocationSet(
            semantics::deferred::location_of(view_, static_cast<guard::TermId>(sets_.size())));
        break;
      case guard::Term::Form::parameter:
        add_input(set, guard::yes(), Location::null(), term.place.access->slot);
        break;
      case guard::Term::Form::read: add_read(set, term.place); break;
      case guard::Term::Form::select:
        for (const auto& [when, t] : *term.cases) add_cells(set, image_(when), t);
    }
    sets_.push_back(std::move(set));
  }

  template <typename T>
  T content(guard::Place at, T symbol) {
    if (at.after != guard::kAtEntry) {
      const guard::Write& last = view_.write(std::exchange(at.after, view_.before(at.after)));
      return terms_.if_then_else(same(at.base, last.place.base), image_(std::get<T>(last.value)),
                                 content(at, symbol));
    }
    T value = std::get<T>(guard::default_like(symbol));
    for (const auto& [when, l] : sets_[at.base])
      if (l.is_input() && !at.access->is_ghost && may_hold(l, *at.access))
        value =
            terms_.if_then_else(when, std::get<T>(at_entry(l, FieldSlot(at.access->slot))), value);
    return value;
  }

  bool may_hold(Location l, const guard::Access& access) {
    const FieldSlot f(access.slot);
    return std::ranges::any_of(listed_.heap.classes(l), [&](syntax::ClassId of) {
      return syntax::has_slot(program_, of, f) &&
             semantics::deferred::field_id(program_, view_.signature, of, f) == access.field;
    });
  }

  /// Listed sets number the lengths of array parameters among the numeric parameters.
  guard::Content next_parameter(const guard::Content& like) {
    const auto* number = std::get_if<NumberTerm>(&like);
    if (number == nullptr) return terms_.symbol(guard::BoolSymbol(bools_++));
    while (!listed_.inputs.ints[numbers_].holder.is_null()) ++numbers_;
    return terms_.symbol(guard::NumberSymbol(numbers_++), from_.node(*number).type);
  }

  guard::Content meaning_of(const guard::Symbol& symbol) {
    if (symbol.form == guard::Symbol::Form::parameter) return next_parameter(symbol.value);
    if (symbol.form == guard::Symbol::Form::atom) return truth_of(symbol.fact);
    if (const auto* f = std::get_if<Formula>(&symbol.value)) return content(symbol.place, *f);
    return content(symbol.place, std::get<NumberTerm>(symbol.value));
  }

  void add(const guard::Symbol& symbol) { symbols_.emplace(&symbol, meaning_of(symbol)); }
  void add(const guard::Literal& l) { condition_ = terms_.both(condition_, image_(l.formula)); }
  void add(const guard::Fact& fact) { condition_ = terms_.both(condition_, truth_of(fact)); }
  static void add(const guard::Write&) {}
  static void add(const guard::Element&) {}
  static void add(const guard::Call&) {}

  const syntax::Program& program_;
  const guard::Terms& from_;
  guard::TraceView& view_;
  guard::Terms& terms_;
  const Config& listed_;
  guard::Substitution image_;
  std::vector<LocationSet> sets_;  // by term
  std::map<const guard::Symbol*, guard::Content> symbols_;
  std::map<std::pair<Location, FieldSlot>, std::size_t> unread_;
  std::size_t bools_ = 0, numbers_ = 0;
  Formula condition_ = guard::yes();
};

}  // namespace heapsum::testing::sets_test
