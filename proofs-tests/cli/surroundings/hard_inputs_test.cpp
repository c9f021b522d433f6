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

}  // namespace
}  // namespace heapsum::testing::hard_inputs_test
