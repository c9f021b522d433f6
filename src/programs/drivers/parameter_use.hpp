// SPDX-License-Identifier: Apache-2.0
// Finds what a method expects of a parameter beyond its declared type. It only chooses a driver's arguments.
#pragma once

#include <cstddef>
#include <vector>

#include "value_type.hpp"

namespace heapsum::programs {

struct ParameterUse {
  std::vector<ValueType> casts{}, element_casts{};
  std::vector<ValueType> tests{};  // by instanceof
  std::size_t filled =
      0;  // the method only writes to this array or buffer, and so many elements suffice
};

ParameterUse use_of(const classfile::ClassFile& c, const classfile::Method& m,
                    std::size_t parameter);

}  // namespace heapsum::programs
