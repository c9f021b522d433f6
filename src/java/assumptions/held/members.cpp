// SPDX-License-Identifier: Apache-2.0
#include <algorithm>

#include <heapsum/classfile/verify.hpp>

#include "step.hpp"

namespace heapsum::assumptions::held {

namespace {

// Of methods that are walked where they are called.
constexpr std::size_t kDeepest = 4, kMostInstructions = 120;

}  // namespace

void Step::begin(const MethodPlace& place) {
  const classfile::Method& m = *place.method;
  if (!m.flags.is_static()) s_.push(s_.values.add({0, 0}));
  if (m.name == "<clinit>") {
    s_.begin(kZero, *nest_.group(*place.owner, true));
    initialise(place.owner->super);
  }
  // Now, so that what it makes is known to be none of these.
  if (!m.flags.is_static() && m.name != "<init>")
    s_.fields(s_.words[0], *nest_.group(*place.owner, false));
  for (const classfile::FieldType& type : m.type->parameters) s_.push(type);
  enter(place, s_.pop(s_.words.size()));
}

void Step::other_code() {
  s_.forget();
  may_throw();
}

/// The runtime's initialisers call no code of the program.
void Step::initialise(const std::string& name) {
  if (name.empty() || name.starts_with('[') || classfile::is_of_the_runtime(name)) return;
  if (std::ranges::any_of(s_.calls,
                          [&](const Activation& a) { return a.place.owner->name == name; }))
    return;
  for (const Klass* k : nest_.hierarchy().above_of(name))
    if (!classfile::is_of_the_runtime(k->name) && (k->file == nullptr || has_initialiser(*k->file)))
      return other_code();
}

void Step::field(const classfile::FieldRef& ref, Opcode op) {
  const bool is_static = op <= Opcode::putstatic,
             reads = op == Opcode::getstatic || op == Opcode::getfield;
  const Id value = reads ? kNothing : s_.pop(ref.type.slots()).front();
  const Id object = is_static ? kZero : s_.pop();
  const std::string owner(ref.owner.name);
  const auto place = nest_.hierarchy().field(owner, ref.name, ref.descriptor);
  is_static ? initialise(place ? place->owner->name : owner) : check_object(object);
  Group* group = place ? nest_.group(*place->owner, is_static) : nullptr;
  const auto index = group != nullptr ? group->index_of(place->field) : std::nullopt;
  if (!index) return reads ? s_.push(ref.type) : s_.escape(value);
  if (!reads) return assign(object, *group, *index, value);
  s_.push(s_.fields(object, *group)[*index]);
  if (nest_.without_null(place->field) != 0) s_.owned[s_.words.back()] = {place->field};
}

void Step::assign(Id object, Group& group, std::size_t index, Id value) {
  const classfile::Field* f = group.fields[index];
  if (!f->type.is_reference())
    return s_.assign(object, group, index, narrowed(s_.values, value, range_of(f->type)));
  const bool is_empty = s_.owned.contains(value) && s_.owned[value].by == nullptr;
  if (is_empty && s_.owned[value].is_linked) nest_.may_be_linked(f);
  s_.escape(value);
  if (is_empty)
    s_.owned[value] = {f};
  else if (s_.values.range(value) != kNull)
    nest_.may_hold_null(f, kAllParts);
  s_.values.within(value, range_of(f->type));
  s_.assign(object, group, index, value);
}

void Step::call(const classfile::MethodRef& ref, Opcode op) {
  const bool is_static = op == Opcode::invokestatic;
  const Words given = s_.pop(ref.type->parameter_slots() + (is_static ? 0 : 1));
  is_static ? initialise(std::string(ref.owner.name)) : check_object(given[0]);
  if (s_.values.is_empty()) return;
  if (const auto place = nest_.own_method(ref)) {
    if (is_walked_here(*place, op)) return enter(*place, given);
    nest_.may_begin_in(*place);
    if (ref.name == "<init>") s_.hand_over(given[0], *nest_.group(*place->owner, false));
  }
  other_call(ref, op, given);
  go_on(std::move(s_));
}

bool Step::is_walked_here(const MethodPlace& place, Opcode op) {
  const classfile::Method& m = *place.method;
  const bool is_virtual = op == Opcode::invokevirtual || op == Opcode::invokeinterface;
  return m.flags.is_static() == (op == Opcode::invokestatic) && s_.calls.size() < kDeepest &&
         m.code->instructions.size() <= kMostInstructions &&
         std::ranges::none_of(s_.calls,
                              [&](const Activation& a) { return a.place.method == &m; }) &&
         (!is_virtual || !nest_.is_overridden(place));
}

void Step::enter(const MethodPlace& place, const Words& given) {
  const std::size_t base = s_.words.size();
  s_.calls.push_back({place, base});
  s_.words.insert(s_.words.end(), given.begin(), given.end());
  s_.words.resize(base + classfile::used_locals(*place.method), kNothing);
  if (place.method->name == "<init>") s_.begin(given[0], *nest_.group(*place.owner, false));
  next_.push_back(std::move(s_));
}

void Step::leave(Opcode op) {
  const Activation ended = s_.calls.back();
  const auto& type = ended.place.method->type->returns;
  Words result = s_.pop(type ? type->slots() : 0);
  if (op == Opcode::ireturn) result[0] = narrowed(s_.values, result[0], range_of(*type));
  s_.calls.pop_back();
  if (s_.calls.empty()) {
    for (const Id id : result) s_.escape(id);
    return s_.leave();
  }
  s_.words.resize(ended.base);
  for (const Id id : result) s_.push(id);
  go_on(std::move(s_));
}

}  // namespace heapsum::assumptions::held
