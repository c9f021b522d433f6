// SPDX-License-Identifier: Apache-2.0
#include "alike.hpp"

#include <heapsum/java/layout.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/lower/origin.hpp>

#include "pieces.hpp"
#include "results.hpp"

namespace heapsum::closure {
namespace {

using semantics::OutcomeKind;

const Pairing::Difference kOtherResult{"may return another result"};

const Pairing::Difference kChangedClass{"hands out an object whose class has changed"};

/// The objects are of the program, and their fields do not tell whether they behave alike.
bool are_of_changed_class(World& world, const Run& run, Location was, Location now) {
  const ClassFacts &a = world.facts(run.config.heap[was].of),
                   &b = world.facts(run.config.heap[now].of);
  return !a.is_jdks && !b.is_jdks && !a.is_lambda && !b.is_lambda &&
         !world.surface().behave_alike(a.name, b.name);
}

Difference unless(bool is_alike) { return is_alike ? Difference() : kOtherResult; }

Difference differ_if(World& world, const Run& run, Formula when) {
  if (!world.may_hold(run.config.path, when)) return {};
  return Pairing::Difference{kOtherResult.what, when};
}

Difference differ_as_numbers(World& world, const Run& run, const Value& was, const Value& now) {
  if (is_same_value(was, now)) return {};
  const auto *a = std::get_if<NumberTerm>(&was), *b = std::get_if<NumberTerm>(&now);
  if (a != nullptr && b != nullptr && a->width() == b->width() && !a->is_float())
    return differ_if(world, run, !world.terms().equal(*a, *b));
  const auto *p = std::get_if<Formula>(&was), *q = std::get_if<Formula>(&now);
  if (p == nullptr || q == nullptr) return kOtherResult;
  return differ_if(world, run, !world.terms().iff(*p, *q));
}

bool are_related(const Run& run, Location a, Location b, Relation holds) {
  const std::size_t x = run.element_at(a), y = run.element_at(b);
  return a == b || (std::max(x, y) < run.elements.size() &&
                    (run.relations.between(x, y) & kAgreeing & other_than(holds)) == 0);
}

Difference differ_as_texts(World& world, const Run& run, const std::optional<Pieces>& was,
                           const std::optional<Pieces>& now) {
  if (!was || !now || was->size() != now->size()) return kOtherResult;
  for (std::size_t n = 0; n < was->size(); ++n) {
    const Piece &a = (*was)[n], &b = (*now)[n];
    if (a.notation != b.notation) return kOtherResult;
    if (Difference found = differ_as_values(world, run, a.value, b.value)) return found;
  }
  return {};
}

/// Compares new objects by their fields. The same object on one side is the same object on the other.
class Contents {
 public:
  Contents(World& world, const Run& run) : world_(world), run_(run) {}

  /// The caller has passed both objects.
  Difference of_arguments(Location was, Location now) {
    return match(was, now) ? of_objects(was, now) : kOtherResult;
  }

  Difference of(const Value& was, const Value& now) {
    const Location a = location_of(was), b = location_of(now);
    if (!has_fields(a) || !has_fields(b)) return differ_as_values(world_, run_, was, now);
    if (twins_.contains(a)) return unless(twins_.at(a) == b);
    return match(a, b) ? of_objects(a, b) : kOtherResult;
  }

  /// A message, a cause and a stack trace are not compared.
  Difference of_exceptions(Location was, Location now) {
    if (!has_fields(was) || !has_fields(now)) return {};
    if (are_of_changed_class(world_, run_, was, now)) return kChangedClass;
    return of_fields(heap_[was], heap_[now], [&](ClassId of, FieldSlot slot) {
      const lower::FieldOrigin field = lower::origin_of(world_.program(), world_.names(), of, slot);
      if (field.owner.empty()) return world_.name_of(of, slot) == "suppressed";
      // The fields of a NullPointerException only cache its message.
      return !field.owner.starts_with('#') && field.owner != classfile::kThrowable &&
             field.owner != "java/lang/NullPointerException";
    });
  }

 private:
  bool has_fields(Location l) {
    return l.is_object() && !run_.is_opaque(l) && !world_.facts(heap_[l].of).is_value;
  }

  bool match(Location a, Location b) {
    return twins_.emplace(a, b).second && taken_.insert(b).second;
  }

