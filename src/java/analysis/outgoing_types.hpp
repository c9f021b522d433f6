// SPDX-License-Identifier: Apache-2.0
// The classes under which a caller may get an object, read from generic signatures.
#pragma once

#include <cstdint>
#include <set>
#include <string>

#include <heapsum/analysis/code.hpp>
#include <heapsum/classfile/signatures.hpp>

namespace heapsum::analysis {

class OutgoingTypes {
 public:
  /// What a caller gets of a value. Each has all of the next.
  enum class Share : std::uint8_t {
    whole,     // the value itself
    contents,  // the objects in it
    added      // the value is the caller's own, so it gets what the code puts into it
  };

  explicit OutgoingTypes(Hierarchy& hierarchy) : hierarchy_(hierarchy) {}

  /// A caller has an object of the class, and can call what it inherits.
  void add(const Klass& k);
  /// A caller reads the field.
  void add(const classfile::Field& field);
  /// A caller gets that share of the result, and what the method puts into its arguments.
  void add_called(const classfile::Method& method, Share of_result = Share::whole);
  /// A caller implements the method. It gets the arguments, and what the code puts into the result.
  void add_implemented(const classfile::Method& method);
  /// A caller catches an exception.
  void add_thrown() { names_.emplace(classfile::kThrowable); }

  [[nodiscard]] bool admits(const Klass& k) const;

 private:
  void add_signature(std::string_view signature, Share of_parameters, Share of_result);
  /// Lists the classes that a value of the type hands out.
  void add(const classfile::GenericType& type, Share share);
  void add_supertypes(const std::string& name);

  Hierarchy& hierarchy_;
  std::set<std::string> names_{};
  std::set<std::string> with_supertypes_{};
};

}  // namespace heapsum::analysis
