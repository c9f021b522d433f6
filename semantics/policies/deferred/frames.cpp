// SPDX-License-Identifier: Apache-2.0
// Frames with deferred sets. The logs list all that a path has written, so no rule has to range over the known locations.
#include <algorithm>
#include <map>

#include "ceks/rules.hpp"
#include "policies/deferred/store.hpp"

namespace heapsum::semantics::deferred {
namespace {

using syntax::Exempt;
using syntax::HeapPart;

/// An allocated object that a term may be has been stored, and so has a term itself. Equations with those read better in a
/// report than a test of the term's kind.
Formula is_allocated(const Step& s, Store& store, Location l) {
  const guard::TraceView& view = s.traces->view();
  const auto has_origin = [](const guard::Kind& kind) {
    return kind.origin == guard::Kind::Origin::allocated;
  };
  const auto& kinds = view.signature.kinds[store.kinds(l)];
  if (std::ranges::none_of(kinds, has_origin)) return guard::no();
  if (std::ranges::all_of(kinds, has_origin)) return guard::yes();
  Formula any = guard::no();
  for (const TermId t : view.objects)
    if (const Location object = location_of(view, t); object.is_object() && !object.is_input())
      any = s.terms.either(any, store.same(l, object));
  return any;
}

class WrittenCells {
 public:
  WrittenCells(const Step& s, Config& c, const syntax::Unchanged& e)
      : s_(s), c_(c), e_(e), store_(s, c), view_(s.traces->view()) {}

  Formula are_unchanged() {
    Formula all = guard::yes();
    for (WriteId w = 1; w <= view_.writes.size() && !c_.ended(); ++w) {
      const guard::Place at = view_.write(w).place;
      if (at.access->is_ghost || view_.write(w).cause == guard::Write::Cause::published) continue;
      const TermId base = representative(at.base);
      if (std::ranges::count(bases_[at.access->field], base, &Base::term) > 0) continue;
      all = s_.terms.both(all, is_unchanged(at));
      bases_[at.access->field].push_back({base, w});
    }
    return all;
  }

 private:
  struct Base {
    TermId term;
    WriteId first_write;
  };

  TermId representative(TermId t) { return s_.traces->representative(c_.trace, t); }

  /// The cell held at entry what the read before its first write found, unless that read met a write. But then the cell is that
  /// of the earlier write, which has its own clause.
  Formula is_unchanged(const guard::Place& at) {
    const Location l = location_of(view_, at.base);
    Formula counts = s_.terms.both(was_at_entry(l), !is_exempt(l, *at.access));
    if (counts.is_false()) return guard::yes();
    const guard::TraceView::Read look = first_read(at);
    for (const Base earlier : bases_[at.access->field])
      if (earlier.first_write <= look.place.after)
        counts = s_.terms.both(counts, !store_.same(l, location_of(view_, earlier.term)));
    const Value before = value_of(view_, look.value),
                now = store_.read(l, FieldSlot(at.access->slot));
    const auto* r = std::get_if<Reference>(&now);
    return s_.terms.implies(
        counts, r != nullptr ? store_.same(r->location(), std::get<Reference>(before).location())
                             : ceks::equal(s_.terms, before, now));
  }

  /// A program with a frame reads each cell before it writes it (deferred/write).
  guard::TraceView::Read first_read(const guard::Place& at) {
    const auto& reads = view_.log(at.access->field).reads;
    const auto read = std::ranges::find_if(reads, [&](const auto& one) {
      return representative(one.place.base) == representative(at.base);
    });
    HS_CHECK(read != reads.end());
    return *read;
  }

  Formula was_at_entry(Location l) {
    const Formula counts = store_.among(l, [&](const guard::Kind& kind) {
      return !kind.is_null() && ClassId(kind.of) != s_.program.string;
    });
    return s_.terms.both(counts, !is_allocated(s_, store_, l));
  }

  Formula is_exempt(Location l, const guard::Access& field) {
    Formula any = guard::no();
    for (const Exempt& each : e_.except)
      if (!any.is_true() &&
          names_field(s_.program, each, ClassId(field.owner), FieldSlot(field.slot)))
        any = s_.terms.either(any, exempts(each, l, field));
    return any;
  }

  Formula exempts(const Exempt& each, Location l, const guard::Access& field) {
    const bool is_static = ClassId(field.owner) == s_.program.statics;
    if (each.of_class && each.part == HeapPart::fields)
      return is_static ? guard::no() : kTests.instance(s_, c_, Reference(l), each.of);
    if (each.of_class) return guard::constant(is_static);
    return s_.terms.both(store_.same(l, std::get<Reference>(c_.env[each.object_slot]).location()),
                         names_index(s_, c_, each, FieldSlot(field.slot)));
  }

  const Step& s_;
  Config& c_;
  const syntax::Unchanged& e_;
  Store store_;
  guard::TraceView& view_;
  std::map<guard::FieldId, std::vector<Base>> bases_;  // of the writes so far, one for each class
};

}  // namespace

// RULE   deferred/fresh                                      ours
//   from   ⟨T φ η t (fresh * → k)⟩
//   to     ⟨T φ η ∨ {t = l | l an allocated object of T} k⟩
void fresh(const Step& s, Config& c, const Reference& r) {
  Store store(s, c);
  c.yields(is_allocated(s, store, r.location()));
  s.fired(RuleId::deferred_fresh, c);
}

// RULE   deferred/unchanged                                  ours
//   from   ⟨T φ η (unchanged X) k⟩
//   when   t.f@v is the read before the first write to t.f, and t.f@w is the field after all writes
//   to     ⟨T′ φ η ∧ {t is an input ∧ X does not name t.f ∧ t is not the base of a write up to v ⇒ t.f@w = t.f@v | T writes t.f} k⟩
void unchanged(const Step& s, Config& c, const syntax::Unchanged& e) {
  const Formula all = WrittenCells(s, c, e).are_unchanged();
  if (c.ended()) return;
  c.yields(all);
  s.fired(RuleId::deferred_unchanged, c);
}

}  // namespace heapsum::semantics::deferred
