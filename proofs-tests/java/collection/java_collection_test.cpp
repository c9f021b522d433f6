// SPDX-License-Identifier: Apache-2.0
// A hundred classes in the style of a course on data structures. Their verdicts are stored, and a JVM reproduces each defect.
#include <algorithm>
#include <filesystem>
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "corpora/stored_verdicts.hpp"
#include "java/java_tools.hpp"
#include "java/right_answers.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::java_collection_test {
namespace {

std::vector<std::string> sources() {
  std::vector<std::string> files;
  for (const auto& entry :
       std::filesystem::recursive_directory_iterator(root() / "proofs-tests/java/collection"))
    if (entry.path().extension() == ".java")
      files.push_back(entry.path().lexically_relative(root()).string());
  std::ranges::sort(files);
  return files;
}

class Collection : public ::testing::TestWithParam<std::string> {};

TEST_P(Collection, HasTheStoredVerdicts) {
  HS_NEEDS_JDK();
  const nlohmann::json report =
      nlohmann::json::parse(heapsum({"check", GetParam(), "--accept", "k,unwind,arrays",
                                     "--max-work", "2000000", "--report", "json"})
                                .out);
  expect_stored_verdicts(GetParam(), report);
  for (const nlohmann::json& defect : report["defects"])
    EXPECT_EQ(defect["replayed_on"], "the concrete machine and a Java virtual machine") << defect;
}

INSTANTIATE_TEST_SUITE_P(Java, Collection, ::testing::ValuesIn(sources()), name_of_file);

}  // namespace
}  // namespace heapsum::testing::java_collection_test
