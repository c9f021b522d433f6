// SPDX-License-Identifier: Apache-2.0
// Limits hold on inputs whose cost is not in their steps. A run that builds too much is stopped by --max-memory instead.
#include "cases.hpp"

namespace heapsum::testing::hard_inputs_test {
namespace {

using HardInputs = CopiedCases;

TEST_F(HardInputs, InitialStatesAreBuiltOnDemand) {
  if (is_sanitized()) GTEST_SKIP() << "the address sanitizer needs more memory";
  // The partitions of null and nine parameters: the tenth Bell number.
  for (const std::string jobs : {"1", "2"})
    expect("heapsum run arguments.javalite --mode lazy -q --max-memory 80M --timeout 0 -j " + jobs +
               " | tr -d ' ,'",
           0, "115975completepaths");
}

TEST_F(HardInputs, FormulasCountAsWork) {
  if (is_sanitized()) GTEST_SKIP() << "the address sanitizer needs more memory";
  expect("heapsum run mesh.javalite --sets listed -q --max-work 1000000 --max-memory 200M", 0,
         "--max-work 1000000 stopped");
}

TEST_F(HardInputs, DescribedPathsCountAsWork) {
  const std::string wide = " arguments.javalite --mode lazy --max-work 1500000";
  expect("heapsum run -q" + wide + " | tr -d ' ,'", 0, "115975completepaths");
  for (const std::string command : {"heapsum run", "heapsum effects"})
    expect(command + wide + " | tail", 0, "--max-work 1500000 stopped");
}

TEST_F(HardInputs, TheGuardsOfDescribedHeapsCountAsWork) {
  const std::string line = " levels.javalite --k 12 -j 1 --max-work 300000 -o shown";
  // A unit pays for 8 bytes of guards, and any output may take a million units. Guards are a sixth of this report.
  expect("heapsum run --format json" + line + " && test $(stat -c %s shown) -lt 60000000", 0);
  expect("grep -c 'max-work 300000 stopped' shown", 0);
}

TEST_F(HardInputs, TestgenDoesNotBlameAPathForItsOwnDeadline) {
  expect(
      "heapsum testgen Ranking.java --entry promote --replay off -o paths -j 1 --timeout 3 > said"
      " && ! grep 'no input was found' said",
      0);
}

TEST_F(HardInputs, ALongProgramWithoutIndentationGetsNoGuessAtItsMissingBracket) {
  expect(R"sh({ echo '(((class T ([int n]) ((int run'; echo '(begin'
seq -f '(this $ n := ((this $ n) + %g))' 600; echo '(this $ n))))'; echo '(T run))'; } > long.javalite
heapsum run long.javalite)sh",
         2, "'(' is never closed");
}

TEST_F(HardInputs, StructuresThatDifferInUnreadFieldsCountAsWork) {
  expect(
      "echo 'class Dial { int a, b, c; boolean holds() { return a >= 0 || b < c; } }' >Dial.java; "
      "heapsum enumerate Dial.java --assume-method holds --scope Dial=1 --range 0..99 --count "
      "--max-work 10000",
      5, "--max-work 10000 stopped");
}

TEST_F(HardInputs, ALargeCircuitIsDecidedIfThePathFixesItsInputs) {
  expect(
      R"(echo 'class Digits { static void of(long n) { if (n == 1000000000000000000L) assert Long.toString(n).equals("1000000000000000000"); } }' >Digits.java
bounded check Digits.java --entry of --unwind 80 --max-array-length 24)",
      0, "safe");
}

TEST_F(HardInputs, RepeatedMergingDoesNotDoubleThePathCondition) {
  expect("heapsum check Panel.java --bounds auto --max-work 10000000 -j 1", 0, "safe");
  expect("sed -i 's/if (s5)/if (s4)/' Panel.java; bounded check Panel.java --merge all", 10);
}

TEST_F(HardInputs, FloatsFromIntegersDoNotKeepADefectFromItsReplay) {
  expect("bounded check Instalment.java --entry of", 10, "ArithmeticException");
  expect(
      "sed -i s/divide/remainder/ Instalment.java; heapsum run Instalment.java --entry of -q "
      "--max-work 1000000 --max-memory 1G",
      0, "--max-work 1000000 stopped");
}

TEST_F(HardInputs, ARunThatOvershootsItsMemoryIsEndedAndItsEarlierReportIsAnError) {
  if (is_sanitized()) GTEST_SKIP() << "a sanitized heapsum has no watchdog";
  // The parser looks at no limit. Nobody reads the pipe, so the run cannot end before the watchdog has looked.
  expect(
      R"sh(echo "(((class A () ($(seq -f '(int m%g ((1 + 2) + (3 + 4)))' 100000)))) (A m1))" >large.javalite
mkfifo pipe; echo old >paths.json
heapsum run large.javalite --max-memory 1M --format json -o paths.json --report text=pipe)sh",
      1, "did not stop at --max-memory");
  expect("cat paths.json", 0, "old");
  expect(
      "rm paths.json; heapsum run large.javalite --max-memory 1M -o paths.json --report text=pipe",
      5, "there is no result");
}

}  // namespace
}  // namespace heapsum::testing::hard_inputs_test
