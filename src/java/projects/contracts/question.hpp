// SPDX-License-Identifier: Apache-2.0
// A question (syntax/question.hpp) about a Java method: its place in the source, and its methods in the lowered program.
#pragma once

#include <string>

#include <heapsum/projects/java_subject.hpp>

#include "contracts.hpp"

namespace heapsum::programs {

/// Returns the entry of a target that the subject has lowered.
jml::Asked asked_method(const Target& target, JavaSubject& subject);

/// Returns the source with the methods of the question. Its files are written into the folder.
Result<Contracted, std::string> with_question(const Wanted& wanted, const std::string& folder);

/// Finds those methods in the program that was lowered from such a source.
Result<syntax::Question, std::string> question_of(const Target& target, const std::string& text);

}  // namespace heapsum::programs
