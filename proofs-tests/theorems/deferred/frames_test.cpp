// SPDX-License-Identifier: Apache-2.0
// The rules for `fresh` and `unchanged` on traces give the paths of listed sets.
#include <array>
#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/syntax/parse.hpp>

#include "exactness.hpp"

#include "path_lines.hpp"
#include "samples.hpp"

namespace heapsum::testing::frames_test {
namespace {

/// Writes through possible aliases, some of which are undone, under a random frame.
class FramedProgram {
 public:
  explicit FramedProgram(std::uint32_t seed) : random_(seed) {}

  std::string text() {
    std::string frame, body;
    for (auto n = random_() % 4; n > 0; --n) frame += " " + location();
    for (auto n = 1 + random_() % 3; n > 0; --n) body += " " + statement(2);
    const std::string promise =
        one_of(std::array{"", "(ensures (fresh result))", "(ensures (not (fresh (this $ next))))"});
    return fmt::format(
        "(((class N ([N next] [int key] [static int total] [static N last]) ((N m [N a] [N b] [int "
        "i]"
        " [(array int) keys] [(array N) all] {} (modifies{}) (var N n := (new N) in (begin{} "
        "{}))))))"
        " (N m))",
        promise, frame, body, node());
  }

 private:
  std::string one_of(const auto& all) { return all[random_() % all.size()]; }
  std::string variable() { return one_of(std::array{"this", "a", "b", "n"}); }
  std::string index() { return one_of(std::array{"i", "0", "1"}); }
  std::string node() {
    return random_() % 3 == 0   ? "(" + variable() + " $ next)"
           : random_() % 9 == 0 ? "null"
                                : variable();
  }

  std::string location() {
    return one_of(std::array{"(this $ *)", "(this $ next)", "(a $ *)", "(a $ key)", "(b $ next)",
                             "((this $ next) $ *)", "(keys at i)", "(keys at *)", "(all at 0)",
                             "(N $ total)", "(N $ last)"});
  }

  std::string statement(int depth) {
    const bool is_node = random_() % 2 == 0;
    const auto kind = random_() % 8;
    const std::string cell = kind == 0   ? (is_node ? "N $ last" : "N $ total")
                             : kind <= 2 ? (is_node ? "all at " : "keys at ") + index()
                                         : variable() + (is_node ? " $ next" : " $ key");
    const std::string value = is_node ? node() : one_of(std::array{"i", "0", "(a $ key)"});
    if (depth == 0 || random_() % 3 == 0) return fmt::format("({} := {})", cell, value);
    if (random_() % 4 == 0)
      return fmt::format("(begin (a := {}) {})", node(), statement(depth - 1));
    return fmt::format("(var {0} kept{1} := ({2}) in (begin ({2} := {3}) {4} ({2} := kept{1})))",
                       is_node ? "N" : "int", depth, cell, value,
                       random_() % 2 == 0 ? statement(depth - 1) : "");
  }

  std::mt19937 random_;
};

TEST(BothSets, HaveTheSamePathsOnProgramsWithFrames) {
  constexpr Effort kEffort{.most_paths = 300, .most_steps = 50'000, .most_work = 1'000'000};
  Tally tally;
  for (std::uint32_t seed = 0;
       tally["programs"] - tally[kSkipped] < sampled(2000U) && !HasFailure();
       ++seed, ++tally["programs"]) {
    const std::string text = FramedProgram(seed).text();
    const syntax::Program program =
        syntax::load(Source("framed", text), {}, {}, syntax::Unfit::wrong, syntax::ByContract{})
            .value();
    const semantics::Bounds bounds{.k = 1 + seed % 3, .unwind = 2, .scope = {}, .array_length = 2};
    const Explored deferred = explored(program, kDeferred, bounds, kEffort),
                   listed = explored(program, kListed, bounds, kEffort);
    if (deferred.result.stop != explore::Stop::finished ||
        listed.result.stop != explore::Stop::finished) {
      ++tally[kSkipped];
      continue;
    }
    EXPECT_EQ(paths_of(deferred), paths_of(listed)) << "--k " << bounds.k << '\n' << text;
    tally["frames on traces"] +=
        deferred.fired[static_cast<std::size_t>(semantics::RuleId::deferred_unchanged)];
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 10, tally["programs"]);
  // A third of the programs promise a fresh result, and most of those fail before their frame.
  EXPECT_GT(tally["frames on traces"], tally["programs"] / 2);
}

}  // namespace
}  // namespace heapsum::testing::frames_test
