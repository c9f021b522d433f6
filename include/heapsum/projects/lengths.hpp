// SPDX-License-Identifier: Apache-2.0
// The lengths that a method's own constants call for: `s.length() > 20` needs 21 characters. They only suggest bounds.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include <heapsum/classfile/class_path.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_subject.hpp>

namespace heapsum::programs {

/// One more than each number that a length is compared with, and than the length of each literal that a string is compared with.
using Lengths = std::set<std::uint32_t>;

/// Reads the method, "m" or "m(I)V", and its nearest callees outside the JDK.
Lengths lengths_in(classfile::ClassPath& classes, const std::string& owner,
                   const std::string& method);
/// Reads the comparisons of lengths in a Javalite program.
Lengths lengths_in(const syntax::Program& program);
/// Reads the entry of a target. `java` has its classes, and is null for Javalite.
Lengths lengths_in(const Target& target, JavaSubject* java);

/// Returns bounds on strings that admit the literals which the method compares with: the longest, and all of them in a row.
Lengths literal_lengths_in(classfile::ClassPath& classes, const std::string& owner,
                           const std::string& method);

}  // namespace heapsum::programs
