// SPDX-License-Identifier: Apache-2.0
// What induction shows not to fail fails on no path: of random programs with loops, arrays, calls and exceptions, each failure
// that an exploration within bounds comes to is one that the proof leaves open. The same of random recursions, which the concrete machine
// runs to their end; where a measure is found, they are not deep.
#include <algorithm>
#include <array>
#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/prover/prove.hpp>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "samples.hpp"

namespace heapsum::testing::induction_test {
namespace {

using semantics::Bound;
using semantics::Outcome;
using semantics::PolicyName;

prover::Proof proof_of(const syntax::Program& program, const prover::Rules& rules) {
  return prover::prove_properties(program, rules, {.steps = 50'000, .solver_work = 500'000});
}

bool is_open(const prover::Proof& proof, const Outcome& end) {
  return std::ranges::any_of(proof.open, [&](const prover::Obligation& o) {
    return o.kind == end.kind && o.where == end.where;
  });
}

std::optional<std::string> violation(const syntax::Program& program,
                                     const semantics::Bounds& bounds, Tally& tally) {
  const Explored found = explored(program, PolicyName::summary, bounds, kSmallEffort);
  const prover::Proof proof = proof_of(program, {.rounds = 2});
  if (proof.why_not) {
    ++tally["given up"];
    return std::nullopt;
  }
  bool is_cut = false, fails = false;
  for (const semantics::Config& c : found.ended) {
    const Outcome& end = c.outcome();
    is_cut |= end.bound == Bound::iterations;
    if (!semantics::is_error(end.kind) || c.is_unsure()) continue;
    fails = true;
    if (!is_open(proof, end))
      return fmt::format("{} at expression {} is shown not to happen, but does",
                         semantics::word(end.kind), end.where.index());
  }
  if (fails) ++tally["failing"];
  if (is_cut && !proof.by.loops.empty()) ++tally["beyond bounds"];
  if (is_cut && proof.open.empty()) ++tally["shown whole"];
  return std::nullopt;
}

TEST(RandomInduction, WhatIsShownNotToFailDoesNot) {
  const Tally tally = expect_of_random_programs({.count = sampled(3000), .most_k = 3}, violation);
  for (const char* kind : {"failing", "beyond bounds", "shown whole"})
    EXPECT_GT(tally.at(kind), sampled(20U)) << kind;
  EXPECT_LT(tally.at("given up"), sampled(1500U));
}

TEST(RandomInduction, IsSoundWithAttributes) {
  const Tally tally = expect_of_random_programs(
      {.count = 600, .vocabulary = iteration_vocabulary(), .most_k = 3}, violation);
  EXPECT_GT(tally.at("failing"), 20U);
}

/// A loop that calls `set` on the receiver, and then asserts that the field of `this` is as before.
prover::Proof proof_of_loop(const std::string& role, const std::string& receiver) {
  return proof_of(loaded(fmt::format(R"(
    (((class C ([int v])
        ((C set {} (begin (this $ v := 1) this))
         (bool m [int n] (var int before := (this $ v) in (begin
            (while (n > 0) (begin (if (n = 7) ({} @ set) else null) (n := (n - 1))))
            (assert ((this $ v) = before))))))))
     (C m)))",
                                     role, receiver)),
                  {.rounds = 1});
}

TEST(Induction, ACallLeavesOlderObjectsAloneOnlyWhereItsReceiverIsNew) {
  for (const char* fresh : {"(new C)", "(var C x := (new C) in (begin x))"})
    EXPECT_TRUE(proof_of_loop(":constructor", fresh).is_complete()) << fresh;
  EXPECT_TRUE(proof_of_loop("", "(new C)").is_complete());
  for (const char* old : {"this", "(var C x := (new C) in (begin (x := this) x))"})
    EXPECT_FALSE(proof_of_loop(":constructor", old).open.empty()) << old;
}

TEST(Induction, ALoopMayLeaveANewObjectInAFieldOfTheInput) {
  const auto open = [](const std::string& field) {
    const std::string text = fmt::format(R"(
      (((class N () ())
        (class C ([N held] [N other])
          ((bool m [int n] (var N mine := (new N) in (begin
              (while (n > 0) (begin (if (n = 7) (this $ {} := mine) else null) (n := (n - 1))))
              (assert ((this $ held) != mine))))))))
       (C m)))",
                                         field);
    return proof_of(loaded(text), {.rounds = 1}).open.size();
  };
  EXPECT_EQ(open("held"), 1U);
  EXPECT_EQ(open("other"), 0U);
}

/// From the third round on x is true, whatever it was. So only the base case can see the second round fail.
TEST(Induction, TheBaseCaseHasAsManyRoundsAsTheStepAssumes) {
  const auto open = [](bool second) {
    const std::string text = fmt::format(R"(
      (((class C ()
          ((bool m [int n] (var bool x := true in (var bool y := {} in (begin
              (while (n > 0) (begin (assert x) (x := y) (y := true) (n := (n - 1))))
              true)))))))
       (C m)))",
                                         second);
    return proof_of(loaded(text), {.rounds = 2}).open.size();
  };
  EXPECT_EQ(open(false), 1U);
  EXPECT_EQ(open(true), 0U);
}

