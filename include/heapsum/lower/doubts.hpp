// SPDX-License-Identifier: Apache-2.0
// The sentences of JavaNames::assumed that a client may cover by other means.
#pragma once

#include <string>
#include <string_view>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::lower {

/// Returns the sentence on a holder with InputClasses::is_unmodelled.
inline std::string unmodelled_contents(const std::string& holder) {
  return holder + " may hold a view or an immutable collection, and no input had one";
}

/// Returns the sentence on a field with FieldFacts::is_unmodelled.
inline std::string unmodelled_contents(std::string_view owner, std::string_view field) {
  return unmodelled_contents(classfile::java_name(owner) + "." + std::string(field));
}

}  // namespace heapsum::lower
