// SPDX-License-Identifier: Apache-2.0
// The models of library code that are embedded in the program. src/java/models/README.md says how to write one.
#pragma once

#include <span>
#include <string_view>

#include <heapsum/classfile/class_path.hpp>

namespace heapsum::models {

enum class Selection {
  required,  // the library's bytecode runs wherever it can
  all,
  abstract  // the required models, and those of src/java/models/abstract
};

/// The package of the abstract models that replace no public class, such as Primitives and the iterators.
inline constexpr std::string_view kAbstractPackage = "java/lang/models/";
/// Returns whether an abstract model replaces the whole class.
bool has_abstract_model(std::string_view internal_name);

/// Returns the classes of the path with the Java models applied. The result lives as long as the path.
classfile::ClassPath& applied_to(classfile::ClassPath& path, Selection selection);

/// This access flag marks the members that a Java model declares. The JVM does not use it on members.
inline constexpr std::uint16_t kModelFlag = 0x0200;
inline bool is_model(classfile::AccessFlags member) { return (member.bits & kModelFlag) != 0; }

/// Returns the content of each file of Javalite models.
std::span<const std::string_view> javalite_files();

}  // namespace heapsum::models