  Difference of_elements(Location a, Location b, std::size_t end) {
    for (std::size_t n = 1; n < end; ++n)
      if (Difference found = of(heap_[a].fields[n], heap_[b].fields[n])) return found;
    return {};
  }

  Difference of_objects(Location a, Location b) {
    const semantics::Object &was = heap_[a], &now = heap_[b];
    const ClassFacts &x = world_.facts(was.of), &y = world_.facts(now.of);
    if (without_twins(x.name) != without_twins(y.name) || (x.name.empty() && was.of != now.of) ||
        (x.is_lambda && !x.is_jdks))
      return kOtherResult;
    if (are_of_changed_class(world_, run_, a, b)) return kChangedClass;
    if (x.is_array) {
      if (was.fields.size() != now.fields.size()) return kOtherResult;
      Difference found = of(was.fields[0], now.fields[0]);
      return found ? found : of_elements(a, b, was.fields.size());
    }
    if (const java::Layout* list = java::layout_of(x.name);
        list != nullptr && list->is_plain_list() && list->storage == java::Layout::Storage::prefix)
      return of_lists(was, now, *list);
    return of_fields(was, now, [&](ClassId of, FieldSlot slot) {
      using Role = lower::FieldOrigin::Role;
      const lower::FieldOrigin origin =
          lower::origin_of(world_.program(), world_.names(), of, slot);
      // No caller sees how often a new collection has changed, or which views it has cached.
      return origin.role != Role::bookkeeping &&
             !(x.is_jdks && origin.owner.starts_with("java/util/") &&
               analysis::is_among(origin.name, "modCount keySet values entrySet"));
    });
  }

  /// Their capacities may differ.
  Difference of_lists(const semantics::Object& was, const semantics::Object& now,
                      const java::Layout& list) {
    const Value size = world_.field(was, list.size);
    const auto* n = std::get_if<NumberTerm>(&size);
    if (n == nullptr || !n->is_literal() || !is_same_value(size, world_.field(now, list.size)))
      return kOtherResult;
    return of_elements(location_of(world_.field(was, list.content)),
                       location_of(world_.field(now, list.content)),
                       static_cast<std::size_t>(n->value()) + 1);
  }

  /// A field may hide one of a superclass.
  std::string qualified_name(ClassId of, FieldSlot slot) {
    return without_twins(lower::origin_of(world_.program(), world_.names(), of, slot).owner) + "." +
           world_.name_of(of, slot);
  }

  Difference of_fields(const semantics::Object& was, const semantics::Object& now,
                       const std::function<bool(ClassId, FieldSlot)>& counts) {
    const auto by_name = [&](const semantics::Object& object) {
      std::multimap<std::string, const Value*> all;
      for (std::size_t f = 0; f < object.fields.size(); ++f)
        if (counts(object.of, FieldSlot(f)) && !is_blank(object.fields[f]))
          all.emplace(qualified_name(object.of, FieldSlot(f)), &object.fields[f]);
      return all;
    };
    const auto a = by_name(was), b = by_name(now);
    if (a.size() != b.size()) return kOtherResult;
    for (auto x = a.begin(), y = b.begin(); x != a.end(); ++x, ++y)
      if (Difference found = x->first == y->first ? of(*x->second, *y->second) : kOtherResult)
        return found;
    return {};
  }

