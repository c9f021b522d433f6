// SPDX-License-Identifier: Apache-2.0
// The certifier rejects a summary that was changed in one place, and its input shows the change.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/certify/certifier.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/programs/text.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::testing::certifier_test {
namespace {

using certify::Flaw;
using semantics::InputHeap;

struct Path {
  semantics::Config ended;
  report::PathGraph graph;
  std::optional<InputHeap> witness;
};

programs::Target target_with(const std::string& body) {
  programs::Wanted wanted;
  wanted.program = "test.javalite";
  return programs::read_text(
             "(((class N ([N next] [int v]) ((int m [N a] [N b] [int i] [(array int) t] [float "
             "x] " +
                 body + ")))) (N m))",
             wanted)
      .value();
}

/// The paths of a method, and what the certifier is told about it.
struct Summary {
  explicit Summary(const std::string& body, const task::Limits& limits = {2, 5})
      : target(target_with(body)) {
    const task::Task task = task::task_of(target, {.limits = limits}).value();
    bounds = task.bounds;
    task::Desk desk(task);
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const semantics::Config& c) {
      paths.push_back({c, *desk.describe(c, report::Formulas::whole).graph, desk.input_of(c)});
    };
    desk.search({}, hooks, {});
    EXPECT_FALSE(flaw()) << body;
  }

  [[nodiscard]] std::optional<Flaw> flaw() const {
    certify::Certifier certifier(target.program, bounds, {});
    for (const Path& path : paths)
      if (auto found = certifier.add({path.ended, path.graph, [&] { return path.witness; }}))
        return found;
    auto found = certifier.finish();
    EXPECT_TRUE(certifier.counts().open.empty());
    return found;
  }

  programs::Target target;
  semantics::Bounds bounds;
  std::vector<Path> paths;
};

/// Checks the summary of one method against another.
Flaw flaw_between(const std::string& explored, const std::string& real) {
  Summary summary(explored);
  summary.target = target_with(real);
  return summary.flaw().value();
}

std::vector<bool> flow_of(const semantics::Config& c) {
  std::vector<bool> results;
  for (const semantics::Event& e : c.history.events()) results.push_back(e.result);
  return results;
}

const std::string kWalk = "(begin (while (a != null) (a := (a $ next))) 0)";
const std::string kBranches =
    "(begin (a $ v := (t at i)) (if (x < 1.5f) (7 / (b $ v)) else ((a $ next) $ v)))";

TEST(Certifier, FindsAnInputOfEachDroppedPath) {
  const Summary whole(kBranches);
  ASSERT_EQ(whole.paths.size(), 8U);
  for (std::size_t i = 0; i < whole.paths.size(); ++i) {
    Summary rest = whole;
    rest.paths.erase(rest.paths.begin() + static_cast<std::ptrdiff_t>(i));
    const Flaw flaw = rest.flaw().value();
    EXPECT_EQ(flaw.kind, Flaw::Kind::lost_input);
    std::vector<bool> flow;
    explore::run_concretely(
        whole.target.program, flaw.input.value(), 1000,
        [&](const semantics::Config& c) { flow = flow_of(c); },
        [](const semantics::Event&) { return true; });
    EXPECT_EQ(flow, flow_of(whole.paths[i].ended)) << i;
  }
}

TEST(Certifier, RejectsARepeatedPathAndAnEmptySummary) {
  Summary summary(kWalk);
  summary.paths.push_back(summary.paths[1]);
  EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::overlap);
  summary.paths.clear();
  EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::lost_input);
}

TEST(Certifier, NeedsNeitherTheOrderNorTheWitnessesOfTheEngine) {
  Summary summary(kBranches);
  std::swap(summary.paths[0], summary.paths[5]);
  for (Path& path : summary.paths) path.witness = summary.paths[0].witness;
  summary.paths[0].witness.reset();
  EXPECT_FALSE(summary.flaw());
}

TEST(Certifier, RejectsWritesThatAreWrongOnlyOnAnAlias) {
  const std::string start = "(begin (assume ((a != null) and (b != null))) ";
  const Flaw flaw =
      flaw_between(start + "(a $ v := 1) (b $ v := 2) 0)", start + "(b $ v := 2) (a $ v := 1) 0)");
  EXPECT_EQ(flaw.kind, Flaw::Kind::final_heap);
  EXPECT_EQ(flaw.input.value().arguments[0], flaw.input.value().arguments[1]);
}

