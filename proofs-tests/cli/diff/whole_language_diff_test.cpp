// SPDX-License-Identifier: Apache-2.0
// heapsum diff takes each program that heapsum run takes.
#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/syntax/parse.hpp>

#include "../reading/folder.hpp"

namespace heapsum::testing::whole_language_diff_test {
namespace {

ToolRun diff_of(const std::string& members, const std::string& options) {
  const ScratchFile program("(((class A ([N given]) ()) (class N ([N next] [bool open] [int n]) (" +
                            members + "))) (N m))");
  return shell("heapsum diff " + program.name() + " " + options);
}

TEST(DiffOfContracts, RelatesAllPoliciesOnFrames) {
  for (const char* members :
       {"(N m (modifies) (this $ next))", "(pure N m (if (this $ open) (this $ next) else null))",
        "(N m [N a] [N b] (modifies (a $ next)) (b $ next := (this $ next)))",
        "(invariant ((this $ n) > 0)) (N m [N a] (modifies (this $ *)) (a $ next := this))"})
    for (const char* options :
         {"", "--sets listed", "--left lazier#", "--right lazier", "--sample 20"})
      EXPECT_TRUE(ends(diff_of(members, options), 0, "the two policies agree at every step"))
          << members << options;
}

TEST(DiffOfContracts, RelatesCallsByContract) {
  for (const char* members :
       {"(bool m [N a] (((call A a) $ given) = a))",
        "(bool m (var N x := (new N) in (((call A x) $ given) = ((call A) $ given))))"})
    for (const char* options : {"", "--sample 20"})
      EXPECT_TRUE(ends(diff_of(members, options), 0, "the two policies agree at every step"))
          << members << options;
}

TEST(DiffOfArrays, ALengthThatOnlyLazyKnowsIsNoDisagreement) {
  const std::string members =
      "(int m [N a] (begin (a $ n := 9) ((new (array int) (this $ n)) $ length)))";
  EXPECT_TRUE(ends(diff_of(members, ""), 5, "the policies differ at a bound"));
  EXPECT_TRUE(ends(diff_of(members, "--max-array-length 9 --accept arrays"), 0, "every step"));
}

TEST(DiffOfArrays, RelatesListedSetsThatInitializeAFieldTwice) {
  for (const char* type : {"String", "(array int)", "Object"}) {
    const ScratchFile program(
        fmt::format("(((class N ([{} item] [String name]) ((bool m [N p] ((p $ item) = (this $ "
                    "item)))))) (N m))",
                    type));
    EXPECT_TRUE(
        ends(heapsum({"diff", program.name(), "--sets", "listed", "--k", "1"}), 0, "every step"))
        << type;
  }
}

/// The sources in `patches` replace classes of the JDK, and are not programs.
std::vector<std::string> java_examples() {
  std::vector<std::string> all;
  for (const auto& file : std::filesystem::recursive_directory_iterator(root() / "examples"))
    if (const std::string name = file.path().lexically_relative(root());
        name.ends_with(".java") && !name.starts_with("examples/patches/"))
      all.push_back(name);
  std::ranges::sort(all);
  return all;
}

/// Returns each method and constructor that has code, with its descriptor.
std::vector<std::string> java_entries_of(const std::string& example) {
  const InputFolder folder;
  return lines_of(folder
                      .run("javac -nowarn -d . " + (root() / example).string() + R"sh( &&
      find . -name '*.class' | sort | xargs javap -p -s -c | awk '
        /^[a-z].*[{]$/ { match($0, /(class|interface) [^ <]+/); split(substr($0, RSTART, RLENGTH), w); owner = w[2] }
        /^  [^ ]/ { name = match($0, /[^ ]+[(]/) ? substr($0, RSTART, RLENGTH - 1) : "" }
        /^    descriptor:/ { descriptor = $2 }
        /^    Code:/ && name != "" { print owner "." (name == owner ? "<init>" : name) descriptor }')sh")
                      .out);
}

std::vector<std::string> entries_of(const std::string& example) {
  if (example.ends_with(".java")) return java_entries_of(example);
  std::vector<std::string> all;
  const syntax::Program program =
      syntax::parse(Source(example, shell("cat " + example).out)).value();
  for (const syntax::Class& c : program.classes)
    for (const syntax::MethodId m : c.methods)
      if (c.kind == syntax::Class::Kind::concrete) all.push_back(c.name + "." + program[m].name);
  return all;
}

class EachEntry : public ::testing::TestWithParam<std::string> {};

TEST_P(EachEntry, RunsDiffsAndComparesWithoutAnErrorOrADisagreement) {
  const std::vector<std::string> entries = entries_of(GetParam());
  EXPECT_FALSE(entries.empty());
  for (const std::string& entry : entries)
    for (const std::string command : {"run", "diff", "compare"}) {
      const ToolRun run =
          heapsum({command, GetParam(), "--entry", entry, "--k", "2", "-j", "1", "--timeout", "0",
                   "--max-work", command == "diff" ? "60000" : "5000"});
      const bool is_open = command == "diff" && ends(run, 5, "no disagreement");
      EXPECT_TRUE(run.exit_code == 0 || is_open) << command << " " << entry << "\n"
                                                 << run.out << run.err;
    }
}

std::string name_of(const ::testing::TestParamInfo<std::string>& info) {
  std::string name =
      std::filesystem::path(info.param).lexically_relative("examples").replace_extension();
  std::ranges::replace_if(
      name, [](char c) { return c == '/' || c == '-'; }, '_');
  return name;
}

INSTANTIATE_TEST_SUITE_P(Javalite, EachEntry, ::testing::ValuesIn(example_programs()), name_of);
INSTANTIATE_TEST_SUITE_P(Java, EachEntry, ::testing::ValuesIn(java_examples()), name_of);

}  // namespace
}  // namespace heapsum::testing::whole_language_diff_test
