// SPDX-License-Identifier: Apache-2.0
// Finds the lengths that a method takes for granted: it indexes an array argument, but never reads that array's length.
// A driver that passes such lengths gets past the first access, and does not report its own mismatch as a bug.
#pragma once

#include <map>
#include <utility>
#include <vector>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

/// What a method does with one array parameter.
struct ArrayShape {
  bool is_measured = false, has_measured_row = false;
  bool is_compared = false;       // with another argument, element by element
  analysis::Parameters limits{};  // the numbers and arrays whose sizes its indices run up to
  bool is_square = false;         // an index into a row runs up to the number of rows
  std::size_t width = 0;          // constant indices into a row need this length
};

class ArrayShapes {
 public:
  explicit ArrayShapes(Api& api) : api_(api) {}

  /// Returns one shape for each parameter. Follows an array through `calls` nested calls.
  const std::vector<ArrayShape>& of(const classfile::ClassFile& c, const classfile::Method& m,
                                    unsigned calls = 3);

 private:
  void add_call(const classfile::MethodRef& callee,
                const std::vector<analysis::ValueOrigin>& arguments, unsigned calls,
                std::vector<ArrayShape>& shapes);

  Api& api_;
  std::map<std::pair<const classfile::Method*, unsigned>, std::vector<ArrayShape>> known_{};
};

}  // namespace heapsum::drivers