TEST(Certifier, RejectsAWrongWriteToAnElementOrANewObject) {
  EXPECT_EQ(flaw_between("(begin (t at i := (i & 1)) 0)", "(begin (t at i := (i & 3)) 0)").kind,
            Flaw::Kind::final_heap);
  const std::string start = "(begin (a := (new N)) (this $ next := a) ";
  EXPECT_EQ(flaw_between(start + "(a $ v := 0) 0)", start + "(a $ v := i) 0)").kind,
            Flaw::Kind::final_heap);
}

TEST(Certifier, RejectsALostWrite) {
  Summary summary("(this $ v := i)");
  summary.paths[0].graph.log.clear();
  for (auto& object : summary.paths[0].graph.objects) object.writes.clear();
  EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::final_heap);
}

TEST(Certifier, RejectsAResultThatIgnoresOverflow) {
  EXPECT_EQ(flaw_between("i", "((i * 2) >> 1)").kind, Flaw::Kind::result);
}

TEST(Certifier, RejectsAConditionThatIsWrongForOneNumberOrTooWeak) {
  const Flaw flaw = flaw_between("(if (i < 77) 0 else 1)", "(if (i < 78) 0 else 1)");
  EXPECT_EQ(flaw.kind, Flaw::Kind::condition);
  EXPECT_EQ(std::get<std::int64_t>(flaw.input.value().arguments[2]), 77);
  Summary summary(kBranches);
  summary.paths[3].graph.tests = 0;
  EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::condition);
}

TEST(Certifier, TakesEachBoundFromTheOptions) {
  const auto kind_with = [](const std::string& body, const task::Limits& explored,
                            const task::Limits& given) {
    Summary summary(body, explored);
    summary.bounds = Summary(body, given).bounds;
    return summary.flaw().value().kind;
  };
  EXPECT_EQ(kind_with(kWalk, {2, 9}, {3, 9}), Flaw::Kind::lost_input);
  EXPECT_EQ(kind_with(kWalk, {2, 9}, {1, 9}), Flaw::Kind::unreported_bound);
  EXPECT_EQ(kind_with(kWalk, {9, 5, {{"N", 2}}}, {9, 5, {{"N", 3}}}), Flaw::Kind::lost_input);
  EXPECT_EQ(kind_with(kWalk, {9, 5, {{"N", 2}}}, {9, 5, {{"N", 1}}}), Flaw::Kind::no_input);
  EXPECT_EQ(kind_with(kWalk, {2, 4}, {2, 5}), Flaw::Kind::control);
  EXPECT_EQ(kind_with("((new (array int) i) $ length)", {2, 5, {}, 2}, {2, 5, {}, 3}),
            Flaw::Kind::lost_input);
  EXPECT_EQ(kind_with("(t at 2)", {2, 5, {}, 2}, {2, 5, {}, 3}), Flaw::Kind::lost_input);
  EXPECT_EQ(kind_with("(t at 2)", {2, 5, {}, 3}, {2, 5, {}, 2}), Flaw::Kind::no_input);
}

TEST(Certifier, RejectsTheClaimThatABoundLeftNothingOut) {
  for (const auto flag :
       {&semantics::Config::heaps_left_out, &semantics::Config::arrays_left_out}) {
    Summary summary(kWalk);
    for (Path& path : summary.paths) path.ended.*flag = guard::no();
    EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::unreported_bound);
  }
}

TEST(Certifier, LetsTheConcreteMachineJudgeWhereAPathFails) {
  Summary summary("(a $ v)");
  ++std::get<semantics::Outcome>(summary.paths[0].ended.control).where.value;
  EXPECT_EQ(summary.flaw().value().kind, Flaw::Kind::concrete_run);
}

/// With the first number, no input passes the test. With the second, only one does on which machine integers differ from
/// mathematical ones, or a quotient is rounded towards zero.
TEST(Certifier, FindsAnInputThatNeedsAWrapAround) {
  for (const auto& [test, explored, real] : {std::tuple("((i + {}) < i)", 0, 1),
                                             {"((i - {}) > i)", 0, 1},
                                             {"((i > 0) and (((i * {}) - 1) < 0))", 1, 3},
                                             {"((((i / {0}) * {0}) - i) > 0)", 1, 2},
                                             {"(((i % {}) + 1) < 0)", 1, 3}}) {
    const auto body = [&, test = test](int number) {
      return "(if " + fmt::format(fmt::runtime(test), number) + " 1 else 2)";
    };
    EXPECT_EQ(flaw_between(body(explored), body(real)).kind, Flaw::Kind::lost_input) << test;
  }
}

}  // namespace
}  // namespace heapsum::testing::certifier_test
