// SPDX-License-Identifier: Apache-2.0
// The generated fields and methods of a lowered program that the prover has rules for. It completes origin.hpp.
#pragma once

#include <string_view>

namespace heapsum::lower {

/// Ghost fields of all objects: the program has allocated it; the number of its declared types; the parts that have no null.
inline constexpr std::string_view kIsAllocatedField = "made-by-program!",
                                  kDeclaredTypesField = "keys!",
                                  kWithoutNullField = "without-null!";
/// A class has this field if it overrides a method of an abstract model.
inline constexpr std::string_view kOverridesModelField = "overrides-model!";
/// A string that is not an input is in the JVM's pool.
inline constexpr std::string_view kIsPooledField = "shared!";

/// Returns whether the field of String says something else than what its content is.
inline bool is_mark_of_string(std::string_view field) {
  return field == kIsPooledField || field == "is-shared" || field == "made-here!";
}

/// Returns whether the method assumes that an input has the class that a type argument names.
inline bool assumes_type_argument(std::string_view method) {
  return method.starts_with("promised-to-be-") && !method.starts_with("promised-to-be-no-");
}

/// Takes the static field that says that an initializer has begun, and returns the Javalite name of its class.
inline std::string_view class_of_initialiser_flag(std::string_view flag) {
  return flag.substr(std::string_view("is-").size());
}

/// Returns whether the Javalite class holds the static fields of the other one. Those of an interface have a class of their own.
inline bool holds_statics_of(std::string_view holder, std::string_view of) {
  return holder.starts_with(of) && (holder == of || holder.substr(of.size()) == "-fields");
}

/// Returns whether the static fields of the Javalite class are flags, constants, or the state of the models of Object.
inline bool holds_bookkeeping(std::string_view holder) {
  return holder == "Initialised" || holder == "Constants" || holder == "Object-methods";
}

}  // namespace heapsum::lower
