// SPDX-License-Identifier: Apache-2.0
// Keeps a driver from passing parts that do not fit each other. Drivers that may use a whole package rebuild a given input,
// so they pass anything.
#include <algorithm>

#include <heapsum/classfile/bytecode.hpp>

#include "planner.hpp"

namespace heapsum::drivers {

using classfile::FieldType;
using classfile::Opcode;

const ParameterUse& Planner::parameter_use(const Member& callee, std::size_t n) {
  const auto [at, is_new] = parameter_uses_.try_emplace({callee.method, n});
  if (is_new) at->second = use_of(api_, *callee.owner, *callee.method, n);
  return at->second;
}

Planner::Value Planner::fitting_value(const Member& callee, std::size_t n, ValueType type,
                                      Effort effort) {
  if (type.dimensions == 2) return array(type, effort, assumed_lengths(callee, n));
  const bool is_raw = type.dimensions == 0 && type.name == classfile::kObject && !type.is_variable;
  const bool has_raw_elements = is_collection(type) && type.arguments.empty();
  const bool is_buffer = type.name.starts_with("java/nio/") && type.name.ends_with("Buffer");
  if (api_.access() == Access::package ||
      (!is_raw && !has_raw_elements && !is_buffer && type.dimensions != 1))
    return value(type, effort);
  const ParameterUse& use = parameter_use(callee, n);
  if (use.filled > 0) {
    Expression length{std::to_string(use.filled),
                      "I",
                      {{.kind = Operation::Kind::integer, .number = use.filled}}};
    if (type.dimensions == 0)
      return invocation({type.name, "allocate", "(I)" + type.descriptor()}, {}, {length});
    --type.dimensions;
    length.code.push_back({Operation::Kind::new_array, Opcode::nop, {{}, {}, type.descriptor()}});
    return Expression{"new " + written(type, 0) + "[" + length.text + "]", "[" + type.descriptor(),
                      length.code};
  }
  if (has_raw_elements && !use.element_casts.empty()) type.arguments = {use.element_casts[0]};
  if (is_raw && !use.casts.empty() && use.tests.empty() && callee.method->name != "equals")
    if (Value expected = value(use.casts[0], effort)) return expected;
  return value(type, effort);
}

/// The program's own constants are among the producers of their types, and an enum has all its constants anyway.
Planner::Alternatives Planner::compared_values(const Member& callee, const ValueType& type) {
  constexpr std::size_t kMost = 8;
  const classfile::ClassFile* of = type.is_primitive ? nullptr : api_.find(type.name);
  if (!is_sampled() || is_in_loop_ || of == nullptr || type.dimensions > 0 || type.is_variable ||
      of->flags.is_enum() || type.name == classfile::kObject ||
      !classfile::is_of_the_runtime(type.name) || classfile::is_of_the_runtime(callee.owner->name))
    return {};
  const auto [at, is_new] = compared_.try_emplace(callee.owner);
  if (is_new) at->second = compared_constants(*callee.owner);
  Alternatives all;
  for (const classfile::FieldRef* ref : at->second)
    if (const auto place = api_.hierarchy().field(*ref);
        place && all.size() < kMost && place->field->flags.is_public() &&
        place->field->flags.is_final() && api_.is_named(place->owner->name, package_) &&
        api_.hierarchy().is_below(classfile::name_of(ref->type), type.name))
      all.emplace_back([this, place] { return static_field(*place->owner->file, *place->field); });
  return all;
}

std::vector<Planner::Lengths> Planner::assumed_lengths(const Member& callee, std::size_t n) {
  if (api_.access() == Access::package) return {};
  const ArrayShape& shape = shapes_.of(*callee.owner, *callee.method)[n];
  if (shape.has_measured_row || (!shape.is_square && shape.width == 0)) return {};
  std::vector<Lengths> all;
  for (std::size_t rows = 0; rows <= (is_sampled() ? 3U : 2U); ++rows)
    all.push_back({rows, std::max(shape.is_square ? rows : 0, shape.width)});
  return all;
}

void Planner::require_lengths(const Member& callee, const std::vector<Expression>& arguments) {
  if (api_.access() == Access::package || is_in_loop_) return;
  const classfile::Method& m = *callee.method;
  const std::vector<ArrayShape>& shapes = shapes_.of(*callee.owner, m);
  if (shapes.size() != arguments.size()) return;
  const auto is_array = [&](std::size_t n) {
    return m.type->parameters[n].is_array() && !is_nullable(m, n);
  };
  for (std::size_t n = 0; n < shapes.size(); ++n) {
    if (!is_array(n) || shapes[n].is_measured || shapes[n].is_compared) continue;
    for (std::size_t limit = 0; limit < shapes.size(); ++limit) {
      if (limit == n || !(shapes[n].limits >> limit)[0] ||
          (!is_array(limit) && m.type->parameters[limit] != FieldType{}))
        continue;
      Expression room{{}, "I", arguments[n].code};
      room.code.push_back({Operation::Kind::plain, Opcode::arraylength});
      room.append(arguments[limit]);
      if (is_array(limit)) room.code.push_back({Operation::Kind::plain, Opcode::arraylength});
      room.code.push_back({Operation::Kind::plain, Opcode::isub});
      builder_.add(Statement::Kind::size, room);
    }
  }
}

bool Planner::is_node(const FieldType& type) {
  if (type.is_array() || !type.is_reference() || classfile::is_of_the_runtime(type.class_name))
    return false;
  return std::ranges::any_of(
      api_.hierarchy().above_of(std::string(type.class_name)), [](const classfile::Klass* k) {
        return k->file != nullptr && !classfile::is_of_the_runtime(k->name) &&
               std::ranges::any_of(k->file->fields, [&](const classfile::Field& f) {
                 return f.type.class_name == k->name && !f.flags.is_static() &&
                        !f.flags.is_private() && !f.flags.is_final();
               });
      });
}

bool Planner::takes_raw_parts(const Member& member, const std::string& type) {
  if (api_.access() == Access::package || member.method == nullptr) return false;
  const std::vector<FieldType>& parameters = member.method->type->parameters;
  const std::vector<ArrayShape>& shapes = shapes_.of(*member.owner, *member.method);
  const auto sizes = std::ranges::count_if(
      parameters, [](const FieldType& one) { return one.is_array() || one == FieldType{}; });
  // A function from nodes to nodes alone relinks them, such as a tree into a ring.
  const bool relinks = parameters.size() == 1 &&
                       (member.method->flags.is_static() ||
                        (member.method->name != "<init>" &&
                         !api_.hierarchy().is_below(type, std::string(member.owner->name))));
  for (std::size_t n = 0; n < parameters.size(); ++n) {
    // One number beside an array is as often a setting as a length.
    if (parameters[n].is_array() && !shapes[n].is_measured && sizes > 2) return true;
    if (is_node(parameters[n]) &&
        (relinks || !api_.hierarchy().is_below(type, std::string(parameters[n].class_name))))
      return true;
  }
  return false;
}

bool Planner::is_required_link(const Member& callee, std::size_t n) {
  const classfile::Method& m = *callee.method;
  const FieldType& link = m.type->parameters[n];
  const bool is_factory = m.flags.is_static() && m.type->returns;
  if (link.is_array() || link.class_name.empty() || (m.name != "<init>" && !is_factory))
    return false;
  const std::string built(is_factory ? m.type->returns->class_name : callee.owner->name);
  // A test also records what a class does with null, if only a factory can do without it.
  const auto takes_link = [&](const classfile::Method& other) {
    return other.name != "<init>" || std::ranges::count(other.type->parameters, link) > 0;
  };
  if (wish_.is_test && !is_factory && link.class_name == built &&
      std::ranges::all_of(callee.owner->methods, takes_link))
    return true;
  return std::ranges::any_of(unbuilt_behind(std::string(link.class_name)), [&](const auto& type) {
    return !built.empty() && api_.hierarchy().is_below(built, type);
  });
}

/// The types that can be built are a least fixed point: a type has a producer whose operands can all be built.
const std::set<std::string>& Planner::unbuilt_behind(const std::string& type) {
  const auto [known, is_new] = unbuilt_.try_emplace(type);
  std::set<std::string>& unbuilt = known->second;
  if (!is_new) return unbuilt;
  const auto operands_of = [](const Producer& p) {
    std::vector<std::string> all;
    if (p.needs_receiver()) all.emplace_back(p.owner->name);
    if (p.method != nullptr)
      for (const FieldType& parameter : p.method->type->parameters)
        if (!parameter.is_array()) all.emplace_back(parameter.class_name);
    return all;
  };
  const auto needs_producer = [&](const std::string& name) {
    return !name.empty() && !classfile::is_of_the_runtime(name) && api_.find(name) != nullptr &&
           !api_.find(name)->flags.is_enum() && !is_function(name);
  };
  const auto has_root = [&](const std::string& name) {
    return std::ranges::any_of(api_.open_producers(name, package_), [&](const Producer& p) {
      return std::ranges::none_of(operands_of(p), needs_producer);
    });
  };
  for (std::vector waiting{type}; !waiting.empty();) {
    const std::string name = std::move(waiting.back());
    waiting.pop_back();
    if (!needs_producer(name) || has_root(name) || !unbuilt.insert(name).second) continue;
    for (const Producer& p : api_.open_producers(name, package_))
      std::ranges::copy(operands_of(p), std::back_inserter(waiting));
  }
  const auto can_be_built = [&](const std::string& name) {
    return std::ranges::any_of(api_.open_producers(name, package_), [&](const Producer& p) {
      return std::ranges::none_of(operands_of(p),
                                  [&](const std::string& one) { return unbuilt.contains(one); });
    });
  };
  while (std::erase_if(unbuilt, can_be_built) > 0) {
  }
  if (!unbuilt.contains(type)) unbuilt.clear();
  return unbuilt;
}

}  // namespace heapsum::drivers
