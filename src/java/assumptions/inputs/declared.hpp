// SPDX-License-Identifier: Apache-2.0
// The types that generic signatures give to fields, parameters and their elements.
#pragma once

#include <heapsum/classfile/signatures.hpp>

#include "code/own_code.hpp"

namespace heapsum::assumptions {

using classfile::GenericType;

/// Each of these returns the erased type if the signature is missing or damaged. A type variable is replaced by its bound.
GenericType source_type(Hierarchy& hierarchy, const FieldPlace& field);
GenericType source_type(Hierarchy& hierarchy, const MethodPlace& method, std::size_t parameter);
GenericType source_supertype(Hierarchy& hierarchy, const Klass& k);
GenericType erased(const classfile::FieldType& type);

/// Returns the classes among the type arguments, at any depth, without Object.
std::set<std::string> classes_in_arguments(const GenericType& type);
/// The class, or one around it, has type variables.
bool is_generic(Hierarchy& hierarchy, const Klass& k);

}  // namespace heapsum::assumptions
