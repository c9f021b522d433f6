// SPDX-License-Identifier: Apache-2.0
// A summary has fewer paths than lazy initialization, and so fewer tests. They must still catch the same dropped writes.
#include <algorithm>
#include <map>
#include <set>
#include <string>

#include <fmt/format.h>

#include <heapsum/apps/testgen/test.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/parse.hpp>

#include "../reading/folder.hpp"

namespace heapsum::testing::dropped_writes_test {
namespace {

using Writes = std::set<std::string>;

constexpr std::uint64_t kMostSteps = 20'000;

/// Returns nothing for a test that does not end.
std::optional<semantics::OutcomeKind> outcome_of(const syntax::Program& test) {
  const auto ran = testgen::run(test, semantics::default_input_heap(test), {}, kMostSteps);
  return ran ? std::optional(ran->kind) : std::nullopt;
}

/// Returns the writes of the example, by names that both files of tests share.
std::map<syntax::ExprId, std::string> writes_in(const syntax::Program& tests,
                                                const std::string& text) {
  const std::size_t end = std::min(text.find("(class Tests"), text.find("(class Defects"));
  std::map<syntax::ExprId, std::string> all;
  for (std::size_t n = 0; n < tests.exprs.size(); ++n)
    if (const auto* write = std::get_if<syntax::WriteField>(&tests.exprs[n].node);
        write != nullptr && tests.exprs[n].where.begin < end)
      all.emplace(n,
                  fmt::format("write {} to {}.{}", all.size() + 1, write->variable, write->field));
  return all;
}

/// The entry ends differently if it only evaluates the value of the write.
bool notices_drop(syntax::Program& test, syntax::ExprId write) {
  const auto outcome = outcome_of(test);
  syntax::Node& node = test.exprs[write.index()].node;
  const syntax::Node kept =
      std::exchange(node, syntax::Begin{{std::get<syntax::WriteField>(node).value}});
  const bool differs = outcome_of(test) != outcome;
  node = kept;
  return differs;
}

/// Returns the dropped writes that the tests of a policy catch, apart from the known ones.
Writes caught_in(const std::string& example, const std::string& mode, const Writes& known) {
  const InputFolder folder;
  const ToolRun made =
      folder.run(fmt::format("heapsum testgen '{}' --cover paths --mode {} --k 2 -j 1 --max-work "
                             "200000 -q && cat heapsum-tests/*",
                             (root() / example).string(), mode));
  auto loaded = syntax::load(Source("", made.out));
  EXPECT_TRUE(loaded) << example << made.err;
  if (!loaded) return {};
  syntax::Program program = std::move(loaded).value();
  auto open = writes_in(program, made.out);
  std::erase_if(open, [&](const auto& write) { return known.contains(write.second); });
  Writes all;
  for (std::size_t n = 0; n < program.classes.size(); ++n) {
    const syntax::Class& c = program.classes[n];
    if (c.name != "Tests" && c.name != "Defects") continue;
    program.entry_owner = syntax::ClassId(n);
    for (const syntax::MethodId test : c.methods) {
      program.entry = test;
      if (program[test].name == "all" || open.empty()) continue;
      for (const syntax::ExprId at :
           explore::evaluated(program, semantics::default_input_heap(program), kMostSteps))
        if (open.contains(at) && notices_drop(program, at)) all.insert(open.extract(at).mapped());
    }
  }
  return all;
}

TEST(DroppedWrites, TheTestsOfSummariesCatchThoseThatTheTestsOfLazyPathsCatch) {
  const Writes exceptions{};
  Writes missed;
  std::size_t caught = 0;
  for (const std::string& example : example_programs()) {
    if (shell(R"(grep -qE '\$ \S+ :=' )" + example).exit_code != 0) continue;
    const Writes by_summary = caught_in(example, "summary", {});
    caught += by_summary.size();
    for (const std::string& write : caught_in(example, "lazy", by_summary))
      missed.insert(fmt::format("{}: {}", example, write));
  }
  EXPECT_EQ(missed, exceptions);
  EXPECT_GT(caught, 100U);
  RecordProperty("caught", static_cast<int>(caught));
}

}  // namespace
}  // namespace heapsum::testing::dropped_writes_test
