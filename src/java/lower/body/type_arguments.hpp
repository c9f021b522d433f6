// SPDX-License-Identifier: Apache-2.0
// What the types of the source say of values beyond their classes, in the code of a method that somebody wrote: which casts cannot
// fail, as javac put them there for a type argument. Locals and instructions ask.
#pragma once

#include <string>
#include <vector>

#include "method_code.hpp"
#include "value.hpp"

namespace heapsum::lower {

class TypeArguments {
 public:
  explicit TypeArguments(const MethodCode& method) : method_(method) {}

  /// Of the parameters.
  [[nodiscard]] std::vector<Generic> parameters() const;
  [[nodiscard]] Generic self() const;
  /// Of the local variable from there on, as the source declares it; `flow`: what is stored, where it does not.
  [[nodiscard]] Generic local(std::size_t index, classfile::Pc pc, const Generic& flow) const;
  [[nodiscard]] Generic field(const Generic& holder, const FieldPlace& place) const;
  [[nodiscard]] Generic result(const Generic& on, const std::vector<Generic>& given,
                               const classfile::MethodRef& ref) const;
  [[nodiscard]] Generic of(const Value& v) const;
  /// The types of the program promise that the value is below the class or array: a cast fails only where code that javac warns of
  /// broke the promise.
  [[nodiscard]] bool promises(const Value& v, const std::string& target) const;
  /// Returns the bound after the first by which the value's type variable is below the class; null if there is none.
  [[nodiscard]] Generic further_bound(const Value& v, const std::string& target) const;
  /// Like `promises`, of the elements of `all`, which is a Collection or a Stream, as `of` says.
  [[nodiscard]] bool promises_elements(const Value& all, const std::string& of,
                                       const std::string& target) const;
  /// The class of its keys, where the value may be a map, a set or a priority queue; empty: nothing is promised.
  /// `of_lists`: or that of the elements of a list.
  [[nodiscard]] std::string keys_of(const Value& v, bool of_lists) const;
  /// Returns the class of the values of such a map; empty if nothing is promised.
  [[nodiscard]] std::string values_of(const Value& map) const;
  /// The value is an object of a class with type variables.
  [[nodiscard]] bool is_generic(const Value& v) const;
  /// The value has type arguments, which may rule out classes of the program.
  [[nodiscard]] bool may_exclude(const Value& v) const;
  /// Both have one type variable as their type, whose values can be compared with each other.
  [[nodiscard]] bool are_comparable(const Value& a, const Value& b) const;
  /// Returns the class that the source gives to the erased result of the instruction. It is empty if there is none, or if the
  /// next instruction casts to it or does not depend on it.
  [[nodiscard]] std::string uncast_class(const Value& v, classfile::Pc pc) const;

 private:
  [[nodiscard]] bool infers_types() const;
  [[nodiscard]] bool is_followed() const;

  const MethodCode& method_;
};

}  // namespace heapsum::lower