/// x and y swap their values, so the assertion is inductive only after two iterations.
TEST(Induction, AStepAssumesAsManyIterationsAsItIsGivenAndChecksTheNext) {
  const auto is_proved = [](std::uint32_t rounds, const std::string& next) {
    const std::string text = fmt::format(R"(
      (((class C ()
          ((bool m [int n] (var int x := -5 in (var int y := -9 in (var int i := 0 in (begin
              (while (i < n) (var int t := x in (begin (assert (x != -7)) (x := y) (y := {}) (i := (i + 1)))))
              true))))))))
       (C m)))",
                                         next);
    return proof_of(loaded(text), {.rounds = rounds}).is_complete();
  };
  EXPECT_FALSE(is_proved(1, "t"));
  EXPECT_TRUE(is_proved(2, "t"));
  EXPECT_FALSE(is_proved(2, "(if (i = 70) -7 else t)"));
}

/// Of two arrays, which may be one, and an index.
std::string random_accesses(std::mt19937& random) {
  const auto any = [&](const std::vector<std::string>& all) { return all[random() % all.size()]; };
  const auto index = [&] { return any({"0", "0", "1", "2", "i", "((a $ length) - 1)"}); };
  const auto number = [&] {
    const std::string array = any({"a", "b"}), element = "(" + array + " at " + index() + ")";
    return any({element, element, "(" + array + " $ length)", "i", "0", "3"});
  };
  const auto test = [&] {
    std::string text = "(" + number();
    text += any({" = ", " < ", " != "});
    return text + number() + ")";
  };
  std::string text =
      "(((class T () ((static bool f [(array int) a] [(array int) b] [int i] (begin ";
  for (int n = 0; n < 3; ++n) {
    std::string write = "(a at " + index();
    write += " := " + number() + ")";
    const std::string claim = test();
    text += any({"(assume " + claim + ")", "(assert " + claim + ")", "(assert " + claim + ")",
                 write, "(b := (new (array int) i))"});
  }
  return text + " true))))) (T f))";
}

// With room for one element, against arrays of up to four.
TEST(RandomLengths, WhereNoPathIsCutForThemNoFailureIsMissed) {
  std::mt19937 random(24);
  Tally tally;
  for (int i = 0; i < 400; ++i) {
    const std::string text = random_accesses(random);
    const syntax::Program program = loaded(text);
    const Explored any = explored(program, PolicyName::summary,
                                  {.scope = {}, .array_length = 1, .is_length_free = true});
    if (std::ranges::any_of(any.ended, is_cut_by_length)) {
      ++tally["cut"];
      continue;
    }
    tally["beyond"] +=
        any.fired[static_cast<std::size_t>(semantics::RuleId::ceks_element_beyond)] > 0 ? 1U : 0U;
    const Explored longer =
        explored(program, PolicyName::summary, {.scope = {}, .array_length = 4});
    for (const semantics::Config& c : longer.ended) {
      const Outcome& end = c.outcome();
      const auto is_alike = [&](const semantics::Config& other) {
        return other.outcome().kind == end.kind && other.outcome().where == end.where;
      };
      ASSERT_TRUE(!semantics::is_error(end.kind) || std::ranges::any_of(any.ended, is_alike))
          << text;
    }
  }
  for (const char* kind : {"cut", "beyond"}) EXPECT_GT(tally[kind], 20U) << kind;
}

/// Without input.
std::string random_recursion(std::mt19937& random) {
  const auto any = [&](const std::vector<std::string>& all) { return all[random() % all.size()]; };
  const auto call = [&] {
    std::string text = "(T @ " + any({"f ", "f ", "g "});
    text += any({"(a - 1) ", "(a - 1) ", "(a - 2) ", "(a + 1) ", "(a >> 1) ", "a ", "b "});
    text += any({"b ", "b ", "(b + 1) ", "(b - 1) ", "a "});
    return text + any({"o)", "o)", "o)", "(new T))", "(if (a = 3) null else o))"});
  };
  const auto claim = [&] {
    return any({"true", "true", "true", "(assert (a >= 0))", "(assert (b <= a))",
                "(assert (b >= 0))", "(assert (r >= 0))", "(assert (r <= a))",
                "(assert ((o $ n) < 6))", "(o $ n := ((o $ n) + 1))",
                "(assert ((o $ n := ((o $ n) + 1)) < 7))", "(10 / (a - 2))",
                "(if (a = 1) (throw (new RuntimeException)) else true)"});
  };
  const auto tried = [&](const std::string& e) {
    return any({e, e, e, "(try " + e + " (catch RuntimeException x -1))"});
  };
  std::string text =
      "(((class T ([int n]) ((static int g [int a] [int b] [T o] (T @ f a b o))\n"
      "(static int f [int a] [int b] [T o] (var int r := 0 in (if ";
  text += any({"(a <= 0) ", "(a <= 0) ", "(a = 0) ", "(a <= b) ", "(a > 40) "});
  text += any({"0", "1", "a", "b"}) + " else (begin ";
  text += claim();
  text += " (r := " + tried(call()) + ") ";
  text += claim() + " ";
  text += any({"r", "(r + 1)", "(r - 1)", "a"}) + "))))\n(static int run (var int a := ";
  text += any({"9", "12", "31", "600", "1500", "-7"}) + " in (var int b := ";
  text += any({"0", "0", "5", "-20"}) + " in (var T o := (new T) in (var int r := ";
  text += tried(call()) + " in (begin ";
  return text + claim() + " r))))))))) (T run))";
}