  World& world_;
  const Run& run_;
  const Heap& heap_ = run_.config.heap;
  std::map<Location, Location> twins_{};
  std::set<Location> taken_{};
};

std::string thrown_by(World& world, const semantics::Outcome& end) {
  if (end.kind == OutcomeKind::returned) return {};
  return without_twins(jvm::thrown_by(end.kind, world.program(), world.names(), end.of));
}

Difference saying(std::string what, Difference found) {
  if (found && found->what != kChangedClass.what) found->what = std::move(what);
  return found;
}

Difference differ_in_output(World& world, const Run& run) {
  const auto& [was, now] = run.pair.printed;
  if (was.size() != now.size()) return kOtherResult;
  for (std::size_t n = 0; n < was.size(); ++n)
    if (Difference found = was[n].stream == now[n].stream
                               ? differ_as_texts(world, run, was[n].text, now[n].text)
                               : kOtherResult)
      return found;
  return {};
}

/// An enum without methods of its own is only a name.
bool needs_calls(World& world, const Constants& constants, const Run& run, const Held& held,
                 Location l) {
  const ClassFacts& of = world.facts(run.config.heap[l].of);
  if (!of.is_enum) return of.is_iterator || leads_inside(world, constants, run, held, l);
  const classfile::ClassFile& c = *world.surface().api().find(of.name);
  return !of.is_jdks && (c.super_name != classfile::kEnum ||
                         std::ranges::any_of(c.methods, [](const classfile::Method& m) {
                           return !m.flags.is_static() && m.name != "<init>";
                         }));
}

Difference differ_in_result(World& world, const Constants& constants, Run& run, const Held& held,
                            Contents& contents) {
  const Value &was = run.config.outcome().value, &now = run.pair.new_end.value;
  const Location a = location_of(was), b = location_of(now);
  if (!a.is_object() || !b.is_object() || run.is_opaque(a) || run.is_opaque(b))
    return contents.of(was, now);
  for (const Location l : held)
    if (l == a || run.pair.twin_of(l) == b) return unless(l == a && run.pair.twin_of(l) == b);
  if (!needs_calls(world, constants, run, held, a) &&
      !needs_calls(world, constants, run, held, b) && !are_of_changed_class(world, run, a, b))
    return contents.of(was, now);
  run.pair.twins[a] = b;
  if (!world.facts(run.config.heap[a].of).is_enum) return {};
  // No member of the surface reads these.
  for (const char* name : {"name", "ordinal"})
    if (Difference found = contents.of(world.field(run.config.heap[a], name),
                                       world.field(run.config.heap[b], name)))
      return found;
  return {};
}

}  // namespace

Difference differ_as_values(World& world, const Run& run, const Value& was, const Value& now) {
  if (!std::holds_alternative<Reference>(was) || !std::holds_alternative<Reference>(now))
    return differ_as_numbers(world, run, was, now);
  const Location a = location_of(was), b = location_of(now);
  if (a == b || !a.is_object() || !b.is_object()) return unless(a == b);
  const ClassFacts& of = world.facts(run.config.heap[a].of);
  if (!of.is_value && !of.is_builder) {
    Difference found = unless(are_related(run, a, b, kSame));
    if (found) found->is_of_identity = are_related(run, a, b, kEqual);
    return found;
  }
  if (run.config.heap[a].of != run.config.heap[b].of) return kOtherResult;
  if (of.is_value && are_related(run, a, b, kEqual)) return {};
  const auto number_in = [&](Location l) -> Value {
    if (!run.is_opaque(l)) return world.field(run.config.heap[l], "value");
    return run.elements.at(run.element_at(l)).hash;
  };
  const bool has_element = std::min(run.element_at(a), run.element_at(b)) < run.elements.size();
  if (of.name != classfile::kString && !of.is_builder)
    return has_element && of.name != "java/lang/Integer"
               ? kOtherResult
               : differ_as_numbers(world, run, number_in(a), number_in(b));
  if (std::max(run.element_at(a), run.element_at(b)) < run.elements.size()) return kOtherResult;
  Difference found =
      differ_as_texts(world, run, pieces_of(world, run, was), pieces_of(world, run, now));
  if (found || !of.is_builder) return found;
  // A caller can go on with a joiner, and then sees its delimiter and where its suffix begins.
  const Pieces more{{Reference(), "more"}};
  return differ_as_texts(world, run, with_piece(world, run, a, more),
                         with_piece(world, run, b, more));
}

Difference differ_at_end(World& world, const Constants& constants, Run& run, const Held& held) {
  const Pairing& pair = run.pair;
  const std::string thrown = thrown_by(world, run.config.outcome());
  if (thrown != thrown_by(world, pair.new_end)) return Pairing::Difference{"may end differently"};
  if (pair.difference) return pair.difference;
  if (pair.repeated != pair.callbacks.size())
    return Pairing::Difference{"may call back differently"};
  if (Difference found = differ_in_output(world, run))
    return saying("may print differently", found);
  Contents contents(world, run);
  for (const Location argument : run.lent)
    if (pair.twins.contains(argument))
      if (Difference found = contents.of_arguments(argument, pair.twins.at(argument)))
        return saying("may leave other contents in its argument", found);
  if (thrown.empty()) return differ_in_result(world, constants, run, held, contents);
  return saying("may throw an exception with other fields",
                contents.of_exceptions(pair.old_exception, location_of(pair.new_end.value)));
}

}  // namespace heapsum::closure
