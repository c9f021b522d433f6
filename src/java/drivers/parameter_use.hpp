// SPDX-License-Identifier: Apache-2.0
// Finds what a method expects of a parameter beyond its declared type. It only chooses a driver's arguments.
#pragma once

#include <cstddef>
#include <vector>

#include "value_type.hpp"

namespace heapsum::drivers {

struct ParameterUse {
  std::vector<ValueType> casts{}, element_casts{};
  std::vector<ValueType> tests{};  // by instanceof
  std::size_t filled =
      0;  // the method only writes to this array or buffer, and so many elements suffice
};

/// `filled` includes the methods of the program that it passes the parameter to.
ParameterUse use_of(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                    std::size_t parameter);

/// Returns the static fields that the code of the class compares a value with, by `==`, `equals` or `compareTo`.
std::vector<const classfile::FieldRef*> compared_constants(const classfile::ClassFile& c);

}  // namespace heapsum::drivers
