// SPDX-License-Identifier: Apache-2.0
// A JVM runs the program as `java` would, and a run that could not take place is neither a pass nor a bug.
#include "cases.hpp"

namespace heapsum::testing::jvm_runs_test {
namespace {

using JvmRuns = CopiedCases;

TEST_F(JvmRuns, HaveTheResourcesOfTheBuildAndACodeSource) {
  expect(
      "cd resource; javac -g -d build/classes/java/main src/main/java/app/*.java && mkdir "
      "build/resources && cp -r src/main/resources build/resources/main",
      0);
  for (const std::string target :
       {".", "build/classes/java/main", "src/main/java", "src/main/java/app/Motto.java"})
    expect("cd resource; bounded scan --search concrete " + target, 0, "calls build: 4 of 4");
  expect("cd resource; rm -r build/resources src/main/resources; bounded scan .", 10, "3 bugs");
}

TEST_F(JvmRuns, HaveTheManifestOfAJarAndTheResourcesOfASpringBootJar) {
  expect(
      "mkdir BOOT-INF; cp -r resource/src/main/resources BOOT-INF/classes; javac -g -d "
      "BOOT-INF/classes $(find manifest resource -name '*.java')",
      0);
  for (const std::string content : {"-C BOOT-INF/classes .", "BOOT-INF"})
    expect("jar cfm app.jar manifest/manifest.txt " + content + " && bounded scan app.jar", 0,
           "calls build: 5 of 5");
}

TEST_F(JvmRuns, EachHaveAQuotaOfFiles) {
  expect("bounded scan Journal.java Spool.java", 10, "2 bugs");
}

TEST_F(JvmRuns, NeedTrustWithoutASandboxAndEveryReportSaysSo) {
  const std::string scan =
      "python3 no_landlock.py heapsum scan Checksum.java -j 1 --max-work 3000000 ";
  expect(scan + "--replay trusted", 10, "Checksum.part(7)");
  for (const char* format : {"--format text", "--format json", "--format sarif"})
    expect(scan + format, 0, "the concrete pass did not run");
}

TEST_F(JvmRuns, AreNotNeededToDoubtAClearedReference) {
  expect("python3 no_landlock.py heapsum check Held.java --max-work 3000000", 5,
         "garbage collector");
}

TEST_F(JvmRuns, ThatCannotStartMakeAScanInconclusive) {
  if (is_sanitized()) GTEST_SKIP() << "the address sanitizer itself needs terabytes of addresses";
  expect("javac -g -d stamp Stamp.java && bounded scan stamp", 10);
  expect("ulimit -v 1300000; bounded scan stamp --format sarif", 5, "java does not start");
  expect("javac -g -d total sources/Total.java; ulimit -v 1300000; bounded testgen total -o tests",
         5, "not run: javac");
}

}  // namespace
}  // namespace heapsum::testing::jvm_runs_test
