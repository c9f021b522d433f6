// SPDX-License-Identifier: Apache-2.0
// From deferred to listed sets. A field of a location holds the value of the last write whose base is that location, or else that
// of the first read whose base it is, or else l_un.
#include <heapsum/semantics/unknown.hpp>

#include <set>

#include "functions/functions.hpp"
#include "policies/deferred/accesses.hpp"
#include "policies/deferred/expansion/targets.hpp"

namespace heapsum::semantics::deferred {
namespace {

bool may_have_length(const syntax::Program& program, const guard::TraceView& view, TermId t) {
  return std::ranges::any_of(view.signature.kinds[view.terms[t].kinds], [&](const guard::Kind& k) {
    return !k.is_null() && syntax::has_length(program, ClassId(k.of));
  });
}

class Expander {
 public:
  Expander(const Machine& machine, Config c, Moment moment)
      : program_(machine.program()),
        bounds_(machine.bounds()),
        terms_(machine.terms()),
        oracle_(*machine.oracle().traces()),
        view_(oracle_.view()),
        reporting_(oracle_),
        moment_(moment),
        made_{std::move(c), {}, {}},
        c_(made_.state),
        targets_(machine, c_),
        locations_(view_.terms.size()) {}

  Expansion run() && {
    for (TermId t = 0; t < view_.term_count(); ++t) {
      if (targets_.may_be(t, t)) add_locations(t);
      add_targets(made_.sets.emplace_back(), guard::yes(), t, targets_.of(t));
    }
    if (moment_ == Moment::entry) {
      expand_inputs();
      made_.at_entry = c_.heap;
      moment_ = Moment::now;
    }
    expand_inputs();
    for (std::size_t i = 0; i < c_.heap.made_count(); ++i)
      expand_fields(Location::made(i), term_at(view_, Location::made(i)));
    std::vector<Value> roots = *c_.roots;
    for (Value& root : roots)
      if (auto* r = std::get_if<Reference>(&root); r != nullptr && is_symbolic(*r))
        *r = {made_.sets[r->location().index()], nullptr, true};
    c_.roots = Counted<const std::vector<Value>>::make(std::move(roots));
    if (auto* outcome = std::get_if<Outcome>(&c_.control)) outcome->value = listed(outcome->value);
    made_.shared = targets_.finish();
    return std::move(made_);
  }

  /// Up to the last array it makes the symbols that `run` makes, so the formulas that it returns are the same.
  Expansion beside_log() && {
    guarded_ = 0;
    for (TermId t = 0; t < view_.term_count(); ++t)
      if (targets_.may_be(t, t) && may_have_length(program_, view_, t)) guarded_ = t + 1;
    for (TermId t = 0; t < view_.term_count(); ++t) {
      if (targets_.may_be(t, t)) add_locations(t);
      LocationSet& set = made_.sets.emplace_back();
      if (t < guarded_ || is_written(t)) add_targets(set, guard::yes(), t, targets_.of(t));
    }
    lists_references_ = false;
    for (std::size_t i = 0; i < c_.heap.input_count() && made_.terms[i] < guarded_; ++i)
      if (constant_at(program_, i) == nullptr) expand_fields(Location::input(i), made_.terms[i]);
    made_.shared = targets_.finish();
    return std::move(made_);
  }

 private:
  [[nodiscard]] bool is_written(TermId t) const {
    return std::ranges::count(view_.of_write, t, &guard::TraceView::WriteIndex::base) > 0;
  }

  /// A write or read that decides the field if `hits` holds, and those before it miss.
  struct Source {
    Formula hits;
    guard::Content value;
    std::vector<TermId> targets;
  };
  struct FieldSources {
    guard::Place place;
    Moment moment = Moment::now;
    bool are_restored = true;  // each write among them stores what its field held at entry
    std::vector<Source> all{};
    std::vector<Fact> missed{};
    std::set<TermId> bases{};

    [[nodiscard]] bool is_decided() const { return !all.empty() && all.back().hits.is_true(); }
  };

