// SPDX-License-Identifier: Apache-2.0
#include "by_positions.hpp"

#include <algorithm>
#include <array>

#include <heapsum/prover/sequences.hpp>

#include "keeping/any_size.hpp"
#include "passes.hpp"

namespace heapsum::check {

namespace {

std::set<syntax::FieldOf> fields_of_boxes(const report::FrontEnd& source) {
  constexpr auto kBoxes = std::to_array<std::string_view>(
      {"java.lang.Integer", "java.lang.Long", "java.lang.Short", "java.lang.Byte",
       "java.lang.Character", "java.lang.Boolean"});
  std::set<syntax::FieldOf> all;
  for (std::size_t c = 0; c < source.program().classes.size(); ++c) {
    const syntax::Class& of = source.program().classes[c];
    if (of.is_made() || !std::ranges::contains(kBoxes, source.qualified_name(of))) continue;
    if (const auto value = std::ranges::find(of.fields, "value", &syntax::Field::name);
        value != of.fields.end())
      all.emplace(syntax::ClassId(c),
                  syntax::FieldSlot(static_cast<std::size_t>(value - of.fields.begin())));
  }
  return all;
}

}  // namespace

contents::Answer contents_by_positions(const task::Task& task, const contents::Question& question) {
  using enum contents::Answer::Kind;
  if (!pass::kPositions.runs()) return {not_covered, {}, "the proof by positions is turned off"};

  const auto source = task.target.front_end();
  const syntax::Roles roles = source->roles();
  const ProofWork work = work_of_positions(task);
  prover::SequenceProof proof =
      prover::prove_sequence({size_task(task, roles, *source), question, fields_of_boxes(*source),
                              std::bind_front(&report::FrontEnd::class_name, source.get())},
                             work.limits());
  if (const ProofLimit limit =
          work.reached_by({.why_not = proof.why_not, .exhausted = proof.exhausted});
      limit != ProofLimit::none)
    proof.answer.sentence = sentence_of(limit);
  return std::move(proof.answer);
}

}  // namespace heapsum::check
