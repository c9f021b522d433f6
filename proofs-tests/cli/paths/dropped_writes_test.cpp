// SPDX-License-Identifier: Apache-2.0
// A summary has fewer paths than lazy initialization, and so fewer tests. They must still catch the same dropped writes.
#include <algorithm>
#include <set>
#include <string>

#include <fmt/format.h>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/syntax/parse.hpp>

#include "../reading/folder.hpp"

namespace heapsum::testing::dropped_writes_test {
namespace {

using Writes = std::set<std::string>;

/// Returns nothing for a test that does not end.
std::optional<semantics::OutcomeKind> outcome_of(const syntax::Program& test) {
  constexpr std::uint64_t kMostSteps = 20'000;
  const auto ran = testgen::run(test, semantics::default_input_heap(test), {}, kMostSteps);
  return ran ? std::optional(ran->kind) : std::nullopt;
}

/// Returns the writes of the example without which the entry ends differently, apart from the known ones.
Writes caught_by(syntax::Program& test, const std::string& text, const Writes& known) {
  const auto outcome = outcome_of(test);
  const std::size_t end = std::min(text.find("(class Tests"), text.find("(class Defects"));
  Writes all;
  int number = 0;
  for (syntax::Expr& e : test.exprs) {
    const auto* write = std::get_if<syntax::WriteField>(&e.node);
    if (write == nullptr || e.where.begin > end) continue;
    const std::string name =
        fmt::format("write {} {})", ++number,
                    text.substr(e.where.begin, text.find(" :=", e.where.begin) - e.where.begin));
    if (known.contains(name)) continue;
    const syntax::Node kept = std::exchange(e.node, syntax::Begin{{write->value}});
    if (outcome_of(test) != outcome) all.insert(name);
    e.node = kept;
  }
  return all;
}

Writes caught_in(const std::string& example, const std::string& mode) {
  const InputFolder folder;
  const ToolRun made =
      folder.run(fmt::format("heapsum testgen '{}' --cover paths --mode {} --k 2 -j 1 --max-work "
                             "1000000 -q && cat heapsum-tests/*",
                             (root() / example).string(), mode));
  auto loaded = syntax::load(Source("", made.out));
  EXPECT_TRUE(loaded) << example << made.err;
  if (!loaded) return {};
  syntax::Program program = std::move(loaded).value();
  Writes all;
  for (std::size_t n = 0; n < program.classes.size(); ++n) {
    const syntax::Class& c = program.classes[n];
    if (c.name != "Tests" && c.name != "Defects") continue;
    program.entry_owner = syntax::ClassId(n);
    for (const syntax::MethodId test : c.methods) {
      program.entry = test;
      if (program[test].name != "all") all.merge(caught_by(program, made.out, all));
    }
  }
  return all;
}

TEST(DroppedWrites, TheTestsOfSummariesCatchThoseThatTheTestsOfLazyPathsCatch) {
  const Writes exceptions{};
  Writes missed;
  std::size_t by_lazy = 0;
  for (const std::string& example : example_programs()) {
    if (shell(R"(grep -qE '\$ \S+ :=' )" + example).exit_code != 0) continue;
    const Writes by_summary = caught_in(example, "summary");
    for (const std::string& write : caught_in(example, "lazy")) {
      ++by_lazy;
      if (!by_summary.contains(write)) missed.insert(fmt::format("{}: {}", example, write));
    }
  }
  EXPECT_EQ(missed, exceptions) << "of " << by_lazy;
  EXPECT_GT(by_lazy, 100U);
}

}  // namespace
}  // namespace heapsum::testing::dropped_writes_test