  /// A fresh term has one location for each family of classes, as a listed reference has.
  void add_locations(TermId t) {
    if (view_.terms[t].form == guard::Term::Form::object) {
      locations_[t] = LocationSet(location_of(view_, t));
      if (location_of(view_, t).is_input()) made_.terms.push_back(t);
      return;
    }
    guard::KindTable& table = view_.signature.kinds;
    std::map<ClassId, std::vector<guard::Kind>> families;
    const auto kinds =
        table[table.meet(oracle_.kinds(c_.trace, t), view_.terms[t].place.access->all.fresh)];
    for (const guard::Kind& kind : kinds)
      if (kinds.size() == 1 ||
          targets_.admits(std::array{Fact{Fact::Form::is, t, t},
                                     Fact{Fact::Form::among, t, table.set_of({kind})}}))
        families[program_.classes[kind.of].family.value_or(ClassId(kind.of))].push_back(kind);
    for (const auto& [family, members] : families) {
      const Formula has_class =
          families.size() == 1 ? guard::yes() : targets_.among(t, table.set_of(members));
      const Location l = c_.heap.add_input(
          {.object = Counted<Object>::make(object_of(family, members)),
           .exists = t < guarded_ ? terms_.both(targets_.is(t, t, targets_.of(t)), has_class)
                                  : guard::yes(),
           .name = nullptr});
      locations_[t].add(terms_, has_class, l);
      made_.terms.push_back(t);
    }
  }

  Object object_of(ClassId family, const std::vector<guard::Kind>& kinds) {
    std::vector<ClassId> classes;
    for (const guard::Kind& kind : kinds)
      if (classes.empty() || classes.back().value != kind.of) classes.emplace_back(kind.of);
    if (classes.size() == 1)
      return unknown_object(program_, classes[0], bounds_.room_in(program_, classes[0]));
    Object object = unknown_object(program_, family, 0);
    object.kind = class_choice(terms_, c_.heap.input_count(), std::move(classes));
    return object;
  }

  void add_targets(LocationSet& set, Formula when, TermId t, std::span<const TermId> possible) {
    for (const TermId y : possible) {
      const Formula is = terms_.both(when, targets_.is(t, y, possible));
      const guard::KindSet kinds = locations_[y].size() > 1 && t < view_.term_count()
                                       ? oracle_.kinds(c_.trace, t)
                                       : guard::kNoKind;
      for (const auto& [has_class, l] : locations_[y])
        if (kinds == guard::kNoKind || may_have(kinds, l))
          set.add(terms_, terms_.both(is, has_class), l);
    }
  }

  bool may_have(guard::KindSet kinds, Location l) {
    return std::ranges::any_of(c_.heap.classes(l), [&](ClassId of) {
      return view_.signature.kinds.inputs_of_class(kinds, of.value) != guard::kNoKind;
    });
  }

  Value listed(const Value& v) {
    const auto* r = std::get_if<Reference>(&v);
    return r != nullptr && is_symbolic(*r) ? Reference(made_.sets[r->location().index()], nullptr)
                                           : v;
  }

  void expand_inputs() {
    for (std::size_t i = 0; i < c_.heap.input_count(); ++i)
      if (constant_at(program_, i) == nullptr) expand_fields(Location::input(i), made_.terms[i]);
  }

  void expand_fields(Location l, TermId t) {
    for (FieldSlot f; f.index() < c_.heap[l].fields.size(); ++f.value) {
      const auto classes = c_.heap.classes(l);
      const auto of = std::ranges::find_if(
          classes, [&](ClassId one) { return syntax::has_slot(program_, one, f); });
      if (of == classes.end() ||
          (!lists_references_ && syntax::field(program_, *of, f).type.resolved.is_reference()))
        continue;
      if (l.is_input() || (t != guard::kAbsent &&
                           is_published(view_, t, field_id(program_, view_.signature, *of, f)))) {
        const guard::KindSet holder =
            view_.signature.kinds.set_of({{of->value, guard::Kind::Origin::input}});
        c_.heap.put(
            l, f, field_of(l, {&field_access({program_, bounds_, view_.signature}, holder, f), t}));
      } else if (const auto* r = std::get_if<Reference>(&c_.heap[l].fields[f.index()]);
                 r != nullptr && is_symbolic(*r)) {
        c_.heap.put(l, f, listed(*r));
      }
    }
  }

