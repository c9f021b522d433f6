// SPDX-License-Identifier: Apache-2.0
// Generated classes that lowering starts in, or that make it see more of a program.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/drivers/sequence_driver.hpp>

#include "bytecode/writer.hpp"

namespace heapsum::equiv {

using Driver = drivers::DriverClass;
using drivers::short_name;

/// The constructor of a subclass, which only calls that of the abstract class.
Driver subclass_driver(const MemberName& constructor);
/// A `main` that initializes the class.
Driver initialising_driver(const std::string& of_class);
/// An invariant that fits no entry, and that reads the fields. The number makes the name of its class unique.
Driver reading_driver(std::size_t number, const std::set<MemberName>& statics,
                      const std::set<MemberName>& of_objects);

}  // namespace heapsum::equiv
