// SPDX-License-Identifier: Apache-2.0
// What the bytecode of a class shows that it expects of its callers.
#pragma once

#include "argument_flow.hpp"

namespace heapsum::blame {

/// The line reads a field that a constructor leaves to a setter or to another initialising call, and the caller has omitted that call.
/// `filled` is report::Cause::filled_fields. Without it, the bytecode has to show that the null can have no other origin.
bool lacks_earlier_call(classfile::ClassPath& classes, const CodeLine& at,
                        const std::optional<std::vector<std::string>>& filled);

/// The line accesses an array argument whose length the method never reads, although it fills the array or reads it repeatedly.
/// That line is the first of the stack, whose other methods take arrays too.
bool expects_array_length(const std::vector<CodeLine>& stack);

/// The first line of the stack indexes a matrix argument, and no method of the stack reads any of its lengths.
bool expects_matrix_size(const std::vector<CodeLine>& stack);

/// The entry takes three or more arrays and ints, such as an array with a range, and leaves it to its caller that they fit.
/// No method of the stack checks them, and the first line indexes an array argument whose length is never read.
bool expects_fitting_arguments(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
                               const ArgumentFlow& index);

/// The line calls readLine, which returns null at the end of its input.
bool reads_line(const CodeLine& at);

/// The method, or an initializer of its class, uses System.in.
bool reads_standard_input(const CodeLine& at);

/// The line indexes only parameters, and among them one whose length its method never reads.
bool indexes_unmeasured_parameter(const CodeLine& at);

}  // namespace heapsum::blame
