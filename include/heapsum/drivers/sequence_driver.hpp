// SPDX-License-Identifier: Apache-2.0
// A call sequence as a class file whose entry takes all arguments.
#pragma once

#include <optional>
#include <string>

#include <heapsum/drivers/sequences.hpp>
#include <heapsum/java/scenario.hpp>

namespace heapsum::drivers {

struct DriverClass {
  classfile::MemberName entry;
  std::string lowered;    // the class file for lowering
  std::string for_jvm{};  // one that does the same on a JVM
  std::string call{};     // for people
  std::optional<java::Sequence> sequence{};
};

/// Creates the object, calls each method on it, and returns the last result. An earlier method may throw. The object stays in
/// the sequence's `holder`.
DriverClass sequence_driver(const std::string& of_class, const Sequence& sequence);

/// Returns "Outer.Inner" for "p/Outer$Inner".
std::string short_name(const std::string& internal_name);

}  // namespace heapsum::drivers
