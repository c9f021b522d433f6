// SPDX-License-Identifier: Apache-2.0
// The programs and bounds on which the laws of printed and exported paths run.
#pragma once

#include <heapsum/generate/programs.hpp>
#include <heapsum/syntax/print.hpp>

#include "sampled_runs.hpp"

namespace heapsum::testing::sampled_runs {

/// Returns reads and writes at symbolic indices, through arrays that may be aliases or allocated.
inline std::string array_program(std::mt19937& bits) {
  const auto one_of = [&](const std::vector<std::string>& all) { return all[bits() % all.size()]; };
  const std::string type = one_of({"N", "N", "int", "bool"});
  const auto element = [&] {
    const std::string array = one_of({"a", "b"});
    return array + " at " + one_of({"i", "j", "i", "0", "1"});
  };
  const auto value = [&] {
    const std::string read = "(" + element() + ")";
    if (type == "N") return one_of({read, read, "x", "(new N)", "(" + read + " $ v)"});
    return one_of({read, "x", "(this $ v)", type == "int" ? "(" + read + " + 1)" : "true"});
  };
  std::string body = one_of(
      {"", "", fmt::format("(b := (new (array {}) 2)) (this $ all := b)", type),
       fmt::format("(b := (new (array {}) 2)) (b at j := x) (o $ all := b) (a := (this $ all))",
                   type)});
  for (auto left = 2 + bits() % 2; left > 0; --left) {
    const std::string target = one_of({element(), element(), element(), "x", "this $ v"});
    body += fmt::format(" ({} := {})", target, value());
  }
  const std::string tested = value();
  return fmt::format(
      "(((class N ([{0} v] [(array {0}) all]) (({0} m [(array {0}) a] [(array {0}) b] [int i] [int "
      "j] [N o]\n"
      "(var {0} x := (this $ v) in (begin {1} (if ({2} = x) x else {3}))))))) (N m))",
      type, body, tested, value());
}

/// The series has walks and the whole language, but seldom an array that is written, and no :never-as.
inline std::string program_in_turn(unsigned seed, unsigned number, std::mt19937& bits) {
  if (number % 7 == 5) return array_program(bits);
  if (number % 7 != 6) return syntax::print(generate::program_of_series(seed, number));
  std::vector<std::uint32_t> choices(300);
  for (std::uint32_t& choice : choices) choice = static_cast<std::uint32_t>(bits());
  return syntax::print(generate::make_program(choices, attribute_vocabulary()));
}

/// --gtest_random_seed chooses another series.
inline Tally expect_of_series(Trial trial, unsigned count) {
  Tally tally;
  const auto seed = static_cast<unsigned>(GTEST_FLAG_GET(random_seed));
  std::mt19937 bits(seed);
  for (unsigned number = 0; number < count; ++number) {
    trial.has_regions = bits() % 5 == 0;
    SCOPED_TRACE(fmt::format("program {}{}", number, trial.has_regions ? ", with regions" : ""));
    task::Limits limits{.k = 1 + bits() % 3,
                        .unwind = 2 + bits() % 2,
                        .max_array_length = 2,
                        .symbolic_null = bits() % 8 != 0,
                        .symbolic_alias = bits() % 8 != 0};
    if (bits() % 4 == 0) limits.scope["*"] = static_cast<std::uint32_t>(1 + bits() % 3);
    expect_of_program(trial, program_in_turn(seed, number, bits), limits, tally);
  }
  report(tally);
  EXPECT_LE(tally[kSkipped] * 10, count);
  EXPECT_GT(tally["with regions"], 0U);
  return tally;
}

/// With listed sets, its conditions have cases to join.
inline constexpr const char* kTwoIncrements =
    R"((((class Node ([Node next] [int n]) ((Node touch [Node a] [Node b] [Node c] (begin
             (a $ n := ((a $ n) + 1)) (b $ n := ((b $ n) + 1))
             (if ((c $ n) = 0) (c $ next) else null)))))) (Node touch)))";

/// These have shapes that random programs seldom have.
inline void expect_of_rare_programs(Trial trial) {
  const std::vector<std::pair<std::uint32_t, const char*>> all{
      // An Object field is initialized in two rounds, and may hold an array or a string.
      {3, R"((((class Box ([Object item] [String name]) ((bool look [Box other] (begin
             (assume ((other $ item) = null))
             (assert (not ((this $ item) instanceof (array Box))))))))) (Box look)))"},
      {3, R"((((class Box ([Object item] [Object seen]) ((bool is-text [Box a] [Box b] (begin
             (this $ seen := (a $ item)) ((b $ item) instanceof String)))))) (Box is-text)))"},
      // The bound leaves a.next one target, whose name may also stand for null.
      {1, R"((((class Node ([Node next]) ()) (class Main () ((int follows [Node a] [Node b]
             (if ((a $ next) = null) 0 else (if ((a $ next) = a) 1 else 2)))))) (Main follows)))"},
      // One object may have three names.
      {3, R"((((class Node ([Node next]) ((Node relink [Node a] [Node b]
             (begin (this $ next := b) (b $ next := null)))))) (Node relink)))"},
      {3, kTwoIncrements}};
  trial.mutations *= 4;
  Tally tally;
  for (const auto& [k, source] : all) expect_of_program(trial, source, {.k = k}, tally);
  // Without aliases, a parameter is no constant either.
  expect_of_program(trial, R"((((class C () ((bool m [String w] (w = "abc"))))) (C m)))",
                    {.k = 1, .symbolic_alias = false}, tally);
  EXPECT_EQ(tally[kSkipped], 0U);
}

inline std::string name_of_sets(const ::testing::TestParamInfo<task::Sets>& sets) {
  return sets.param == task::Sets::listed ? "listed" : "deferred";
}

}  // namespace heapsum::testing::sampled_runs