  Value field_of(Location l, const guard::Place& place) {
    const ClassId of(place.access->owner);
    const FieldSlot f(place.access->slot);
    const syntax::Type type = syntax::field(program_, of, f).type.resolved;
    const FieldSources none{
        .place = place, .moment = moment_, .missed = {{Fact::Form::is, place.base, place.base}}};
    FieldSources sources = none;
    if (moment_ == Moment::now) add_writes(sources);
    if (!sources.all.empty() && sources.are_restored) {
      sources = none;
      sources.moment = Moment::entry;
    }
    if (type.is_reference()) return reference_in(sources, type);
    Value value = sources.is_decided() ? value_of(view_, sources.all.back().value)
                                       : primitive_at_entry(l, sources, type);
    for (std::size_t i = sources.all.size(); i-- > 0;)
      value =
          if_then_else(terms_, sources.all[i].hits, value_of(view_, sources.all[i].value), value);
    return value;
  }

  Value primitive_at_entry(Location l, const FieldSources& sources, syntax::Type type) {
    const guard::Place place{sources.place.access, sources.place.base};
    if (place.access->is_ghost) return default_value(type);
    const ClassId of(place.access->owner);
    const bool is_length =
        syntax::has_length(program_, of) && place.access->slot == syntax::kLength.value;
    bool is_needed = is_length || !sources.all.empty();
    for (const auto& read : view_.log(place.access->field).reads) {
      if (read.place.after == guard::kAtEntry &&
          targets_.representative(read.place.base) == place.base)
        return value_of(view_, read.value);
      is_needed = is_needed || targets_.may_be(read.place.base, place.base);
    }
    if (!is_needed) return Unread{};
    Value value = value_of(view_, targets_.content_at(place, type));
    if (is_length)
      targets_.add_bound(terms_.implies(
          c_.heap.input(l).exists,
          is_admitted_length(program_, terms_, bounds_, of, std::get<NumberTerm>(value))));
    return value;
  }

  Formula is_holder(TermId base, TermId holder) {
    const auto [when, object] = unless_null(view_, base);
    return terms_.both(when, targets_.representative(object) == holder
                                 ? guard::yes()
                                 : targets_.same(object, holder));
  }

  /// Returns false if the access cannot be the one that decides the field.
  bool add_source(FieldSources& sources, TermId base, const guard::Content& value) {
    const TermId holder = sources.place.base;
    if (sources.is_decided() || !targets_.may_be(base, holder) ||
        !sources.bases.insert(targets_.representative(base)).second)
      return false;
    std::vector<Fact> facts = sources.missed;
    const bool may_miss =
        targets_.representative(base) != holder && targets_.of(base, facts).size() > 1;
    facts.push_back({Fact::Form::same, holder, base});
    if (!targets_.admits(facts)) return false;
    const auto* t = std::get_if<TermId>(&value);
    sources.all.push_back({may_miss ? is_holder(base, holder) : guard::yes(), value,
                           t != nullptr ? targets_.of(*t, facts) : std::vector<TermId>{}});
    return true;
  }

  bool restores(const guard::Write& write) {
    const auto first = [&](const guard::Content& value) {
      const auto* t = std::get_if<TermId>(&value);
      return t != nullptr ? guard::Content(targets_.representative(*t)) : value;
    };
    return std::ranges::any_of(view_.log(write.place.access->field).reads, [&](const auto& read) {
      return read.place.after == guard::kAtEntry &&
             first(read.place.base) == first(write.place.base) &&
             first(read.value) == first(write.value);
    });
  }

  void add_writes(FieldSources& sources) {
    for (guard::WriteId w = view_.log(sources.place.access->field).last();
         w != guard::kAtEntry && !sources.is_decided(); w = view_.before(w)) {
      const guard::Write& write = view_.write(w);
      if (!add_source(sources, write.place.base, write.value)) continue;
      sources.are_restored = sources.are_restored && restores(write);
      sources.place.after = std::max(sources.place.after, w);
      sources.missed.push_back({Fact::Form::apart, sources.place.base, write.place.base});
    }
  }

