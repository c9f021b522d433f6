// SPDX-License-Identifier: Apache-2.0
// A written certificate binds what it states: cvc5 finds an input against each altered term and each dropped path.
#include <regex>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>
#include <gtest/gtest.h>

#include "tool_run.hpp"

namespace heapsum::testing::certificate_terms_test {
namespace {

using Lines = std::vector<std::string>;

std::string certificate_of(const std::string& words) {
  const ScratchFile file("", ".smt2");
  const ToolRun run = shell(fmt::format(
      "heapsum diff {0} --accept k,unwind,arrays --timeout 0 -q --certificate {1} && cat {1}",
      words, file.name()));
  EXPECT_EQ(run.exit_code, 0) << words << run.err;
  return run.out;
}

ToolRun solved(const std::string& solver, const Lines& lines) {
  const ScratchFile file(fmt::format("{}\n", fmt::join(lines, "\n")), ".smt2");
  return shell(solver + ' ' + file.name());
}

bool has_counterexample(const Lines& lines) {
  return says(solved("cvc5 --incremental", lines), "Expected result unsat but got sat");
}

/// Returns other terms of the sort, which differ from this one on every input.
Lines alterations(const std::string& role, const std::string& sort, const std::string& term) {
  if (sort == "Ref") return {fmt::format("(ite (= {} null) elsewhere null)", term)};
  if (sort != "Bool") return {fmt::format("(bvnot {})", term)};
  Lines all{fmt::format("(not {})", term)};
  if (role == "condition") all.insert(all.end(), {"true", "false"});
  if (role == "bounds") all.emplace_back("false");
  return all;
}

struct Subject {
  std::string words;
  /// The values of writes that a later write to the same cell hides on every input of the path. They are not in its final heap.
  std::set<std::string> harmless{};
};

class StatedTerms : public ::testing::TestWithParam<Subject> {};

TEST_P(StatedTerms, CannotBeAltered) {
  Lines lines = lines_of(certificate_of(GetParam().words));
  ASSERT_EQ(solved("cvc5 --incremental", lines).exit_code, 0);
  const std::regex stated(
      R"((.*\(define-fun \|path \d+ ([a-z]+)[ 0-9]*\| \(\) (Ref|Bool|\(_ BitVec \d+\)) )(.*)\))");
  std::set<std::string> roles;
  for (std::string& line : lines) {
    const std::string original = line;
    std::smatch parts;
    if (!std::regex_match(original, parts, stated)) {
      EXPECT_EQ(original.find("define-fun"), std::string::npos) << original;
      continue;
    }
    roles.insert(parts[2]);
    for (const std::string& other : alterations(parts[2], parts[3], parts[4])) {
      line = fmt::format("(declare-const elsewhere Ref) {}{})", parts.str(1), other);
      const bool is_harmless = std::ranges::any_of(
          GetParam().harmless,
          [&](const std::string& name) { return original.contains("(define-fun |" + name + '|'); });
      EXPECT_EQ(has_counterexample(lines), !is_harmless) << line;
    }
    line = original;
  }
  for (const char* role : {"condition", "bounds", "result", "holder", "cell", "value"})
    EXPECT_TRUE(roles.contains(role)) << role;
}

TEST_P(StatedTerms, CoverAllInputsOnlyTogether) {
  const Lines lines = lines_of(certificate_of(GetParam().words));
  const std::regex of_path(R"(\(assert \(=> \S+ \(and \|path \d+ condition\|.*)");
  std::size_t dropped = 0;
  for (std::size_t i = 0; i < lines.size(); ++i) {
    if (!std::regex_match(lines[i], of_path)) continue;
    Lines fewer = lines;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    EXPECT_TRUE(has_counterexample(fewer)) << lines[i];
    ++dropped;
  }
  EXPECT_EQ(dropped, std::ranges::count_if(lines, [](const std::string& line) {
              return line.starts_with("; path ");
            }));
  EXPECT_GT(dropped, 1U);
}

INSTANTIATE_TEST_SUITE_P(
    Certificate, StatedTerms,
    ::testing::Values(Subject{"examples/aliasing/two-names.javalite", {"path 4 value 2"}},
                      Subject{"examples/lists/reverse.javalite --k 2",
                              {"path 4 value 3", "path 5 value 2"}},
                      Subject{"proofs-tests/bench/textbook/hash-put.javalite --k 2 --unwind 2 "
                              "--max-array-length 2"}),
    [](const auto& one) { return std::to_string(one.index); });

TEST(Certificate, BindsTheBoundsOfAPathThatALargerInputTakes) {
  std::string text = certificate_of("examples/lists/contains.javalite");
  text = std::regex_replace(text, std::regex(R"((\|path 7 bounds\| \(\) Bool ).*)"), "$1true)");
  EXPECT_TRUE(has_counterexample(lines_of(text)));
}

TEST(Certificate, IsWrittenAgainByTheCommandInItsHeader) {
  const std::string text = certificate_of(
      "examples/trees/search-tree.javalite --entry Tree.insert --k 2 -j 2 "
      "--assume-method Tree.rep-ok --scope '*=3' --sets listed --no-symbolic-alias");
  std::smatch command;
  ASSERT_TRUE(std::regex_search(text, command, std::regex("\n; command (.*)\n")));
  const ScratchFile again("", ".smt2");
  EXPECT_EQ(
      shell(fmt::format("{0} -q --certificate {1} && cat {1}", command.str(1), again.name())).out,
      text);
}

TEST(Certificate, WithAProductOrAQuotientTakesZ3FewSteps) {
  for (const char* operation : {"*", "/"}) {
    const ScratchFile program(fmt::format(R"(
        (((class Cell ([Cell head] [int weight]) ((int share [int total] [Cell other]
            (if ((this $ head) = other) (total {} ((this $ head) $ weight)) else 0)))))
         (Cell share)))",
                                          operation));
    const Lines answers =
        lines_of(solved("z3 rlimit=2000000", lines_of(certificate_of(program.name()))).out);
    EXPECT_EQ(std::set(answers.begin(), answers.end()), std::set<std::string>{"unsat"})
        << operation;
  }
}

}  // namespace
}  // namespace heapsum::testing::certificate_terms_test
