// SPDX-License-Identifier: Apache-2.0
// The sentences of JavaNames::assumed that a client may cover by other means.
#pragma once

#include <string>
#include <string_view>

#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::lower {

/// Returns the sentence on a field with FieldFacts::is_unmodelled.
inline std::string unmodelled_contents(std::string_view owner, std::string_view field) {
  return classfile::java_name(owner) + "." + std::string(field) +
         " may hold a view or an immutable collection, and no input had one";
}

}  // namespace heapsum::lower
