// SPDX-License-Identifier: Apache-2.0
// Chooses, among the terms that a Racket module defines, the program that is read.
//
// That is the first program which has the entry. Without one, it is the classes that the module
// defines or lists, and those of required files that they name. Terms of any other shape, such as
// states of the Redex model, are passed over.
#pragma once

#include <optional>
#include <string_view>

#include "read/reader.hpp"

namespace heapsum::syntax {

struct SelectedProgram {
  DatumTree tree;  // ((CL ...) (C m)), or (CL ...) if it has no entry
  bool has_entry = false;
  std::optional<Diagnostic> warning{};
};

/// `entry` is as for parse.
Result<SelectedProgram, Diagnostic> select_program(const Source& source, std::string_view entry);

}  // namespace heapsum::syntax