  /// Where no write hits, all reads of the field agree. So one that surely reads it stands for all.
  void add_reads(FieldSources& sources) {
    const TermId holder = sources.place.base;
    const auto& reads = view_.log(sources.place.access->field).reads;
    for (const auto& read : reads)
      if (targets_.representative(read.place.base) == holder &&
          (sources.moment == Moment::now || read.place.after == guard::kAtEntry))
        add_source(sources, read.place.base, read.value);
    for (const auto& read : reads) {
      if (!add_source(sources, read.place.base, read.value) || sources.moment == Moment::now)
        continue;
      Source& source = sources.all.back();
      std::erase_if(source.targets, [&](TermId y) {
        return location_of(view_, y).is_object() && !location_of(view_, y).is_input();
      });
      for (guard::WriteId w = read.place.after; w != guard::kAtEntry; w = view_.before(w))
        if (const TermId base = view_.write(w).place.base; targets_.may_be(base, holder))
          source.hits = terms_.both(source.hits, !is_holder(base, holder));
    }
  }

  Reference reference_in(FieldSources& sources, syntax::Type type) {
    constexpr std::size_t kMostSources = 3;
    const bool is_unwritten = sources.all.empty(), is_ghost = sources.place.access->is_ghost;
    if (!is_ghost) add_reads(sources);
    const Location otherwise = is_ghost ? Location::null() : Location::uninitialised();
    if (sources.all.empty()) return Reference(otherwise);
    if (sources.all.size() > kMostSources) unite(sources, type);
    LocationSet set;
    Formula missed = guard::yes();
    for (const Source& source : sources.all) {
      add_targets(set, terms_.both(missed, source.hits), std::get<TermId>(source.value),
                  source.targets);
      missed = terms_.both(missed, !source.hits);
    }
    set.add(terms_, missed, otherwise);
    return {set.size() == 1 ? LocationSet(set[0].value) : set, nullptr, is_unwritten};
  }

  /// With many sources, the guards speak of the field itself. Else their size would be cubic.
  void unite(FieldSources& sources, syntax::Type type) {
    std::vector<Formula> misses;
    std::set<TermId> targets;
    for (const Source& source : sources.all) {
      misses.push_back(!source.hits);
      targets.insert(source.targets.begin(), source.targets.end());
    }
    sources.all = {{!targets_.all_of(misses),
                    targets_.content_at(sources.place, type),
                    {targets.begin(), targets.end()}}};
  }

  const syntax::Program& program_;
  const Bounds& bounds_;
  guard::Terms& terms_;
  guard::TraceOracle& oracle_;
  guard::TraceView& view_;
  Reporting reporting_;
  Moment moment_;
  Expansion made_;
  Config& c_;
  TermTargets targets_;
  std::vector<LocationSet> locations_;  // by term, if it is fresh or an object
  TermId guarded_ = guard::kAbsent;     // the locations of the terms before it say when they exist
  bool lists_references_ = true;
};

}  // namespace

Expansion expanded(const Machine& machine, Config c, Moment from) {
  return Expander(machine, std::move(c), from).run();
}

Expansion expanded_beside_log(const Machine& machine, Config c) {
  guard::TraceView& view = machine.oracle().traces()->view();
  view.follow(c.trace);
  const auto is_allocated = [](Location l) { return l.is_object() && !l.is_input(); };
  const auto* result = c.ended() ? std::get_if<Reference>(&c.outcome().value) : nullptr;
  bool is_needed = result != nullptr && is_allocated(result->location());
  for (TermId t = 0; t < view.term_count() && !is_needed; ++t)
    is_needed = is_allocated(location_of(view, t)) || may_have_length(machine.program(), view, t);
  if (!is_needed) return {std::move(c), {}, {}};
  return Expander(machine, std::move(c), Moment::now).beside_log();
}

}  // namespace heapsum::semantics::deferred
