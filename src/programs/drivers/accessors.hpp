// SPDX-License-Identifier: Apache-2.0
// The fields and getters by which a test reads objects. A getter changes nothing and has no loop, so a test may call it any
// number of times.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "value_type.hpp"

namespace heapsum::programs {

/// Returns a line for each class of the program that the types lead to and that the package can name, such as
/// "p.List$Node List.Node mutable value getNext()". The objects of a class with "immutable" have no identity that matters.
/// `written` returns the name of a class in the test. jvm/helper/fuzzing/Accessors.java reads the table.
std::string accessor_table(Api& api, std::vector<ValueType> types, const std::string& package,
                           const std::function<std::string(const std::string&)>& written);

}  // namespace heapsum::programs
