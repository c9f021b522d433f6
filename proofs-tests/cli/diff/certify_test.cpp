// SPDX-License-Identifier: Apache-2.0
// heapsum diff --certify and --certificate.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include "../reading/folder.hpp"

namespace heapsum::testing::certify_test {
namespace {

using nlohmann::json;

const std::string kContains = "examples/lists/contains.javalite";
const std::string kAcceptAll = " --accept k,unwind,arrays";

json checked(const std::string& words, int exit_code) {
  const ToolRun run = shell("heapsum diff --certify --format json --timeout 0 " + words);
  EXPECT_EQ(run.exit_code, exit_code) << words << "\n" << run.out << run.err;
  return json::parse(run.out);
}

json certificate_of(const std::string& words) {
  const json found = checked(words + kAcceptAll, 0);
  EXPECT_EQ(found.at("verdict"), "certified") << words;
  return found.at("certificate");
}

TEST(Certify, CertifiesThePapersProgramsWithTheirPathsAtK3) {
  for (const char* name : {"floyd-list", "bst-invariant", "treemap-invariant"}) {
    const std::string file = fmt::format("examples/papers/{}.javalite", name);
    const json paths = findings(file, {"--k", "3", "--paths", "none"}).at("stats").at("paths");
    EXPECT_EQ(certificate_of(file + " --k 3").at("witnesses"),
              paths.value("complete", 0) + paths.value("cut", 0) + paths.value("excluded", 0));
  }
}

TEST(Certify, CertifiesEachExample) {
  for (const std::string& example : example_programs()) certificate_of(example + " --k 2");
}

TEST(Certify, CertifiesUnderEachKindOfBound) {
  for (const char* options :
       {"--k 30", "--k none", "--k 0", "--scope Node=2", "--sets listed", "--no-symbolic-null",
        "--no-symbolic-alias", "--no-symbolic-null --no-symbolic-alias"})
    certificate_of(fmt::format("examples/lists/reverse.javalite {}", options));
}

TEST(Certify, CertifiesListedSetsWhereOneReferenceMayBeArraysOfTwoClasses) {
  const ScratchFile program(R"((((class N ([N f]) ((bool m [(array N) a] [(array N) b] [int i]
      (begin (b at i) (((a at 0) $ f) instanceof S)))))
      (class S extends N ([(array S) all]) ())) (N m)))");
  certificate_of(program.name() + " --sets listed");
}

TEST(Certify, AcceptsEitherBoundOnANewArrayAndAnUnchangedNaN) {
  for (const char* body :
       {"(begin (a $ v := 5) (b $ v := 2000000) ((new (array int) (a $ v)) $ length))",
        "(begin (a $ v := 5) (b $ v := 2000000) (assume (this = a)) ((new (array int) (this $ v)) "
        "$ length))"}) {
    const ScratchFile program(
        fmt::format("(((class N ([int v]) ((int m [N a] [N b] {})))) (N m))", body));
    for (const char* sets : {" --sets deferred", " --sets listed"})
      certificate_of(program.name() + sets);
  }
  const ScratchFile program(
      "(((class N ([float x]) ((float m (modifies) (this $ x := (this $ x)))))) (N m))");
  certificate_of(program.name() + " --sets listed");
}

TEST(Certify, CertifiesJava) {
  certificate_of("examples/java/SortedList.java --entry insert");
  const InputFolder folder;
  folder.write("A.java", R"(class A { int f(String s, Object o) {
    try { return s.startsWith("a") ? (Integer) o : (s + "b").length(); }
    catch (ClassCastException e) { return -1; } } })");
  const ToolRun run = folder.run("heapsum diff A.java --entry f --certify" + kAcceptAll);
  EXPECT_TRUE(ends(run, 0, "\ncertified:"));
  EXPECT_TRUE(says(run, ", 0 unsupported\n")) << run.out;
}

TEST(Certify, RaisesNoAlarmOnRandomPrograms) {
  EXPECT_EQ(checked("--random 30 -j 1", 0).at("related"), 30);
}

TEST(Certify, RaisesNoAlarmOnManyRandomProgramsWithEitherKindOfSets) {
  EXPECT_EQ(checked("--random 200 -j 1", 0).at("related"), 200);
  EXPECT_EQ(checked("--random 50 --seed 1 --sets listed -j 1", 0),
            checked("--random 50 --seed 1 --sets listed -j 2", 0));
}

