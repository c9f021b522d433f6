// SPDX-License-Identifier: Apache-2.0
// The cells of declarations, and the edges that depend on the class of an object.
#include "inference.hpp"

#include <algorithm>
#include <unordered_map>

#include "arrays.hpp"
#include "numbers.hpp"

namespace heapsum::syntax {

Inference::Inference(Program& program, const Program& resolved)
    : program_(program), resolved_(resolved), table_(resolved), graph_(resolved) {
  declare_members();
  unify_overriding();
  add_constraints(*this);
  std::unordered_map<CellId, std::size_t> access_of;
  for (std::size_t i = 0; i < accesses_.size(); ++i) access_of.emplace(accesses_[i].object, i);
  graph_.solve([&](CellId cell) {
    if (const auto at = access_of.find(cell); at != access_of.end()) link(accesses_[at->second]);
  });
}

Values Inference::values_of(std::string_view type) const {
  if (type == "bool") return Values::only(Sort::boolean);
  if (const auto of = table_.find_class(type)) {
    const bool is_unit = type == kUnit && resolved_[*of].where == Span{};
    return is_unit ? Values::only(Sort::unit) : Values::only(Sort::reference, of);
  }
  return number_type(type) != nullptr ? Values::only(Sort::number) : Values{};
}

CellId Inference::declare(Declaration::Kind kind, TypeName& type, const std::string& name) {
  Cell cell{.declared = values_of(type.name)};
  if (cell.declared.sorts == 0) cell.declared = Values::only(Sort::reference);
  const bool is_field = kind == Declaration::Kind::field;
  const bool is_input = is_field || kind == Declaration::Kind::parameter;
  // A narrower array type would refuse elements that the declared one takes.
  if (is_input || !element_of(type.name).empty()) cell.values = cell.declared;
  for (const Sort sort : {Sort::reference, Sort::boolean, Sort::number, Sort::unit})
    if (is_input && cell.declared.has(sort)) cell.fixed = sort;
  cell.uses.as_value = is_field;  // the heap is part of the result
  return declarations_.emplace_back(Declaration{kind, &type, name, graph_.add(cell)}).cell;
}

void Inference::declare_members() {
  using Kind = Declaration::Kind;
  for (std::size_t i = 0; i < program_.classes.size(); ++i) {
    const ClassId id(i);
    Class& c = program_.classes[i];
    std::size_t slot = resolved_[id].inherited;
    for (Field& f : c.fields)
      fields_.emplace(std::pair(id, FieldSlot(slot++)), declare(Kind::field, f.type, f.name));
    for (Field& f : c.of_class)
      if (const auto at = table_.find_static(id, f.name); at && resolved_.statics)
        fields_.emplace(std::pair(*resolved_.statics, *at), declare(Kind::field, f.type, f.name));
  }
  for (Method& m : program_.methods) {
    Signature signature{declare(Kind::result, m.result, m.name)};
    for (Parameter& p : m.parameters)
      signature.parameters.push_back(declare(Kind::parameter, p.type, p.name));
    signatures_.push_back(std::move(signature));
  }
}

void Inference::unify_overriding() {
  for (std::size_t i = 0; i < program_.classes.size(); ++i) {
    const Class& c = resolved_.classes[i];
    std::vector<Super> supers = c.interfaces;
    if (c.extends) supers.push_back(*c.extends);
    for (const Super& super : supers)
      for (const auto& [selector, inherited] : resolved_[super.resolved].dispatch)
        unify(inherited, implementation(resolved_, ClassId(i), inherited));
  }
}

void Inference::unify(MethodId a, MethodId b) {
  const Signature& one = signatures_[a.index()];
  const Signature& other = signatures_[b.index()];
  graph_.unify(one.result, other.result);
  if (one.parameters.size() != other.parameters.size()) return;
  for (std::size_t i = 0; i < one.parameters.size(); ++i)
    graph_.unify(one.parameters[i], other.parameters[i]);
}

/// A field of a class that the program does not declare, such as an array's, gets its cell here.
CellId Inference::field_cell(ClassId in, FieldSlot slot) {
  for (const Class* c = &resolved_[in]; c->extends && slot.index() < c->inherited;
       c = &resolved_[in])
    in = c->extends->resolved;
  const auto [at, is_new] = fields_.try_emplace({in, slot});
  if (is_new) at->second = graph_.add({values_of(resolved_[in].fields[slot.index()].type.name)});
  return at->second;
}

bool Inference::has_member(ClassId in, const Access& access) const {
  return access.is_call ? table_.find_method(in, access.member).has_value()
                        : table_.find_field(in, access.member).has_value();
}

const std::vector<ClassId>& Inference::holders(ClassId in, const Access& access) const {
  const std::size_t arguments = access.is_call ? access.operands.size() : 0;
  const auto [at, is_new] = holders_.try_emplace({in, access.member, access.is_call, arguments});
  if (!is_new) return at->second;
  if (has_member(in, access)) return at->second = {in};
  const auto holds = [&](ClassId c) {
    if (!is_subclass(resolved_, c, in) || !has_member(c, access)) return false;
    const auto method = table_.find_method(c, access.member);
    return !access.is_call || (method && resolved_[*method].kind != Method::Kind::of_class &&
                               resolved_[*method].parameters.size() == arguments);
  };
  for (std::size_t i = 0; i < program_.classes.size(); ++i) {
    const Class& c = resolved_.classes[i];
    const bool is_topmost = !c.extends || !holds(c.extends->resolved);
    if (c.kind != Class::Kind::interface && is_topmost && holds(ClassId(i)))
      at->second.emplace_back(i);
  }
  return at->second;
}

void Inference::link(const Access& access) {
  const auto in = graph_[access.object].values.of;
  if (!in) return;
  if (access.member.empty()) {
    if (is_array(resolved_, *in)) graph_.flow(field_cell(*in, element_slot(0)), access.result);
    return;
  }
  std::optional<MethodId> first;
  for (const ClassId holder : holders(*in, access)) {
    if (!access.is_call) {
      if (const auto slot = table_.find_field(holder, access.member))
        link_field(access, field_cell(holder, *slot));
    } else if (const auto method = table_.find_method(holder, access.member)) {
      if (!first) first = method;
      unify(*first, *method);
    }
  }
  if (first) link_call(access, *first);
}

void Inference::link_call(const Access& access, MethodId method) {
  const Signature& callee = signatures_[method.index()];
  graph_.flow(callee.result, access.result);
  graph_.let_stand_for(access.result, callee.result);
  for (std::size_t i = 0; i < std::min(access.operands.size(), callee.parameters.size()); ++i) {
    graph_.flow(access.operands[i], callee.parameters[i]);
    graph_.let_stand_for(access.operands[i], callee.parameters[i]);
  }
}

void Inference::link_field(const Access& access, CellId field) {
  graph_.flow(field, access.result);
  graph_.let_stand_for(access.result, field);
  for (const CellId value : access.operands) {
    graph_.flow(value, field);
    graph_.let_stand_for(value, field);
  }
}

}  // namespace heapsum::syntax
