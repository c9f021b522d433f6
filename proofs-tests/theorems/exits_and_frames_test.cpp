// SPDX-License-Identifier: Apache-2.0
// The prover's rules for recursive calls that throw, and for frames in loops and recursions. The concrete machine judges
// random recursions, and each written program has faulty twins.
#include <algorithm>
#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/prover/prove.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"

namespace heapsum::testing::exits_and_frames_test {
namespace {

using enum semantics::OutcomeKind;
using Open = std::set<semantics::OutcomeKind>;

prover::Proof proof_of(const syntax::Program& program) {
  return prover::prove_properties(program, {.rounds = 2},
                                  {.steps = 150'000, .solver_work = 500'000});
}

Open open_in(const std::string& text) {
  const prover::Proof proof = proof_of(loaded(text));
  EXPECT_EQ(proof.why_not, std::nullopt) << text;
  Open all;
  for (const prover::Obligation& o : proof.open) all.insert(o.kind);
  return all;
}

/// Returns whether the path fails.
bool expect_open(const prover::Proof& proof, const semantics::Config& ended,
                 const std::string& text) {
  const semantics::Outcome& end = ended.outcome();
  if (!semantics::is_error(end.kind)) return false;
  const auto is_it = [&](const prover::Obligation& o) {
    return o.kind == end.kind && o.where == end.where;
  };
  EXPECT_TRUE(std::ranges::any_of(proof.open, is_it)) << text;
  return true;
}

/// `f` calls itself 40 times, inside a try. The parts are expressions, except for `clause`.
struct Descent {
  std::string bottom = "(throw (new A))", clause = "(catch A e (throw e))", after = "0", last = "0";

  [[nodiscard]] std::string text() const {
    return fmt::format(R"(
      (((class A extends Exception ([T of]) ()) (class B extends Exception () ())
        (class T ([int v] [T next])
          ((static int f [int n] [T o]
             (if (n <= 0) (begin {} 0) else (begin (try (T @ f (n - 1) o) {}) {} 0)))
           (static int run (var T o := (new T) in
             (begin (o $ next := o) (try (T @ f 40 o) (catch A e 0)) {} 0))))))
       (T run)))",
                       bottom, clause, after, last);
  }
};

TEST(Exits, AnExceptionThatSomeHandlerAlwaysCatchesIsNotOpen) {
  EXPECT_EQ(open_in(Descent{}.text()), Open{});
  EXPECT_EQ(open_in(Descent{.clause = "(finally (o $ v := n))"}.text()), Open{});
  EXPECT_EQ(open_in(Descent{.bottom = "(throw (new B))"}.text()), Open{exception});
  EXPECT_EQ(
      open_in(Descent{.clause = "(catch A e (if (n = 9) (throw (new B)) else (throw e)))"}.text()),
      Open{exception});
}

TEST(Exits, AHandlerSeesWhatTheCallHasWrittenBeforeItThrew) {
  const auto open_after = [](const std::string& write) {
    return open_in(Descent{"(begin " + write + " (throw (new A)))",
                           "(catch A e (if (n = 9) ((o $ next) $ v) else (throw e)))"}
                       .text());
  };
  EXPECT_EQ(open_after("(o $ next := (new T))"), Open{});
  EXPECT_EQ(open_after("(o $ next := null)"), Open{null_dereference});
}

TEST(Exits, AHandlerRunsOnlyIfItsExitCanBeTaken) {
  const auto open_after = [](const std::string& divisor) {
    return open_in(Descent{"(begin (1 / " + divisor + ") (throw (new A)))",
                           "(catch ArithmeticException e (begin (assert (n != 1)) 0))"}
                       .text());
  };
  EXPECT_EQ(open_after("(n + 1)"), Open{});
  EXPECT_EQ(open_after("n"), Open{assertion_failure});
}

TEST(Exits, EachFailureOfARandomRecursionStaysOpen) {
  std::mt19937 random(5);
  const auto any = [&](const std::vector<std::string>& all) { return all[random() % all.size()]; };
  const auto step = [&] {
    return any({"0", "(o $ v := ((o $ v) + 1))", "(o $ v := -1)", "(o $ next := null)",
                "(o $ next := (new T))", "((o $ next) $ v)", "(assert ((o $ v) >= 0))",
                "(assert ((o $ v) < 5))", "(assert ((o $ next) = o))", "(1 / (o $ v))"});
  };
  const auto end = [&] {
    return any({"0", "(throw (new A))", "(throw (new B))",
                "(var A a := (new A) in (begin (a $ of := o) (throw a)))"});
  };
  const auto steps = [&] {
    const std::string first = step();
    return fmt::format("(begin {} {} 0)", first, end());
  };
  const auto deep = [&] {
    const std::string when = any({"(n = 1)", "(n = 9)", "(n < 20)"});
    return fmt::format("(if {} {} else 0)", when, steps());
  };
  Tally tally;
  for (std::size_t i = 0; i < sampled(500U); ++i) {
    const std::string text =
        Descent{steps(),
                any({"(finally " + deep() + ")", "(catch B e " + deep() + ")",
                     "(catch Exception e (begin " + deep() + " (throw e)))",
                     "(catch A e (if (n = 9) ((e $ of) $ v) else (throw e)))"}),
                deep(), step()}
            .text();
    const syntax::Program program = loaded(text);
    const prover::Proof proof = proof_of(program);
    ASSERT_EQ(proof.why_not, std::nullopt) << text;
    tally["proved"] += proof.open.empty() ? 1U : 0U;
    explore::run_concretely(program, semantics::default_input_heap(program), 100'000,
                            [&](const semantics::Config& c) {
                              tally["failing"] += expect_open(proof, c, text) ? 1U : 0U;
                            });
  }
  EXPECT_GT(tally["failing"], sampled(100U));
  EXPECT_GT(tally["proved"], sampled(25U));
}

/// The loop counts `i`, and may change `j`. Its frame is checked with the variables as they are at the end.
std::string looping(const std::string& body, const std::string& exempt = "(a at zero) (a at one)") {
  return fmt::format(R"(
    (((class T ([int v] [T next])
        ((int down [(array int) a] [int n] [int mask] (if (n <= 0) 0 else (begin (a at (n & mask) := n) (this @ down a (n - 1) mask))))
         (bool m [(array int) a] [(array int) b] [int n]
           (var int zero := 0 in (var int one := 1 in (var int i := 0 in (var int j := 0 in (var T p := this in (begin
             (assume ((a != null) and ((a $ length) >= 3)))
             (while (i < n) (begin {} (i := (i + 1))))
             (assert (unchanged {}))))))))))))
     (T m)))",
                     body, exempt);
}