TEST(RandomInduction, WhatIsShownOfARecursionIsTrueOfItsRun) {
  constexpr std::uint32_t kRoom = 2100;  // two calls for each of a thousand values
  constexpr std::uint64_t kSteps = 1'000'000;
  std::mt19937 random(24);
  Tally tally;
  for (int i = 0; i < 500; ++i) {
    const std::string text = random_recursion(random);
    syntax::Program program = loaded(text);
    program.stack = 2 * kRoom;
    const bool has_stack = i % 2 == 0;
    const prover::Proof proof = proof_of(program, {.rounds = 1, .has_stack = has_stack});
    if (proof.why_not || proof.by.recursions.empty()) continue;
    const bool has_measure = std::ranges::none_of(
        proof.by.recursions, [](const auto& r) { return r.second.measure.empty(); });
    tally["with a measure"] += has_measure ? 1U : 0U;
    tally["shown whole"] += proof.open.empty() ? 1U : 0U;
    const semantics::InputHeap input = semantics::default_input_heap(program);
    if (explore::beyond_stack(program, input, kRoom, kSteps)) {
      ++tally["deep"];
      ASSERT_FALSE(has_measure) << text;
      continue;
    }
    explore::run_concretely(program, input, kSteps, [&](const semantics::Config& c) {
      const Outcome& end = c.outcome();
      if (!semantics::is_error(end.kind)) return;
      ++tally["failing"];
      EXPECT_TRUE(is_open(proof, end)) << text;
    });
  }
  for (const char* kind : {"failing", "deep", "with a measure", "shown whole"})
    EXPECT_GT(tally[kind], 20U) << kind;
}

/// An int or a long, from the parameters a and b.
std::string random_number(std::mt19937& random, int depth) {
  const auto one_of = [&](const auto& all) { return all[random() % all.size()]; };
  constexpr std::array kConstants{
      "1", "3", "-7", "16", "31", "65599", "2147483647", "-2147483648", "9223372036854775807L"};
  constexpr std::array kOperators{"+", "-", "*", "/", "%", "&", "|", "^", "<<", ">>", ">>>"};
  const std::string constant = one_of(kConstants);
  if (depth == 0) return fmt::format("({} + {})", one_of(std::array{"a", "b"}), constant);
  const std::string left = random_number(random, depth - 1);
  const std::string right = random() % 3 == 0 ? constant : random_number(random, depth - 1);
  if (random() % 8 == 0) return fmt::format("(int ((float {}) - 0.5))", left);
  if (random() % 6 == 0)
    return fmt::format("({} {})", one_of(std::array{"int", "byte", "char", "~", "-"}), left);
  return fmt::format("({} {} {})", left, one_of(kOperators), right);
}

/// The parameters are 0 on the only path that computes, so the concrete machine knows which of two opposite assertions fails.
TEST(RandomInduction, ProductsBitsAndFloatsAreThoseOfTheMachine) {
  std::mt19937 random(5);
  Tally tally;
  for (int i = 0; i < 150; ++i) {
    const std::string number = random_number(random, 2 + i % 2);
    for (const char* relation : {"<", ">="}) {
      const syntax::Program program =
          loaded(fmt::format("(((class C () ((bool m [int a] [long b] (if ((a = 0) and (b = 0)) "
                             "(assert ((({} % 1021) & 3) {} 2)) else true))))) (C m))",
                             number, relation));
      const prover::Proof proof = proof_of(program, {});
      if (proof.why_not) continue;
      explore::run_concretely(
          program, semantics::default_input_heap(program), 10'000, [&](const semantics::Config& c) {
            const bool fails = semantics::is_error(c.outcome().kind);
            EXPECT_TRUE(!fails || is_open(proof, c.outcome())) << number << relation;
            ++tally[fails ? "failing" : proof.is_complete() ? "proved" : "open"];
          });
    }
  }
  EXPECT_GT(tally["failing"], 100U);
  EXPECT_GT(tally["proved"], 2 * tally["open"]);  // long divisions exceed the effort
}

TEST(Induction, ALoopOnBitsIsProvedAndItsFaultyTwinIsNot) {
  const auto is_proved = [](const std::string& divisor) {
    return proof_of(loaded(fmt::format(R"(
      (((class C () ((int m [int x] (begin (while (x != 0) (begin (64 / {}) (x := (x & (x - 1))))) x))))) (C m)))",
                                       divisor)),
                    {})
        .is_complete();
  };
  EXPECT_TRUE(is_proved("(x & (- x))"));
  EXPECT_FALSE(is_proved("((x & (- x)) << 1)"));
}

}  // namespace
}  // namespace heapsum::testing::induction_test
