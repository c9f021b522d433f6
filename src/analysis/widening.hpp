// SPDX-License-Identifier: Apache-2.0
// What declared types say about the objects of hidden classes. Unlike a trace of values, they do not depend on aliases.
#pragma once

#include <set>
#include <string>
#include <string_view>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::analysis {

/// Returns the own classes of which the code may pass, store or return a value under a type that callers can name.
std::set<std::string_view> widened_classes(Code& code);

/// The classes under which a caller may get an object.
class OutgoingTypes {
 public:
  explicit OutgoingTypes(Hierarchy& hierarchy) : hierarchy_(hierarchy) {}

  /// A caller reads the field.
  void add(const classfile::Field& field);
  /// A caller gets the result, and what the method puts into its arguments.
  void add_called(const classfile::Method& method);
  /// A caller implements the method, and gets its arguments.
  void add_implemented(const classfile::Method& method);

  [[nodiscard]] bool admits(const Klass& k) const;

 private:
  void add_whole(const classfile::GenericType& type);
  void add_contents(const classfile::GenericType& type);

  Hierarchy& hierarchy_;
  std::set<std::string> names_{};
};

}  // namespace heapsum::analysis
