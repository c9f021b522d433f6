// SPDX-License-Identifier: Apache-2.0
// Proves what a method of a list, stack, queue or deque does to its sequence of elements, for every size.
//
// The promise is that of contents/question.hpp. The sentence names the rule that reads the sequence from the heap. Requires: no
// precondition, and no assumption of the user's, excludes an input.
#pragma once

#include <functional>
#include <map>
#include <string>

#include <heapsum/contents/question.hpp>
#include <heapsum/prover/any_size.hpp>

namespace heapsum::prover {

struct SequenceTask {
  SizeTask method;  // its invariants are only assumed, and its refusals do not count
  const contents::Question& question;
  std::set<syntax::FieldOf> boxes{};  // the field that holds the value, for each class of boxes
  std::function<std::string(syntax::ClassId)> name_of_class{};
};

struct SequenceProof {
  contents::Answer answer{};
  std::optional<std::string> why_not{};  // the prover gave up
  Exhausted exhausted = Exhausted::nothing;
};

SequenceProof prove_sequence(const SequenceTask& task, const Limits& limits);

}  // namespace heapsum::prover
