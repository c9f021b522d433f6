// SPDX-License-Identifier: Apache-2.0
// Annotations of a method and of its parameters, and the `throws` clause [jvms, 4.7.5 and 4.7.16 to 4.7.21].
#pragma once

#include <string_view>

#include <heapsum/classfile/class_file.hpp>

#include "cursor.hpp"
#include "sources/lookup.hpp"

namespace heapsum::classfile {

/// Reads one of these attributes into the method; returns false for any other. A damaged one adds nothing, since a virtual
/// machine runs such a class too.
bool read_declaration(std::string_view name, Cursor& content, const Lookup& lookup, Method& into);

}  // namespace heapsum::classfile
