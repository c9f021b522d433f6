// SPDX-License-Identifier: Apache-2.0
// A table of small classes, each with a command and its right answer.
#pragma once

#include <ostream>
#include <string>

#include <fmt/format.h>

#include "../../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::defaults {

struct Row {
  const char* name;
  std::string source;  // of S.java, after its imports on line 1
  const char* command;
  int exit_code;
  const char* words;
  const char* absent = nullptr;
  int work = 1'000'000;
};

inline void PrintTo(const Row& row, std::ostream* out) { *out << row.name; }
inline std::string name_of_row(const ::testing::TestParamInfo<Row>& one) { return one.param.name; }

inline void expect_answer(const Row& row) {
  const InputFolder folder;
  folder.write("S.java", "import java.util.*; import java.util.function.*;\n" + row.source + "\n");
  const ToolRun found = folder.run(
      fmt::format("unset HEAPSUM_SECOND_OPINION; heapsum {} S.java -j 1 --timeout 0 --max-work {}",
                  row.command, row.work));
  EXPECT_TRUE(ends(found, row.exit_code, row.words));
  if (row.absent != nullptr) {
    EXPECT_FALSE(says(found, row.absent)) << found.out << found.err;
  }
}

}  // namespace heapsum::testing::defaults
