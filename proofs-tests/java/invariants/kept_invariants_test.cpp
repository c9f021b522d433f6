// SPDX-License-Identifier: Apache-2.0
// `check --keeps` on Java: each kind of fault under each option, the throws that it excuses, and what a counterexample shows.
#include <array>
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::kept_invariants_test {
namespace {

/// A list with a counter. Unfolding does not take `validInHalves`, which computes with a double.
std::string chain_with(const std::string& members) {
  return fmt::format(R"(public class Chain {{
  private static final class Link {{ Link next; }}
  private Link first;
  private int size;
  boolean valid() {{ int n = 0; for (Link at = first; at != null; at = at.next) n++; return n == size; }}
  boolean validInHalves() {{ double half = 0.5; return half > 0 && valid(); }}
  public Chain() {{}}
  public void add() {{ Link l = new Link(); l.next = first; first = l; size++; }}
  {}
}})",
                     members);
}

ToolRun check(const InputFolder& folder, const std::string& options) {
  return folder.run("heapsum check Chain.java --keeps -j 1 --timeout 0 --color never " + options);
}

struct Fault {
  const char *name, *entry, *faulty, *correct;
};
void PrintTo(const Fault& fault, std::ostream* out) { *out << fault.name; }

// clang-format off
constexpr auto kFaults = std::to_array<Fault>({
    {"Ring", "m", "public void m() { if (first != null) first.next = first; }", "public void m() { if (first != null) { first.next = null; size = 1; } }"},
    {"WrongSize", "m", "public void m() { if (first != null) first = first.next; }", "public void m() { if (first != null) { first = first.next; size--; } }"},
    {"Constructor", "'<init>(int)'", "public Chain(int n) { size = n; }", "public Chain(int n) { if (n > 0) add(); }"},
    {"InnerClass", "'Chain$Eraser.m'", "public class Eraser { public void m() { first = null; } }", "public class Eraser { public void m() { first = null; size = 0; } }"},
    {"ReturnedObject", "m", "public Chain m() { Chain c = new Chain(); c.size = size; return c; }", "public Chain m() { Chain c = new Chain(); c.add(); return c; }"}});
// clang-format on

class KeptFault : public ::testing::TestWithParam<Fault> {};

TEST_P(KeptFault, FailsUnderEachOptionAndItsTwinPasses) {
  HS_NEEDS_JDK();
  const Fault& fault = GetParam();
  InputFolder faulty, correct;
  faulty.write("Chain.java", chain_with(fault.faulty));
  correct.write("Chain.java", chain_with(fault.correct));
  const std::string entry = fmt::format("--entry {} --accept k,unwind ", fault.entry),
                    valid = entry + "--assume-method valid ";
  // A walk that counts never comes back to a state, so its own limit ends it on a ring.
  const auto fails = [&](const ToolRun& run) {
    return run.exit_code == 10 || (fault.name == std::string("Ring") && run.exit_code == 5);
  };
  for (const std::string& options :
       {valid + "--k 2 --invariant run", valid + "--k 2 --invariant guard",
        valid + "--k 2 --invariant search", valid + "--k 2 --invariant auto",
        valid + "--k 2 --invariant unfold", valid + "--k 2 --induction off",
        valid + "--max-work 500000",
        entry + "--assume-method validInHalves --k 2 --invariant unfold",
        valid + "--k 2 --property null", valid + "--k 2 --fail-on bug"}) {
    const ToolRun broken = check(faulty, options), kept = check(correct, options);
    EXPECT_TRUE(fails(broken)) << options << "\n" << broken.out << broken.err;
    EXPECT_EQ(kept.exit_code, 0) << options << "\n" << kept.out << kept.err;
  }
  const std::string bounded = valid + "--k 2 ";
  faulty.write("none.json", correct
                                .run("heapsum check Chain.java --keeps -q " + bounded +
                                     "--write-baseline b.json >/dev/null; cat b.json")
                                .out);
  EXPECT_TRUE(fails(check(faulty, bounded + "--baseline none.json")));
  if (check(faulty, bounded).exit_code != 10) return;
  check(faulty, bounded + "--write-baseline own.json");
  EXPECT_TRUE(ends(check(faulty, bounded + "--baseline own.json"), 0,
                   "not counted: defects in the baseline"));
}

INSTANTIATE_TEST_SUITE_P(Table, KeptFault, ::testing::ValuesIn(kFaults),
                         [](const auto& one) { return one.param.name; });

