// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/resolve.hpp>

#include <heapsum/java/reader.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/lower/origin.hpp>

#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include "hash_codes.hpp"

namespace heapsum::java {

namespace {

class Resolver {
 public:
  Resolver(const JavaView& view, const semantics::InputHeap& heap)
      : view_(view), program_(view.program()), heap_(heap), reader_(view, heap) {}

  [[nodiscard]] Object object(std::size_t n) const {
    using Role = lower::ClassOrigin::Role;
    const syntax::ClassId of = heap_.objects[n].of;
    const lower::ClassOrigin origin = lower::origin_of(program_, view_.names(), of);
    Object made{origin.name, view_.type(of)};
    switch (origin.role) {
      case Role::array: made.content = array(n); return made;
      case Role::stub: made.content = Stub{}; break;
      case Role::results: made.content = CallResult{}; break;
      case Role::declared: made.content = content(n); break;
      case Role::lambda:
      case Role::generated: break;
    }
    for (std::size_t f = 0; f < heap_.objects[n].fields.size(); ++f)
      add_field({n, syntax::FieldSlot(f)}, made);
    return made;
  }

 private:
  [[nodiscard]] syntax::Type type_at(HeapSlot slot) const {
    return syntax::field(program_, heap_.objects[slot.object].of, slot.slot).type.resolved;
  }

  [[nodiscard]] Value at(std::optional<HeapSlot> slot) const {
    if (!slot) return Null{};
    const auto& fields = heap_.objects[slot->object].fields;
    if (slot->slot.index() >= fields.size()) return Null{};
    return value_of(fields[slot->slot.index()], kind_of(type_at(*slot).kind));
  }

  void add_field(HeapSlot slot, Object& to) const {
    using Role = JavaField::Role;
    const syntax::ClassId of = heap_.objects[slot.object].of;
    JavaField member = view_.field(of, slot.slot);
    switch (member.role) {
      case Role::internal: return;
      case Role::pooled:
        to.identity = is_default(at(slot)) ? Object::Identity::own : Object::Identity::pooled;
        return;
      case Role::stands_for:
        if (!to.held_in && !is_default(at(slot))) to.held_in = with_origin(member, of, slot.slot);
        return;
      case Role::results: member = with_origin(member, of, slot.slot); break;
      case Role::declared:
      case Role::initial_value: break;
    }
    to.fields.push_back({std::move(member), view_.type(type_at(slot)), at(slot)});
  }

  [[nodiscard]] JavaField with_origin(const JavaField& member, syntax::ClassId of,
                                      syntax::FieldSlot slot) const {
    const lower::FieldOrigin origin = lower::origin_of(program_, view_.names(), of, slot);
    return {member.role, origin.owner, origin.name, member.text};
  }

  [[nodiscard]] Array array(std::size_t n) const {
    const syntax::Type element = syntax::element_type(program_, heap_.objects[n].of);
    Array all{view_.type(element)};
    const auto& slots = heap_.objects[n].fields;
    for (std::size_t i = 1; i < slots.size(); ++i)
      all.elements.push_back(value_of(slots[i], kind_of(element.kind)));
    return all;
  }

  [[nodiscard]] decltype(Object::content) content(std::size_t n) const {
    const Layout* layout = view_.layout(heap_.objects[n].of);
    if (layout == nullptr) return Plain{};
    if (layout->kind == Layout::Kind::box) {
      const auto slot = reader_.boxed(n);
      return slot ? Box{std::get<Primitive>(at(slot))} : Box{{layout->primitive}, false};
    }
    if (auto string = reader_.string(n)) return *std::move(string);
    if (auto constant = reader_.constant(n)) return *std::move(constant);
    const auto slots = reader_.collection(n);
    if (!slots) return Plain{};
    Collection all{.kind = layout->kind,
                   .size = slots->size,
                   .is_complete = slots->is_complete,
                   .is_sorted = slots->is_sorted,
                   .is_in_access_order = !is_default(at(slots->access_order)),
                   .comparator = at(slots->comparator),
                   .bins = slots->bins};
    for (const auto& slot : slots->elements) all.elements.push_back(at(slot));
    for (const auto& slot : slots->values) all.values.push_back(at(slot));
    return all;
  }

