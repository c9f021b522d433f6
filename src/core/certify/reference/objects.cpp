// SPDX-License-Identifier: Apache-2.0
// Objects, arrays and frame conditions in the reference interpreter.
#include "reference/interpreter.hpp"

namespace heapsum::certify {

Term Interpreter::allocate(ClassId of) {
  return terms_.allocated_object(program_[of].name, ++allocated_);
}

/// An error is allocated at once only if its class has fields for the numbers.
void Interpreter::raise(OutcomeKind error,
                        std::initializer_list<std::pair<syntax::ErrorNumber, Term>> numbers) {
  if (!program_.throwable) return end(error);
  const ClassId of = error_class(program_, error);
  Term object = kNull;
  for (FieldSlot slot; slot.index() < program_[of].fields.size(); ++slot.value)
    for (const auto& [which, number] : numbers) {
      if (field(program_, of, slot).reports != which) continue;
      if (object == kNull) object = allocate(of);
      replay_.heap.write({object, of, slot}, number);
    }
  leave({.error = error, .object = object});
}

bool Interpreter::check_not_null(Term reference) {
  if (!decide(Event::Kind::null_check, terms_.same(reference, kNull))) return true;
  raise(OutcomeKind::null_dereference);
  return false;
}

bool Interpreter::check_index(const Cell& element) {
  if (!check_not_null(element.holder)) return false;
  const Term i = element.index, length = read({element.holder, element.of, syntax::kLength});
  if (decide(Event::Kind::bounds,
             terms_.all({terms_.less_equal(terms_.integer(0), i), terms_.less(i, length)})))
    return true;
  raise(OutcomeKind::index_out_of_bounds,
        {{syntax::ErrorNumber::index, i}, {syntax::ErrorNumber::length, length}});
  return false;
}

bool Interpreter::check_store(const Cell& element, Term v) {
  if (terms_[v].sort != Sort::reference || program_[element.of].concrete.size() == 1) return true;
  std::vector<Term> ways{terms_.same(v, kNull)};
  for (const ClassId array : words_.classes(element.of))
    ways.push_back(terms_.all({words_.has_class(element.holder, {&array, 1}),
                               words_.is_instance(v, element_type(program_, array).of)}));
  if (decide(Event::Kind::class_test, terms_.any(ways))) return true;
  raise(OutcomeKind::array_store);
  return false;
}

Term Interpreter::read(const Cell& cell) {
  const auto [content, is_initial] = replay_.heap.read(cell);
  const syntax::Field& declared = field(program_, cell.of, cell.slot);
  if (declared.type.resolved.is_reference() && !declared.is_ghost && is_initial != kFalse)
    admit({content, is_initial, declared.type.resolved.of, cell, declared.regions.objects,
           declared.regions.elements});
  return content;
}

/// A program with a frame condition reads a cell before it writes it, which counts for the bounds.
void Interpreter::write(const Cell& cell, Term v) {
  if (program_.watches_writes &&
      (cell.of != program_.statics || !program_.unwatched_statics.contains(cell.slot)))
    read(cell);
  replay_.heap.write(cell, v);
  yield(v);
}

void Interpreter::step(const syntax::ReadField& e) {
  if (!e.of_class && !has({e.object})) return;
  const Cell cell = e.of_class ? Cell{words_.statics(), program_.statics.value(), e.slot}
                               : Cell{value(0), program_[e.object].type.of, e.slot};
  if (check_not_null(cell.holder)) yield(read(cell));
}

void Interpreter::step(const syntax::WriteField& e) {
  if (!has({e.value})) return;
  const Local holder =
      e.of_class ? Local{words_.statics(), program_.statics.value()} : local(e.object);
  if (check_not_null(holder.value)) write({holder.value, holder.type, e.slot}, value(0));
}

void Interpreter::step(const syntax::ReadElement& e) {
  if (!has({e.array, e.index})) return;
  const Cell cell{value(0), program_[e.array].type.of, kElements, value(1)};
  if (check_index(cell)) yield(read(cell));
}

void Interpreter::step(const syntax::WriteElement& e) {
  if (!has({e.index, e.value})) return;
  const Cell cell{local(e.array).value, e.declared, kElements, value(0)};
  if (check_index(cell) && check_store(cell, value(1))) write(cell, value(1));
}

/// The engine may go beyond --max-array-length: at once if it knows the length, and in a library with a path for each length. The
/// language does not say where it forks here, so the stated tests serve as the sides. It must only not cut a shorter array.
bool Interpreter::has_room(ClassId array, Term length) {
  do {
    const Event& decision = next_decision(Event::Kind::bounds);
    if (!decision.forced && forks_ >= stated_forks_.size())
      throw Undecided("the export has no test for a fork at an allocation");
    take(decision, decision.forced ? kTrue : stated_forks_[forks_]);
    if (decision.result) return true;
  } while (!decisions_.empty());
  take({.forced = true},
       terms_.less(terms_.integer(words_.bounds.longest(program_, array)), length));
  return false;
}

void Interpreter::step(const syntax::NewArray& e) {
  if (!has({e.length})) return;
  const ClassId of = e.type.resolved.of;
  const Term length = value(0);
  if (!decide(Event::Kind::bounds, terms_.less_equal(terms_.integer(0), length)))
    return raise(OutcomeKind::negative_size, {{syntax::ErrorNumber::size, length}});
  if (!has_room(of, length)) return end(OutcomeKind::cut, semantics::Bound::lengths);
  const Term array = allocate(of);
  replay_.heap.write({array, of, syntax::kLength}, length);
  yield(array);
}

void Interpreter::step(const syntax::InstanceOf& e) {
  if (has({e.object}))
    yield(decide(Event::Kind::class_test, words_.is_instance(value(0), e.of)) ? kTrue : kFalse);
}

void Interpreter::step(const syntax::Cast& e) {
  if (!has({e.object})) return;
  const Term fits = terms_.any({terms_.same(value(0), kNull), words_.is_instance(value(0), e.of)});
  decide(Event::Kind::class_test, fits) ? yield(value(0)) : raise(OutcomeKind::class_cast);
}

void Interpreter::step(const syntax::Fresh& e) {
  if (has({e.object})) yield(terms_.is_allocated(value(0)));
}

Term Interpreter::is_exempt(const Cell& cell, const syntax::Exempt& part) {
  using syntax::HeapPart;
  const bool names_elements = part.part == HeapPart::element || part.part == HeapPart::elements;
  if (names_elements != (cell.index != kNull) ||
      (part.part == HeapPart::field && part.slot != cell.slot))
    return kFalse;
  if (part.of_class && part.part == HeapPart::fields)
    return words_.is_instance(cell.holder, part.of);
  if (part.of_class) return cell.of == program_.statics ? kTrue : kFalse;
  return terms_.all({terms_.same(cell.holder, local(part.object_slot).value),
                     part.part == HeapPart::element
                         ? terms_.same(cell.index, local(part.index_slot).value)
                         : kTrue});
}

void Interpreter::step(const syntax::Unchanged& e) {
  std::vector<Term> parts;
  for (const auto& [cell, written] : replay_.heap.writes()) {
    std::vector<Term> ways{terms_.is_allocated(cell.holder)};
    if (ways[0] == kTrue || field(program_, cell.of, cell.slot).is_ghost) continue;
    // A NaN that stays is unchanged, and so is a zero whose sign changes.
    const Term before = replay_.heap.initial(cell), now = replay_.heap.read(cell).value;
    ways.insert(ways.end(), {terms_.same(before, now), terms_.equal(before, now)});
    for (const syntax::Exempt& part : e.except) ways.push_back(is_exempt(cell, part));
    parts.push_back(terms_.any(ways));
  }
  yield(terms_.all(parts));
}

}  // namespace heapsum::certify