class KeptInJava : public ::testing::Test {
 protected:
  void SetUp() override { HS_NEEDS_JDK(); }

  ToolRun of(const std::string& members, const std::string& options = "--entry m") {
    folder_.write("Chain.java", chain_with(members));
    return check(folder_, "--assume-method valid " + options);
  }

  InputFolder folder_;
};

TEST_F(KeptInJava, ACounterexampleShowsTheTestTheWritesTheStructureAndTheCalls) {
  const ToolRun run = of(kFaults[1].faulty);
  EXPECT_TRUE(ends(run, 10, "n == this.size is false on this"));
  EXPECT_TRUE(says(run, "writes  Chain.java:9: this.first = this.first.next")) << run.out;
  EXPECT_TRUE(says(
      run,
      "before  this  size = 1\n            first: n1\n  after   this  size = 1  <- fails here"))
      << run.out;
  EXPECT_TRUE(says(run, "chain.add(); chain.m()")) << run.out;
}

TEST_F(KeptInJava, AThrowIsExcusedOnlyIfItRefusesTheCall) {
  const auto throwing = [&](const std::string& test) {
    return of(fmt::format(
        "public void m(int n) {{ if ({}) throw new IllegalStateException(); add(); }}", test));
  };
  EXPECT_TRUE(ends(throwing("n < 0"), 0, "its test reads an argument"));
  EXPECT_TRUE(ends(throwing("first == null"), 0, "it occurs only on an empty structure"));
  EXPECT_TRUE(ends(throwing("size == 2"), 10, "uncaught exception IllegalStateException"));
  EXPECT_TRUE(ends(of("public void m(int n) { if (n < 0) throw new AssertionError(); }"), 10,
                   "AssertionError"));
}

TEST_F(KeptInJava, ARefusalDoesNotExcuseAnotherCallerOfItsThrow) {
  const auto refusing = [&](const std::string& test) {
    return of(fmt::format("static void refuse() {{ throw new IllegalStateException(); }} "
                          "public void m(int n) {{ if (n < 0) refuse();\n if ({}) refuse(); }}",
                          test),
              "--entry m --k 3 --induction 2");
  };
  EXPECT_TRUE(ends(refusing("size == 2"), 10, "error: uncaught exception"));
  EXPECT_TRUE(ends(refusing("size == 40"), 5, "warning: uncaught exception"));
}

TEST_F(KeptInJava, NoProofRestsOnABoxThatHidesAnOverflow) {
  const auto boxing = [&](const std::string& sum) {
    return of(fmt::format("Integer memo; public void m(int n) {{ for (Link at = first; at != "
                          "null;) at = at.next; "
                          "if (size > 9) {{ memo = {}; if (memo < n) size = 0; }} }}",
                          sum),
              "--entry m --k 2 --invariant unfold --second-opinion off");
  };
  EXPECT_TRUE(ends(boxing("n"), 0, "proved for lists of every size"));
  EXPECT_TRUE(ends(boxing("n + 1"), 5, "not proved for every size"));
}

TEST_F(KeptInJava, NoProofSkipsTheCodeThatAnExceptionsConstructorCallsBack) {
  const ToolRun run = of(
      R"(static final class Cause extends RuntimeException { Chain of; Cause(Chain of) { this.of = of; }
    @Override public String toString() { if (of.size > 9) of.size = 0; return ""; } }
  public void m(int n) { if (n < 0) throw new IllegalStateException(new Cause(this)); })",
      "--entry m --k 2 --invariant unfold --second-opinion off");
  EXPECT_TRUE(ends(run, 5, "not proved for every size"));
}

TEST_F(KeptInJava, TheInvariantMustHoldAfterAnExcusedThrow) {
  EXPECT_TRUE(ends(of("public void m(int n) { size++; if (n < 0) throw new "
                      "IllegalArgumentException(); size--; }"),
                   10, "which throws IllegalArgumentException"));
}

TEST_F(KeptInJava, ABaselineExcusesOnlyTheMethodThatItRecorded) {
  of("public void m() { size++; }", "--k 2 --write-baseline b.json");
  const ToolRun run =
      of("public void m() { size++; } public void later() { size--; }", "--k 2 --baseline b.json");
  EXPECT_TRUE(ends(run, 10, "invariant failure: valid after Chain.later"));
  EXPECT_FALSE(says(run, "Chain.valid ")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::kept_invariants_test