  const JavaView& view_;
  const syntax::Program& program_;
  const semantics::InputHeap& heap_;
  Reader reader_;
};

GivenResults given_by(const Heap& input, const lower::JavaNames::Unknown& method) {
  GivenResults given{{method.owner, method.method, method.descriptor}};
  if (!input.statics || method.list.empty()) return given;
  // A JVM computes these functions itself.
  const bool is_math = method.owner == "java/lang/Math" || method.owner == "java/lang/StrictMath";
  if (is_math && method.method != "random") return given;
  for (const Field& field : input.objects[*input.statics].fields) {
    const Object* first = input.find(field.value);
    if (first == nullptr || first->of != method.list) continue;
    for (const Field* result : input.results(field.value)) given.values.push_back(result->value);
    break;
  }
  return given;
}

}  // namespace

Value value_of(const semantics::InputValue& value, classfile::TypeKind kind) {
  if (const auto* object = std::get_if<semantics::ObjectIndex>(&value))
    return Reference{object->index()};
  if (const auto* truth = std::get_if<bool>(&value))
    return Primitive{classfile::TypeKind::boolean, *truth ? 1 : 0};
  if (const auto* bits = std::get_if<std::int64_t>(&value)) return Primitive{kind, *bits};
  return Null{};
}

Heap heap_of(const JavaView& view, const semantics::InputHeap& heap) {
  const Resolver resolver(view, heap);
  Heap all;
  all.objects.reserve(heap.objects.size());
  for (std::size_t n = 0; n < heap.objects.size(); ++n) all.objects.push_back(resolver.object(n));
  if (view.program().statics) all.statics = view.program().has_this() ? 1 : 0;
  complete_hash_tables(view, all);
  return all;
}

namespace {

KeptInvariant kept_by(const JavaView& view, syntax::ExprId assertion) {
  const syntax::Program& program = view.program();
  const syntax::Invoke& call = syntax::invariant_call(program, assertion);
  const syntax::Method& method = program[call.target];
  const std::uint32_t begin = program[assertion].where.begin;
  KeptInvariant kept{view.names().classes.at(program[method.owner].name),
                     lower::source_member(program, method.name), program.source.file_at(begin),
                     program.source.place(begin).line, call.of_class};
  for (syntax::ExprId operand : call.of_class ? call.arguments : std::vector{call.object}) {
    if (const auto* widened = std::get_if<syntax::Convert>(&program[operand].node))
      operand = widened->operand;
    if (const auto* narrowed = std::get_if<syntax::Cast>(&program[operand].node))
      operand = narrowed->object;
    const auto* variable = std::get_if<syntax::Variable>(&program[operand].node);
    kept.operands.push_back(variable == nullptr                        ? KeptInvariant::kOuter
                            : variable->name == syntax::kResultOfEntry ? KeptInvariant::kResult
                                                                       : variable->slot.index());
  }
  return kept;
}

}  // namespace

std::vector<KeptInvariant> assumed_invariants(const JavaView& view) {
  const syntax::Program& program = view.program();
  std::vector<KeptInvariant> all;
  for (const syntax::ExprId assumption : program.assumptions)
    if (!syntax::implied_by(program[syntax::invariant_call(program, assumption).target]))
      all.push_back(kept_by(view, assumption));
  return all;
}

Scenario scenario_of(const JavaView& view, const semantics::InputHeap& input) {
  const syntax::Program& program = view.program();
  const lower::JavaNames& names = view.names();
  Scenario scenario{heap_of(view, input)};
  for (const auto& method : names.unknown)
    scenario.given.push_back(given_by(scenario.input, method));
  Call& call = scenario.call;
  call.method = {names.entry_owner, names.entry_method, names.entry_descriptor};
  if (program.has_this())
    call.receiver = Argument{"this", view.type(program.entry_owner), Reference{0}};
  for (std::size_t i = 0; i < input.arguments.size(); ++i) {
    const syntax::Parameter& parameter = program[program.entry].parameters[i];
    const syntax::Type type = parameter.type.resolved;
    call.arguments.push_back({lower::source_variable(parameter.name), view.type(type),
                              value_of(input.arguments[i], kind_of(type.kind))});
  }
  for (const syntax::ExprId assertion : program.keeping.assertions)
    if (!syntax::implied_by(program[syntax::invariant_call(program, assertion).target]))
      scenario.kept.push_back(kept_by(view, assertion));
  return scenario;
}

}  // namespace heapsum::java
