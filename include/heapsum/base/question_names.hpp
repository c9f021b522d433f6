// SPDX-License-Identifier: Apache-2.0
// The names of the Java methods that a question (syntax/question.hpp) becomes. The weaver writes them, and lowering keeps them
// although nothing calls them.
#pragma once

#include <string_view>

namespace heapsum {

inline constexpr std::string_view kQuestionPrefix = "where$";
inline constexpr std::string_view kQuestionTest = "where$test";
/// A number follows, from 0.
inline constexpr std::string_view kQuestionOld = "where$old";

}  // namespace heapsum
