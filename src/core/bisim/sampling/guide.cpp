// SPDX-License-Identifier: Apache-2.0
#include "sampling/guide.hpp"

#include <algorithm>
#include <numeric>

namespace heapsum::bisim {

using semantics::Config;
using semantics::Event;
using semantics::InputValue;

Guide::Guide(const semantics::Machine& lazy, semantics::InputHeap input)
    : input_(std::move(input)),
      evaluator_(lazy.terms()),
      objects_(semantics::given_inputs(lazy.program())) {
  std::iota(objects_.begin(), objects_.end(), std::size_t{0});
}

std::optional<std::size_t> Guide::pick(std::span<const Config> successors, Mark before) {
  const std::size_t known = objects_.size();
  for (std::size_t i = 0; i < successors.size(); ++i) {
    const Config& c = successors[i];
    const auto is_taken = [&](const Event& e) {
      return e.kind == Event::Kind::choice ? takes_choice(c, e) : e.forced || holds(c, e.added);
    };
    if (std::ranges::all_of(c.history.events_after(before.events), is_taken)) return i;
    objects_.resize(known);
  }
  return std::nullopt;
}

/// A state also has symbols for the elements beyond an array's length, and for objects that later events of the step discover.
template <typename Unknown>
InputValue Guide::value_of(const Unknown& unknown) const {
  if (unknown.holder.is_null()) return input_.arguments[unknown.parameter.index() - 1];
  if (unknown.holder.index() >= objects_.size()) return {};
  const std::vector<InputValue>& fields = input_.objects[objects_[unknown.holder.index()]].fields;
  return unknown.field.index() < fields.size() ? fields[unknown.field.index()] : InputValue{};
}

bool Guide::takes_choice(const Config& c, const Event& e) {
  const semantics::InputReference& unknown = c.inputs.references[e.reference];
  const semantics::Location target = (*unknown.targets)[e.target];
  const InputValue wanted = value_of(unknown);
  const auto* object = std::get_if<semantics::ObjectIndex>(&wanted);
  if (object == nullptr || target.is_null()) return object == nullptr && target.is_null();
  if (target.index() < objects_.size()) return objects_[target.index()] == object->index();
  if (std::ranges::count(objects_, object->index()) > 0) return false;
  objects_.push_back(object->index());
  return c.heap[target].of == input_.objects[object->index()].of;
}

bool Guide::holds(const Config& c, guard::Formula f) {
  const auto model = std::make_shared<guard::Model>();
  for (const Event& e : c.history.of_input())
    if (e.kind == Event::Kind::choice)
      model->set(c.inputs.references[e.reference].choice, e.target);
  for (std::size_t i = 0; i < c.inputs.bools.size(); ++i)
    model->set(guard::BoolSymbol(i), value_of(c.inputs.bools[i]) == InputValue(true));
  for (std::size_t i = 0; i < c.inputs.ints.size(); ++i) {
    const InputValue value = value_of(c.inputs.ints[i]);
    if (const auto* number = std::get_if<std::int64_t>(&value))
      model->set(guard::NumberSymbol(i), *number);
  }
  return evaluator_.holds(f, model);
}

}  // namespace heapsum::bisim
