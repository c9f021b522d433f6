// SPDX-License-Identifier: Apache-2.0
// The fields and getters by which a test reads objects. A getter changes nothing and has no loop, so a test may call it any
// number of times.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "value_type.hpp"

namespace heapsum::drivers {

struct ReadMember {
  std::string text;  // "next" or "getNext()"
  ValueType type;
  std::string_view field;  // that it returns as it is, or empty
  classfile::FieldType erased;
};

/// Returns the members that a test in the package reads. Those of numbers come first, so that it asserts a node before it
/// follows the links.
std::vector<ReadMember> read_members(Api& api, const classfile::ClassFile& c,
                                     const std::string& package);

/// Returns a line for each class of the program that the types lead to and that the package can name, such as
/// "p.List$Node List.Node mutable value getNext()". The objects of a class with "immutable" have no identity that matters.
/// `written` returns the name of a class in the test. jvm/helper/fuzzing/Accessors.java reads the table.
std::string accessor_table(Api& api, std::vector<ValueType> types, const std::string& package,
                           const std::function<std::string(const std::string&)>& written);

}  // namespace heapsum::drivers