TEST(FramesOfLoops, HoldIfEachWriteIsExempt) {
  const std::vector<std::pair<std::string, std::string>> twins{
      {"(a at (i & 1) := i)", "(a at (i & 2) := i)"},
      {"(a at (i % 2) := i)", "(a at (if (i = 900) 2 else (i % 2)) := i)"},
      {"(a at j := i) (j := (1 - j))", "(a at j := i) (j := (2 - j))"},
      {"(if (a = b) (b at (i & 1) := i) else 0)",
       "(if ((b != null) and ((b $ length) > 1)) (b at (i & 1) := i) else 0)"},
      {"(this @ down a i 1)", "(this @ down a i 2)"}};
  for (const auto& [right, wrong] : twins) {
    EXPECT_EQ(open_in(looping(right)), Open{}) << right;
    EXPECT_EQ(open_in(looping(wrong)), Open{assertion_failure}) << wrong;
  }
}

TEST(FramesOfLoops, TestTheObjectOfAWriteToo) {
  const auto walk = [](const std::string& when) {
    return looping(
        "(if (p = null) (break) else 0) (if " + when + " (p $ v := i) else 0) (p := (p $ next))",
        "(this $ v)");
  };
  EXPECT_EQ(open_in(walk("(p = this)")), Open{});
  EXPECT_EQ(open_in(walk("(i = 900)")), Open{assertion_failure});
}

TEST(FramesOfLoops, ALocationOfTheLastIterationDoesNotExemptTheEarlierWrites) {
  EXPECT_EQ(open_in(looping("(if (i < 3) (a at i := 7) else 0)", "(a at i)")),
            Open{assertion_failure});
}

TEST(FramesOfLoops, TheBaseCaseHasTheWritesThatTheStepAssumes) {
  EXPECT_EQ(open_in(looping("(a at (if (i = 0) 2 else (i & 1)) := 7)")), Open{assertion_failure});
}

}  // namespace
}  // namespace heapsum::testing::exits_and_frames_test
