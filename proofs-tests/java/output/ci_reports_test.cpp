// SPDX-License-Identifier: Apache-2.0
// The reports of a check of Java, as a CI server reads them.
#include <sstream>
#include <string>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <boost/property_tree/ptree.hpp>
#include <boost/property_tree/xml_parser.hpp>

#include "java/java_programs.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::ci_reports_test {
namespace {

using Json = nlohmann::json;

const std::string kOrder = "app/src/main/java/store/Order.java";

std::string order(const std::string& more_members = "") {
  return fmt::format(R"(package store;
    public class Order {{
      {}
      static int share(int[] all, int n) {{ return all != null && all.length == 1 && all[0] == 9 ? 9 / n : 0; }}
      static char initial(String name) {{ return name == null ? ' ' : name.charAt(0); }}
    }})",
                     more_members);
}

Json results(const std::string& folder, const std::string& program) {
  const ToolRun run =
      shell(fmt::format("cd {} && heapsum check {} --replay off --report sarif", folder, program));
  EXPECT_EQ(run.exit_code, 10) << run.err;
  return Json::parse(run.out)["runs"][0]["results"];
}

void expect_uris(const Json& value, const std::string& uri) {
  if (value.contains("uri")) {
    EXPECT_EQ(value["uri"], uri);
  }
  if (value.is_structured())
    for (const Json& part : value) expect_uris(part, uri);
}

TEST(CiReports, SarifHasTheDefectsWithPathsFromTheRootOfTheRepository) {
  HS_NEEDS_JDK();
  const ScratchFolder repository;
  repository.write(".git/HEAD", std::string_view("ref: refs/heads/main\n"));
  const Compiled classes(repository.write(kOrder, order()));
  ASSERT_EQ(shell(fmt::format("mkdir {0} && cp -r {1} {0}/classes", repository.path("app/target"),
                              classes.path()))
                .exit_code,
            0);
  for (const char* program :
       {"src/main/java/store/Order.java", "target/classes/store/Order.class"}) {
    const Json found = results(repository.path("app"), program);
    ASSERT_EQ(found.size(), 2U) << found.dump(1);
    EXPECT_EQ(found[0]["locations"][0]["physicalLocation"]["artifactLocation"]["uri"], kOrder);
    expect_uris(found, kOrder);
    EXPECT_NE(found[0]["message"]["text"].get<std::string>().find("all = new int[]{{9}}"),
              std::string::npos)
        << found[0];
  }
}

TEST(CiReports, AFingerprintOutlivesTheSameDefectInANewMethod) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  folder.write(kOrder, order());
  const Json before = results(folder.path(), kOrder);
  folder.write(kOrder, order("static int first(int n) { return 9 / n; }"));
  const Json after = results(folder.path(), kOrder);
  ASSERT_EQ(after.size(), 3U);
  const auto print = [](const Json& result) { return result["partialFingerprints"]["defect/v1"]; };
  EXPECT_EQ(print(after[1]), print(before[0]));
  EXPECT_NE(print(after[0]), print(before[0]));
}

TEST(CiReports, JUnitHasTheTextOfAFailureAndAnErrorForAnInconclusiveMethod) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file = folder.write("Mixed.java", std::string_view(R"(class Mixed {
    static int inverse(int n) { return 1 / n; }
    static int threads() { return Thread.activeCount(); }
  })"));
  std::istringstream text(heapsum({"check", file, "--replay", "off", "--report", "junit-xml"}).out);
  boost::property_tree::ptree tree;
  boost::property_tree::read_xml(text, tree);
  const auto& suite = tree.get_child("testsuites.testsuite");
  std::string failures;
  std::string errors;
  for (const auto& [name, child] : suite) {
    failures += child.get("failure", "");
    errors += child.get("error", "");
  }
  EXPECT_NE(failures.find("Mixed.java:2: error: division by zero: 1 / n\n"), std::string::npos)
      << failures;
  EXPECT_NE(errors.find("activeCount"), std::string::npos) << errors;
  EXPECT_EQ(suite.get<int>("<xmlattr>.errors"), 1);
  EXPECT_EQ(suite.get<std::size_t>("<xmlattr>.tests"), suite.count("testcase"));
}

/// The child runs under a seccomp filter for which Landlock's first system call does not exist, as on an older kernel.
TEST(CiReports, ADefectIsAViolationOnAMachineWithoutTheSandbox) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const std::string file =
      folder.write("Plain.java",
                   std::string_view("class Plain { static int inverse(int n) { return 1 / n; } }"));
  const std::string starter = "proofs-tests/cli/surroundings/files/no_landlock.py";
  const ToolRun run = shell(fmt::format("python3 {} heapsum check {}", starter, file));
  EXPECT_EQ(run.exit_code, 10) << run.out << run.err;
  EXPECT_TRUE(says(run, "reproduced on the concrete machine only; no sandbox")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::ci_reports_test
