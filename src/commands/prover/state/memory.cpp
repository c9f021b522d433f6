// SPDX-License-Identifier: Apache-2.0
#include "memory.hpp"

#include <utility>

#include "formulas/numbers.hpp"

namespace heapsum::prover {

using syntax::ClassId;
using syntax::Type;

void Effects::undo(const Mark& m) {
  written.resize(m.written);
  births.resize(m.births);
  compared.resize(m.compared);
}

Memory::Memory(const syntax::Program& of, Meter& meter, const std::set<ClassId>& initialised)
    : program(of), t(meter), objects(of, t, initialised), heap(t, objects, meter), meter_(meter) {}

Column Memory::column_of(Type type) {
  if (type.kind == Type::Kind::boolean) return {kBool};
  if (type.is_number()) return {{false, range_of(type)}};
  return {.is_reference = true};
}

FieldId Memory::field(ClassId of, syntax::FieldSlot slot) const {
  if (program[of].kind == syntax::Class::Kind::family || !syntax::has_slot(program, of, slot))
    throw GiveUp{"a field is not of the type of its object"};
  while (const auto& super = program[of].extends) {
    if (!syntax::has_slot(program, super->resolved, slot)) break;
    of = super->resolved;
  }
  return {of, slot};
}

ColumnId Memory::column(FieldId field) {
  if (const auto known = fields_.find(field); known != fields_.end()) return known->second;
  const syntax::Field& declared = syntax::field(program, field.of, field.slot);
  Column made = column_of(declared.type.resolved);
  made.is_ghost = declared.is_ghost;
  made.inputs = [inputs = objects.inputs(declared.type.resolved)](Kinds) { return inputs; };
  if (on_new_field) on_new_field(field, made);
  return fields_[field] = heap.add(std::move(made));
}

std::optional<FieldId> Memory::field_of(ColumnId column) const {
  for (const auto& [field, its_column] : fields_)
    if (its_column == column) return field;
  return {};
}

ColumnId Memory::elements(Type element) {
  const auto [at, is_new] =
      elements_.try_emplace(element.is_reference() ? Type::Kind::object : element.kind);
  if (!is_new) return at->second;
  Column made = column_of(element);
  made.is_indexed = true;
  made.inputs = [this](Kinds arrays) {
    Kinds all;
    for (const Kind array : objects[arrays])
      if (syntax::is_array(program, array.of))
        all = objects.joined(all, objects.inputs(syntax::element_type(program, array.of)));
    return all;
  };
  return at->second = heap.add(std::move(made));
}

Value Memory::any(Type type, Kinds kinds, Time time) {
  const Column like = column_of(type);
  if (!like.is_reference) return {t.fresh(like.sort, time)};
  return objects.typed(t.fresh(objects.references(kinds, time), time), kinds);
}

Value Memory::allocate(const State& s, ClassId of) {
  const Time time = tick();
  const Value object = objects.constant(-time * kGap, {of, Source::allocated}, time);
  effects.births.push_back({object, paths.reached(s), time});
  return object;
}

Value Memory::allocate_array(const State& s, ClassId of, Term length) {
  const Value array = allocate(s, of);
  const Term has_length = t.equal(t.apply(length_, {array.term}), length);
  t.add_fact(array.term, {t.implies(paths.reached(s), has_length)});
  lengths_.emplace(array.term, length);
  return array;
}

Term Memory::length_of(Term array) {
  if (const auto known = lengths_.find(array); known != lengths_.end()) return known->second;
  const Node node = t[array];
  if (node.op != Op::choice) return t.apply(length_, {array});
  const Meter::Step step(meter_);
  const Term first = length_of(node.operands[1]), second = length_of(node.operands[2]);
  return lengths_[array] = t.choice(node.operands[0], first, second);
}

Value Memory::load(const State& s, const Cell& cell) {
  if (on_access) on_access(Access::read, cell.column, cell.object);
  return heap.read(s.logs, cell);
}

void Memory::store(State& s, const Cell& cell, Value value) {
  // Lowering marks some objects at each use. The repetitions would put the marks into the frames of loops.
  if (heap[cell.column].is_ghost && heap.read(s.logs, cell) == value) return;
  if (on_access) on_access(Access::write, cell.column, cell.object);
  effects.written.push_back({cell.column, cell.object, value.kinds, cell.index, paths.reached(s)});
  heap.write(s.logs, cell, value);
}

void Memory::fill(State& s, const Effects::Written& where, Heap::Content content) {
  if (on_access) on_access(Access::write, where.column, where.object);
  effects.written.emplace_back(where).when = paths.reached(s);
  heap.fill(s.logs, where.column, where.object, std::move(content));
}

}  // namespace heapsum::prover
