// SPDX-License-Identifier: Apache-2.0
// Reads a question (question.hpp) about a program of Javalite.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/question.hpp>

namespace heapsum::syntax {

/// Adds the methods of the question to a program that `parse` has returned, and that has an entry as for `load`. The last file
/// of `with_text` is the question, and the others are those of the program.
Result<Question, Diagnostics> add_question(Program& parsed, Source with_text,
                                           const std::string& entry);

/// As `load`, for a program that is parsed already.
Result<Program, Diagnostics> load_parsed(Program program, const std::string& entry,
                                         const std::vector<std::string>& assumed, Unfit unfit,
                                         const std::optional<ByContract>& contracts,
                                         const std::optional<Keeps>& keeps, bool assumes_tree);

}  // namespace heapsum::syntax
