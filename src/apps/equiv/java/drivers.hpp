// SPDX-License-Identifier: Apache-2.0
// Generated classes that lowering starts in, or that make it see more of a program.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/programs/sequences.hpp>

#include "bytecode/writer.hpp"

namespace heapsum::equiv {

struct Driver {
  MemberName entry;
  std::string lowered;    // the class file for lowering
  std::string for_jvm{};  // one that does the same on a JVM
  std::string call{};     // for people
};

/// Creates the object, calls each method on it, and returns the last result. All arguments are parameters.
/// An earlier method may throw. The object stays in the static field kDrivenObject.
Driver sequence_driver(const std::string& of_class, const programs::Sequence& sequence);
/// The constructor of a subclass, which only calls that of the abstract class.
Driver subclass_driver(const MemberName& constructor);
/// A `main` that initializes the class.
Driver initialising_driver(const std::string& of_class);
/// An invariant that fits no entry, and that reads the fields.
Driver reading_driver(const std::set<MemberName>& statics, const std::set<MemberName>& of_objects);

/// Returns "Outer.Inner" for "p/Outer$Inner".
std::string short_name(const std::string& internal_name);

}  // namespace heapsum::equiv
