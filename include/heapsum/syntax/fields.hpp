// SPDX-License-Identifier: Apache-2.0
// The identity of a field, and the fields that some code reads and writes. All of it requires a checked program.
#pragma once

#include <limits>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// A field, by its declaring class. A static field is one of `Program::statics`.
using FieldOf = std::pair<ClassId, FieldSlot>;

/// Stands for all elements of all arrays.
inline constexpr FieldOf kElements{ClassId(std::numeric_limits<std::uint32_t>::max()),
                                   FieldSlot(1U)};

/// Returns the field that objects of the class have in this slot.
FieldOf field_of(const Program& program, ClassId of, FieldSlot slot);

inline FieldOf field_of(const Program& program, const ReadField& e) {
  return {e.of_class ? *program.statics : e.declared_in, e.slot};
}
inline FieldOf field_of(const Program& program, const WriteField& e) {
  return {e.of_class ? *program.statics : e.declared_in, e.slot};
}

/// These return nothing if the expression itself is no such access.
std::optional<FieldOf> field_read_by(const Program& program, ExprId e);
std::optional<FieldOf> field_written_by(const Program& program, ExprId e);

/// Requires: the field is not `kElements`.
inline const Field& field(const Program& program, const FieldOf& f) {
  return field(program, f.first, f.second);
}

struct FieldUse {
  std::set<FieldOf> reads{}, writes{};
};
FieldUse field_use(const Program& program, const std::vector<ExprId>& code);

/// The class has a field that may hold another of its objects.
bool is_linked_class(const Program& program, ClassId of);

}  // namespace heapsum::syntax
