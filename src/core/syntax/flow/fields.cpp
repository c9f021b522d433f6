// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/fields.hpp>

#include <algorithm>

namespace heapsum::syntax {

FieldOf field_of(const Program& program, ClassId of, FieldSlot slot) {
  if (is_array(program, of)) return slot == kLength ? FieldOf{of, slot} : kElements;
  while (program[of].extends && has_slot(program, program[of].extends->resolved, slot))
    of = program[of].extends->resolved;
  return {of, slot};
}

std::optional<FieldOf> field_read_by(const Program& program, ExprId e) {
  const Node& node = program[e].node;
  if (const auto* read = std::get_if<ReadField>(&node)) return field_of(program, *read);
  return std::holds_alternative<ReadElement>(node) ? std::optional(kElements) : std::nullopt;
}

std::optional<FieldOf> field_written_by(const Program& program, ExprId e) {
  const Node& node = program[e].node;
  if (const auto* write = std::get_if<WriteField>(&node)) return field_of(program, *write);
  return std::holds_alternative<WriteElement>(node) ? std::optional(kElements) : std::nullopt;
}

FieldUse field_use(const Program& program, const std::vector<ExprId>& code) {
  FieldUse use;
  for (const ExprId e : code) {
    if (const auto read = field_read_by(program, e)) use.reads.insert(*read);
    if (const auto written = field_written_by(program, e)) use.writes.insert(*written);
  }
  return use;
}

bool is_linked_class(const Program& program, ClassId of) {
  return !is_array(program, of) && std::ranges::any_of(program[of].fields, [&](const Field& f) {
    const Type type = f.type.resolved;
    return !f.is_gap() && type.kind == Type::Kind::object && type.of != program.object &&
           is_subclass(program, of, type.of);
  });
}

}  // namespace heapsum::syntax
