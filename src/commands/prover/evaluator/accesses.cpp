// SPDX-License-Identifier: Apache-2.0
// Classes, fields and arrays.
#include "evaluator.hpp"

namespace heapsum::prover {

Value Evaluator::of(State& s, ExprId at, const syntax::InstanceOf& e) {
  const Value v = eval(s, e.object);
  if (library_ && !s.is_dead)
    refuse(s, library_->refusal_of_test(stack_.back().method, v, e.of), at);
  return s.is_dead ? v : Value{m_.objects.is_among(v, m_.objects.subtypes(e.of))};
}

Value Evaluator::of(State& s, ExprId at, const syntax::Cast& e) {
  const Value v = eval(s, e.object);
  if (s.is_dead) return {};
  const Kinds wanted = m_.objects.subtypes(e.of);
  const Term is_null = m_.objects.is_null(v);
  unless(s, t_.no(t_.either(is_null, m_.objects.is_among(v, wanted))), OutcomeKind::class_cast, at);
  return {v.term, m_.objects.common(v.kinds, wanted)};
}

Value Evaluator::of(State& s, ExprId at, const syntax::NewArray& e) {
  const Term length = eval(s, e.length).term;
  if (s.is_dead || !unless(s, t_.less(length, kZero), OutcomeKind::negative_size, at)) return {};
  return m_.allocate_array(s, e.type.resolved.of, length);
}

bool Evaluator::may_access(State& s, FieldId field, Value object, ExprId at) {
  if (!library_) return true;
  if (object == statics_)
    watch_.note_static(m_.column(field), syntax::field(program_, field.of, field.slot).name);
  return refuse(s, library_->refusal(field, object), at);
}

Value Evaluator::of(State& s, ExprId at, const syntax::ReadField& e) {
  const Value object = e.of_class ? statics_ : eval(s, e.object);
  if (!is_object(s, object, at)) return {};
  const syntax::ClassId in = e.of_class ? program_.statics.value() : program_[e.object].type.of;
  if (e.slot == syntax::kLength && syntax::has_length(program_, in))
    return {m_.length_of(object.term)};
  const FieldId field = m_.field(in, e.slot);
  if (!may_access(s, field, object, at)) return {};
  if (const auto value = library_ ? library_->computed(field, object) : std::nullopt) return *value;
  return m_.load(s, {m_.column(field), object});
}

Value Evaluator::of(State& s, ExprId at, const syntax::WriteField& e) {
  const Value v = eval(s, e.value);
  if (s.is_dead) return {};
  const Value object = e.of_class ? statics_ : s.variables[e.object.index()];
  if (!is_object(s, object, at)) return {};
  const FieldId field = m_.field(
      e.of_class ? program_.statics.value() : variable_types()[e.object.index()].of, e.slot);
  if (!may_access(s, field, object, at)) return {};
  if (library_ && library_->computed(field, object)) return v;
  m_.store(s, {m_.column(field), object}, library_ ? library_->as_stored(v) : v);
  if (library_) library_->note_write(s, field, object, v);
  return v;
}

bool Evaluator::has_element(State& s, Value array, Term index, ExprId at) {
  if (!is_object(s, array, at)) return false;
  const Term length = m_.length_of(array.term);
  m_.effects.compared.push_back(length);
  quantifiers_.note_index(s, index);
  const Term is_negative = t_.less(index, kZero);
  return unless(s, t_.either(is_negative, t_.at_most(length, index)),
                OutcomeKind::index_out_of_bounds, at);
}

Value Evaluator::of(State& s, ExprId at, const syntax::ReadElement& e) {
  const Value array = eval(s, e.array), index = eval(s, e.index);
  if (!has_element(s, array, index.term, at)) return {};
  const syntax::Type element = syntax::element_type(program_, program_[e.array].type.of);
  if (library_ && !refuse(s, library_->refusal_of_element(array, element), at)) return {};
  Value v = m_.load(s, {m_.elements(element), array, index.term});
  // One column has the elements of all arrays of references.
  if (element.is_reference()) v.kinds = m_.objects.common(v.kinds, m_.objects.subtypes(element.of));
  return v;
}

Term Evaluator::does_not_fit(Value array, Value element) {
  Term some = kFalse;
  for (const Kind kind : m_.objects[array.kinds]) {
    const Kinds wanted = m_.objects.subtypes(syntax::element_type(program_, kind.of).of);
    const Term is_null = m_.objects.is_null(element);
    const Term fits = t_.either(is_null, m_.objects.is_among(element, wanted));
    if (fits == kTrue) continue;
    some =
        t_.either(some, t_.both(t_.no(fits), m_.objects.is_among(array, m_.objects.kinds({kind}))));
  }
  return some;
}

Value Evaluator::of(State& s, ExprId at, const syntax::WriteElement& e) {
  const Value index = eval(s, e.index), v = eval(s, e.value);
  if (s.is_dead) return {};
  const Value array = s.variables[e.array.index()];
  if (!has_element(s, array, index.term, at)) return {};
  const syntax::Type element = syntax::element_type(program_, e.declared);
  if (element.is_reference() && !unless(s, does_not_fit(array, v), OutcomeKind::array_store, at))
    return {};
  m_.store(s, {m_.elements(element), array, index.term}, library_ ? library_->as_stored(v) : v);
  return v;
}

}  // namespace heapsum::prover
