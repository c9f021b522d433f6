// SPDX-License-Identifier: Apache-2.0
// The public queries on input classes: one for each kind of location from which a method can read its input.
#include <algorithm>

#include "inputs/elements.hpp"
#include "inputs/inherited.hpp"
#include "inputs/pipelines.hpp"
#include "inputs/stored.hpp"
#include "parts.hpp"

namespace heapsum::assumptions {

namespace {

bool all_uses(const OwnMethod& m, Def def, const auto& is_fine) {
  for (const auto& [at, word] : uses_of(m, def))
    if (!is_fine(at, word)) return false;
  return m.flow.is_understood();
}

bool is_null_test(const At& at) {
  return at.op() == classfile::Opcode::ifnull || at.op() == classfile::Opcode::ifnonnull;
}

/// The method cannot tell the classes of this map's values.
bool ignores_values(const OwnMethod& m, Def map) {
  return all_uses(m, map, [&](const At& at, std::size_t word) {
    if (!is_call(at.op()) || word != 0 || !classfile::is_of_the_runtime(at.called().owner.name))
      return is_null_test(at);
    if (is_among(at.called().name, "containsKey keySet size isEmpty clear")) return true;
    if (!is_among(at.called().name, "get put putIfAbsent remove") ||
        at.called().descriptor.ends_with('Z') || at.index + 1 == m.code().size())
      return false;
    const At next{&m, at.index + 1};
    return next.op() == classfile::Opcode::pop || is_null_test(next);
  });
}

bool is_library_map(Hierarchy& hierarchy, const GenericType& type) {
  return type.dimensions == 0 && type.arguments.size() == 2 &&
         classfile::is_of_the_runtime(type.name) && hierarchy.is_below(type.name, "java/util/Map");
}

}  // namespace

const Stored& Facts::Parts::stored_in(const FieldPlace& field, MapUse use) {
  if (const auto known = stored.find({field.field, use}); known != stored.end())
    return known->second;
  Location location{
      field.owner, {escape.node_of(field.field)}, {source_type(code.hierarchy(), field)}};
  if (GenericType& type = location.types[0];
      use == MapUse::keys && is_library_map(code.hierarchy(), type)) {
    location.unread = classes_in_arguments({.arguments = {type.arguments[1]}});
    type.arguments.pop_back();
  }
  return stored[{field.field, use}] =
             field.field->type.is_reference() ? stored_at(code, escape, walks, location) : Stored{};
}

const InputClasses& Facts::inputs_of(const FieldName& field,
                                     const std::set<const classfile::Method*>& readers) {
  OwnCode& code = parts_->code;
  const FieldPlace place = parts_->place(field);
  std::vector<At> loads = code.loads(field.field);
  std::erase_if(loads, [&](const At& at) { return !readers.contains(at.in->place.method); });
  // The generated methods of a record read its fields too.
  const bool has_only_keys = field.field->type.class_name.ends_with("Map") && !loads.empty() &&
                             place.owner->super != "java/lang/Record" &&
                             std::ranges::all_of(loads, [](const At& at) {
                               return ignores_values(*at.in, static_cast<Def>(at.index));
                             });
  return parts_->stored_in(place, has_only_keys ? MapUse::keys : MapUse::all).classes;
}

bool Facts::may_notice(const FieldName& field, const std::set<const classfile::Method*>& readers) {
  const FieldPlace place = parts_->place(field);
  return may_notice_unmodelled(parts_->code, parts_->escape, place,
                               parts_->stored_in(place, MapUse::all), readers);
}

InputClasses Facts::inputs_of(const std::string& owner, const classfile::Method& entry) {
  Hierarchy& hierarchy = parts_->code.hierarchy();
  const OwnMethod* m = parts_->code.method(&entry);
  InputClasses all;
  std::size_t slot = entry.flags.is_static() ? 0 : 1;
  for (std::size_t n = 0; n < entry.type->parameters.size(); ++n) {
    GenericType type = source_type(hierarchy, {&hierarchy.find(owner), &entry}, n);
    if (m != nullptr && is_library_map(hierarchy, type) && ignores_values(*m, parameter(slot)))
      type.arguments.pop_back();
    all.always.declared.merge(classes_in_arguments(type));
    slot += entry.type->parameters[n].slots();
  }
  if (m == nullptr) return all;
  all.upstreams = upstreams_of(parts_->code, *m);
  all.declared_reads = declared_reads(parts_->code, *m);
  return all;
}

const InputClasses& Facts::inputs_of(const Lambda& lambda, std::size_t captured) {
  const auto [known, is_new] = parts_->captured.try_emplace({lambda.instruction, captured});
  if (!is_new) return known->second;
  const At at = parts_->at(*lambda.method, lambda.instruction->pc).value();
  const auto& types = parts_->code.lambda(at)->site->type->parameters;
  if (!types[captured].is_reference()) return known->second;
  std::size_t word = 0;
  for (std::size_t n = 0; n < captured; ++n) word += types[n].slots();
  Location location{at.in->place.owner, parts_->escape.nodes_of(at, word), {}};
  for (const Def def : at.operands()[word].defs) {
    const auto n = at.in->parameter_number(def);
    location.types.push_back(n ? source_type(parts_->code.hierarchy(), at.in->place, *n)
                               : erased(types[captured]));
  }
  return known->second = stored_at(parts_->code, parts_->escape, parts_->walks, location).classes;
}

const InputClasses& Facts::inherited_inputs(const std::string& of) {
  const auto [at, is_new] = parts_->inherited.try_emplace(of);
  InputClasses& all = at->second.classes;
  Hierarchy& hierarchy = parts_->code.hierarchy();
  const Klass& k = hierarchy.find(of);
  const bool extends_library = classfile::is_of_the_runtime(k.super);
  // The abstract classes of the JDK hold no elements.
  if (!is_new || k.file == nullptr || (extends_library && hierarchy.find(k.super).is_abstract()))
    return all;
  const GenericType super = source_supertype(hierarchy, k);
  if (extends_library && !classes_in_arguments(super).empty()) {
    Escape& escape = parts_->escape;
    Location elements{&k, {}, super.arguments};
    for (SiteId id = 0; id < escape.size(); ++id)
      if (id == kOutside || (escape.is_own(id) && hierarchy.is_below(escape.site(id).type, of)))
        elements.nodes.push_back(escape.site(id).contents);
    at->second = stored_at(parts_->code, escape, parts_->walks, elements);
  }
  all.always.declared.merge(classes_in_arguments(super));
  return all;
}

bool Facts::may_notice_inherited(const std::string& of,
                                 const std::set<const classfile::Method*>& readers) {
  if (!inherited_inputs(of).is_unmodelled) return false;
  OwnCode& code = parts_->code;
  const auto calls = inherited_calls(code, code.hierarchy().find(of), readers);
  return !calls ||
         may_notice_elements(code, parts_->escape, *calls, parts_->inherited.at(of), readers);
}

bool Facts::may_be_input(const FieldName& field) {
  if (field.field->flags.is_static()) return !state_of(field).is_immutable;
  const Klass* k = parts_->place(field).owner;
  if (k->file == nullptr || !k->file->flags.is_enum()) return true;
  if (k->super != classfile::kEnum)
    k = &parts_->code.hierarchy().find(k->super);  // a constant's body
  return k->file == nullptr || std::ranges::any_of(k->file->fields, [&](const classfile::Field& f) {
           return f.flags.is_enum() &&
                  std::ranges::any_of(state_of({k->name, &f}).cells, [&](const Cell& cell) {
                    return cell.path.back().field == field.field;
                  });
         });
}

std::set<std::string> Facts::tested_values(const classfile::Method& method, classfile::Pc pc) {
  const auto at = parts_->at(method, pc);
  if (!at) return {};
  std::set<std::string> all = bounding_classes(
      parts_->code, parts_->escape, parts_->escape.nodes_of(*at, 0), std::string(kObject));
  if (!std::ranges::all_of(all, is_value_class)) all.clear();
  return all;
}

}  // namespace heapsum::assumptions
