// SPDX-License-Identifier: Apache-2.0
// The JDK judges its table: each row is expanded over the JDK's class files, and a JVM tests the promise of each column there.
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/analysis/code.hpp>
#include <heapsum/analysis/jdk.hpp>

#include "java/java_tests.hpp"

namespace heapsum::testing::jdk_table_test {
namespace {

using analysis::JdkClass;
using analysis::JdkMethod;
using Lines = std::set<std::string>;

// `logging` and `likely_changes` promise nothing about the JDK: models replace the loggers, and the other column is a guess.
const std::map<std::string, JdkClass>& columns_of_classes() {
  using enum JdkClass;
  static const std::map<std::string, JdkClass> all{
      {"immutable", immutable}, {"pooled", pooled},   {"plain_value", plain_value},
      {"inert", inert},         {"looking", looking}, {"closed", closed},
      {"described", described}, {"root", root},       {"collection", collection}};
  return all;
}

const std::map<std::string, JdkMethod>& columns_of_methods() {
  using enum JdkMethod;
  static const std::map<std::string, JdkMethod> all{
      {"reads", reads},         {"writes", writes},       {"calls_at_once", calls_at_once},
      {"prints", prints},       {"adds_key", adds_key},   {"moves_elements", moves_elements},
      {"adds_last", adds_last}, {"adds_both", adds_both}, {"adds_no_null", adds_no_null}};
  return all;
}

Lines cells_of_table() {
  const ToolRun listing = shell(
      fmt::format(R"({0}/bin/jimage list {0}/lib/modules | sed -n 's|^ *\(java/.*\)\.class$|\1|p')",
                  jdk_home()));
  auto path = classfile::ClassPath::open("", jdk_home()).value();
  Lines cells;
  for (const std::string& name : lines_of(listing.out)) {
    for (const auto& [word, column] : columns_of_classes())
      if (is_listed(name, column)) cells.insert(fmt::format("{} {}", word, name));
    if (is_listed(name, JdkClass::plain_value) && !is_listed(name, JdkClass::pooled))
      cells.insert("unpooled " + name);
    if (!name.starts_with("java/util/") || !is_listed(name, JdkClass::described)) continue;
    for (const classfile::Method& m : path.find(name).value()->methods)
      for (const auto& [word, column] : columns_of_methods())
        if (is_listed(m.name, column)) cells.insert(fmt::format("{} {}", word, m.name));
  }
  return cells;
}

Lines broken_promises(const Lines& cells) {
  const ScratchFolder folder;
  const ToolRun run = shell(fmt::format(
      "{0} {2} -d {3} proofs-tests/java/analysis/{{*Promises,Samples}}.java && {1} {2} "
      "--add-opens=java.base/java.{{lang,io,util}}=ALL-UNNAMED -cp {3} TablePromises {4}",
      jdk_tool("javac"), jdk_tool("java"),
      "--add-exports java.base/jdk.internal.org.objectweb.asm=ALL-UNNAMED", folder.path(),
      folder.write("cells.txt", fmt::format("{}\n", fmt::join(cells, "\n")))));
  EXPECT_EQ(run.exit_code, 0) << run.err;
  const std::vector<std::string> lines = lines_of(run.out);
  return {lines.begin(), lines.end()};
}

TEST(JdkTable, KeepsEachPromiseApartFromTheListedExceptions) {
  HS_NEEDS_JDK();
  const Lines cells = cells_of_table();
  EXPECT_GT(cells.size(), 500U);
  Lines listed;
  for (const std::string& line :
       lines_of(content(root() / "proofs-tests/java/analysis/jdk_exceptions.txt")))
    if (!line.empty() && line[0] != '#') listed.insert(line);
  const Lines broken = broken_promises(cells);
  for (const std::string& line : broken)
    EXPECT_TRUE(listed.contains(line)) << "a new exception: " << line;
  for (const std::string& line : listed)
    EXPECT_TRUE(broken.contains(line)) << "no longer an exception: " << line;
}

TEST(JdkTable, ItsJudgeFindsAWrongCellOfEachColumn) {
  HS_NEEDS_JDK();
  const Lines wrong{"immutable java/time/temporal/TemporalQuery",
                    "immutable java/util/Date",
                    "pooled java/lang/Double",
                    "plain_value java/math/BigInteger",
                    "inert java/util/Optional",
                    "looking java/util/Optional",
                    "closed java/util/ResourceBundle",
                    "described java/lang/Thread",
                    "root java/util/AbstractList",
                    "collection java/util/BitSet",
                    "reads pop",
                    "writes peek",
                    "moves_elements contains",
                    "prints removeIf",
                    "adds_no_null listIterator",
                    "adds_no_null entrySet",
                    "adds_last put",
                    "adds_key put"};
  const Lines broken = broken_promises(wrong);
  for (std::string cell : wrong) {
    std::ranges::replace(cell, '/', '.');
    const std::string column = cell.substr(0, cell.find(' ') + 1);
    EXPECT_TRUE(std::ranges::any_of(broken, [&](const std::string& line) {
      return line.starts_with(column) && line.contains(cell.substr(column.size()) + ":");
    })) << cell;
  }
}

}  // namespace
}  // namespace heapsum::testing::jdk_table_test
