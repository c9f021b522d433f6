// SPDX-License-Identifier: Apache-2.0
// Follows the value of a field forwards: through arithmetic, elements, calls, results and other fields.
#pragma once

#include <heapsum/analysis/code.hpp>

namespace heapsum::callers {

struct FieldUses {
  /// The value, or an element of it, is a position or a key in another object's array, collection or chain of links.
  bool is_index = false;
  /// The field holds an array or a collection whose contents the code may change outside a constructor.
  bool is_written = false;
};

FieldUses uses_of_field(analysis::Code& code, const classfile::Field& field);

}  // namespace heapsum::callers
