// SPDX-License-Identifier: Apache-2.0
// Keeps a driver from passing parts that do not fit each other. Drivers that may use a whole package rebuild a given input,
// so they pass anything.
#include <algorithm>

#include "planner.hpp"

namespace heapsum::programs {

using classfile::FieldType;
using classfile::Opcode;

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

}  // namespace heapsum::programs