TEST(Certify, RejectsThePublishedRuleWithAnInput) {
  const ScratchFile program(R"((((class N ([N f] [N g]) ((bool m [N x]
      (var N y := (this $ g) in (begin (x $ f := this) ((y $ f) = this))))))) (N m)))");
  EXPECT_TRUE(
      checked(program.name() + " --published-rule", 10).at("disagreement").contains("heap"));
}

/// The program fails unless the running sum of the list's numbers equals its stored total.
std::string summing_program(const std::string& type, const std::string& range,
                            const std::string& summand) {
  return fmt::format(R"(
      (((class Item ([{0} n] [Item next] [bool seen :ghost]) ())
        (class Bag ([{0} total] [Item first])
          ((Item find [{0} at] (var Item c := (this $ first) in (var {0} left := (this $ total) in (begin
             (while (c != null) (begin
               (assume (and (not (c $ seen)) (c $ seen := true) {1}))
               (left := (left - {2})) (c := (c $ next))))
             (assume (and (left = (at - at)) (left <= at) (at < (this $ total))))
             (c := (this $ first))
             (while (at >= {2}) (begin (at := (at - {2})) (c := (c $ next))))
             c)))))))
       (Bag find)))",
                     type, range, summand);
}

TEST(Certify, DecidesSumsOfBoundedNumbers) {
  for (const std::string& text :
       {summing_program("int", "((c $ n) > 0) ((c $ n) < 1000)", "(c $ n)"),
        summing_program("int", "((c $ n) > 0) ((c $ n) < 1000)", "(3 * (c $ n))"),
        summing_program("long", "((c $ n) > 0L) ((c $ n) < 100000L)", "(c $ n)")}) {
    const ScratchFile program(text);
    EXPECT_GT(certificate_of(program.name() + " --k 6").at("refuted"), 6) << text;
  }
}

TEST(Certify, IsInconclusiveAfterACutOrALimit) {
  EXPECT_TRUE(ends(shell("heapsum diff --certify " + kContains), 5, "hint: with --accept unwind,"));
  EXPECT_TRUE(ends(shell("heapsum diff --certify --k 9 --max-work 2000 " + kContains + kAcceptAll),
                   5, "--max-work 2000 stopped"));
}

TEST(Certify, IsInconclusiveIfAQueryCannotBeExpressed) {
  const ScratchFile program(
      "(((class C () ((bool n [float x] (assert (((bits x) | 1) != 0)))))) (C n))");
  EXPECT_TRUE(ends(shell("heapsum diff --certify " + program.name()), 5,
                   "open: SMT-LIB cannot express the bits"));
}

TEST(Certify, RefusesOptionsThatDoNotFit) {
  const ScratchFile program("(((class C () ((bool m true)))) (C m))");
  const std::string diff = "heapsum diff " + program.name();
  EXPECT_TRUE(ends(shell(diff + " --certify --right lazier"), 1, "exclude each other"));
  EXPECT_TRUE(ends(shell(diff + " --certify --sample 3"), 1, "exclude each other"));
  EXPECT_TRUE(ends(shell(diff + " --certificate a.smt2 -o a.smt2"), 1, "already"));
  EXPECT_TRUE(ends(shell(diff + " --certificate " + program.name()), 1, "error"));
  EXPECT_TRUE(ends(shell("heapsum diff --random 3 --certificate a.smt2"), 1, "exclude each other"));
}

TEST(Certify, CountsThePathsWithoutAResultInItsLastLine) {
  const ToolRun run = shell("heapsum diff --certify " + kContains + kAcceptAll);
  EXPECT_EQ(lines_of(run.out).back(),
            "certified: each input within the bounds takes one path: 19 with its result and final "
            "heap, 4 cut, 0 excluded, 0 unsupported");
}

