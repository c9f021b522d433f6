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
  EXPECT_FALSE(says(run, "unsupported")) << run.out;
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

TEST(Certificate, GetsOnlyUnsatFromTwoSolvers) {
  for (const char* program :
       {"examples/papers/treemap-invariant.javalite --k 2", "examples/lists/contains.javalite",
        "examples/papers/bst-invariant.javalite", "proofs-tests/bench/textbook/hash-put.javalite",
        "examples/java/SortedList.java --entry insert"}) {
    const ScratchFile file("", ".smt2");
    const std::size_t queries =
        certificate_of(fmt::format("{} --certificate {}", program, file.name())).at("refuted");
    EXPECT_GT(queries, 0U) << program;
    for (const char* solver : {"z3 ", "cvc5 --incremental "})
      EXPECT_EQ(lines_of(shell(solver + file.name()).out),
                std::vector<std::string>(queries, "unsat"))
          << solver << program;
  }
}

TEST(Certificate, OfAWrongSummaryGetsSatAndEndsWithTheVerdict) {
  const ScratchFile file("", ".smt2"), program(R"((((class N ([N f] [N g]) ((N m [N x]
      (var N y := (this $ g) in (begin (x $ f := this) (y $ f))))))) (N m)))");
  checked(program.name() + " --published-rule --certificate " + file.name(), 10);
  EXPECT_EQ(shell("cvc5 --incremental " + file.name() + " | tail -1").out, "sat\n");
  EXPECT_EQ(shell("tail -1 " + file.name()).out, "; the summary is not exact\n");
}

}  // namespace
}  // namespace heapsum::testing::certify_test
