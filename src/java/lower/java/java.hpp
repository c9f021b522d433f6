// SPDX-License-Identifier: Apache-2.0
// The class hierarchy as lowering sees it: some classes of java.lang are built into Javalite.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <heapsum/classfile/call_sites/assembler.hpp>

namespace heapsum::lower {

using classfile::element_of, classfile::is_above_arrays, classfile::kAssertionsOff;
using classfile::FieldPlace, classfile::Hierarchy, classfile::Klass, classfile::MethodPlace;
using classfile::kEnum, classfile::kObject, classfile::kString, classfile::kThrowable;
using classfile::LambdaSite, classfile::LambdaTypes, classfile::record_method,
    classfile::switch_method;
using classfile::MadeClass, classfile::name_in_box, classfile::Pool;

/// Returns Javalite's name for the class, if the language has it built in.
std::optional<std::string_view> language_class(std::string_view name);
/// Returns the superclass of such a class.
std::optional<std::string> language_super(std::string_view name);

}  // namespace heapsum::lower
