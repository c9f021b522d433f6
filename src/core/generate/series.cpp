// SPDX-License-Identifier: Apache-2.0
#include <heapsum/generate/whole_language.hpp>

#include <random>

namespace heapsum::generate {

namespace {

/// The paper's language with one class, so that all references may be aliases.
Vocabulary core_vocabulary() {
  Vocabulary core = heap_vocabulary();
  core.classes = 1;
  core.integers = core.numbers = core.connectives = core.loops = core.assertions = false;
  core.hierarchy = core.jumps = core.exceptions = false;
  return core;
}

Vocabulary vocabulary_in_turn(std::uint64_t number) {
  if (number % 4 == 0) return {};
  if (number % 4 == 1) return core_vocabulary();
  Vocabulary vocabulary = heap_vocabulary();
  vocabulary.attributes = number % 4 == 3;
  return vocabulary;
}

std::vector<std::uint32_t> choices_of(std::uint64_t seed, std::uint64_t number) {
  constexpr std::size_t kFewestChoices = 40, kFurtherChoices = 400;
  // The standard fixes the results of these two, but not those of its distributions.
  std::seed_seq seeds{seed, seed >> 32U, number, number >> 32U};
  std::mt19937 bits(seeds);
  std::vector<std::uint32_t> choices(kFewestChoices + bits() % kFurtherChoices);
  for (std::uint32_t& choice : choices) choice = static_cast<std::uint32_t>(bits());
  return choices;
}

/// Lets the entry modify some fields of its receiver, and nothing else.
void add_frame(syntax::Program& program, Choices choices) {
  std::vector<syntax::Modified>& frame = program.methods[0].contract.modifies.emplace();
  for (const syntax::Field& field : program.classes[0].fields) {
    if (choices.below(2) == 0) continue;
    program.exprs.push_back({syntax::Variable{"this"}, {}});
    frame.push_back(
        {.object = syntax::ExprId(program.exprs.size() - 1), .field = field.name, .where = {}});
  }
}

}  // namespace

syntax::Program program_of_whole_language(std::uint64_t seed, std::uint64_t number) {
  if (number % 7 >= 5) return make_extended_walk(choices_of(seed, number));
  syntax::Program program = program_of_series(seed, number);
  if (number % 7 == 4) add_frame(program, Choices(choices_of(~seed, number)));
  return program;
}

syntax::Program program_of_series(std::uint64_t seed, std::uint64_t number) {
  const std::vector<std::uint32_t> choices = choices_of(seed, number);
  return number % 5 < 2 ? make_walk(choices) : make_program(choices, vocabulary_in_turn(number));
}

}  // namespace heapsum::generate
