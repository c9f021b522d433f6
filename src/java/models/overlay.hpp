// SPDX-License-Identifier: Apache-2.0
// Merges the members of a model into a class of the library, by the table in README.md.
#pragma once

#include <heapsum/classfile/hierarchy.hpp>

namespace heapsum::models {

/// `into` started as a copy of `library`. Both `library` and `overlay` must outlive it.
void apply_overlay(classfile::MadeClass& into, const classfile::ClassFile& library,
                   const classfile::ClassFile& overlay);

/// Makes the library's code in `into` call each method read$f of the overlay where it reads the field f.
void redirect_reads(classfile::ClassFile& into, const classfile::ClassFile& overlay);
inline constexpr std::string_view kReader = "read$";

/// Marks the members of a class that is a model as a whole.
void mark_members(classfile::ClassFile& model);

}  // namespace heapsum::models