TEST(Certify, StopsAtMaxWorkBeforeZ3TakesInAHugeQuery) {
  std::string writes;
  for (int i = 0; i < 1000; ++i)
    writes += fmt::format("({} $ v := (({} $ v) + {}))", "ab"[i % 2], "ba"[i % 2], i);
  const ScratchFile program(fmt::format(
      "(((class A ([int v]) ((int f [A a] [A b] (begin {} (this $ v)))))) (A f))", writes));
  const json found = checked(program.name() + " --max-work 100000", 5);
  EXPECT_EQ(found.at("certificate").at("refuted"), 0);
}

int exit_code_of_cvc5(const ScratchFile& certificate) {
  return shell("cvc5 --incremental " + certificate.name()).exit_code;
}

TEST(Certificate, GetsOnlyUnsatFromTwoSolvers) {
  for (const char* program :
       {"examples/papers/treemap-invariant.javalite --k 2", "examples/lists/contains.javalite",
        "examples/papers/bst-invariant.javalite --k 2", "examples/papers/floyd-list.javalite",
        "proofs-tests/bench/textbook/hash-put.javalite",
        "examples/java/SortedList.java --entry insert"}) {
    const ScratchFile file("", ".smt2");
    const json counts = certificate_of(fmt::format("{} --certificate {}", program, file.name()));
    const std::size_t queries = std::stoul(shell("grep -c '^(check-sat)' " + file.name()).out);
    EXPECT_GT(queries, 3 * counts.at("paths").get<std::size_t>());
    for (const char* solver : {"z3 ", "cvc5 --incremental "}) {
      const ToolRun run = shell(solver + file.name());
      EXPECT_EQ(run.exit_code, 0) << solver << program;
      EXPECT_EQ(lines_of(run.out), std::vector<std::string>(queries, "unsat")) << solver << program;
    }
  }
}

TEST(Certificate, NamesItsProgramAndOptionsAndVerdict) {
  const ScratchFile file("", ".smt2");
  certificate_of(kContains + " --k 2 --certificate " + file.name());
  const ToolRun text = shell("cat " + file.name());
  EXPECT_TRUE(says(text, "\n; sha256 " + shell("sha256sum " + kContains).out.substr(0, 64) + "\n"));
  for (const char* part : {"\n; options k 2, unwind 3\n", "\n; verdict certified\n",
                           "|path 2 condition|", "|path 2 result|", "\n; witness {"})
    EXPECT_TRUE(says(text, part)) << part;
}

TEST(Certificate, HasWitnessesThatTakeTheirPaths) {
  for (const char* program :
       {"examples/aliasing/swap.javalite", "proofs-tests/bench/textbook/hash-put.javalite --k 2"}) {
    const ScratchFile file("", ".smt2");
    const std::size_t paths =
        certificate_of(fmt::format("{} --certificate {}", program, file.name())).at("paths");
    // Equations that contradict each other would get `unsat` too, so each query of a witness is turned around.
    const ToolRun run = shell(
        R"(sed -E '/ true[)][)] [(]set-info/ { s/(.*)[(]not /\1(and true /; s/:status unsat/:status sat/ }' )" +
        file.name() + " | cvc5 --incremental --lang smt2");
    EXPECT_EQ(run.exit_code, 0) << run.err;
    EXPECT_EQ(static_cast<std::size_t>(std::ranges::count(lines_of(run.out), "sat")), paths)
        << program;
  }
}

TEST(Certificate, OfAWrongSummaryFailsInCvc5AndEndsWithTheVerdict) {
  const ScratchFile file("", ".smt2"), program(R"((((class N ([N f] [N g]) ((N m [N x]
      (var N y := (this $ g) in (begin (x $ f := this) (y $ f))))))) (N m)))");
  checked(program.name() + " --published-rule --certificate " + file.name(), 10);
  EXPECT_NE(exit_code_of_cvc5(file), 0);
  EXPECT_EQ(shell("z3 " + file.name() + " | grep -cx sat").out, "2\n");  // the flaw, and the end
  EXPECT_EQ(shell("tail -1 " + file.name()).out, "; the summary is not exact\n");
}

TEST(Certificate, OfAStoppedRunFailsInCvc5) {
  const ScratchFile file("", ".smt2");
  checked(kContains + kAcceptAll + " --k 9 --max-work 2000 --certificate " + file.name(), 5);
  EXPECT_NE(exit_code_of_cvc5(file), 0);
}

}  // namespace
}  // namespace heapsum::testing::certify_test
