// SPDX-License-Identifier: Apache-2.0
#include "javac.hpp"

#include <chrono>
#include <filesystem>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/jvm/java.hpp>
#include <heapsum/programs/java_home.hpp>

namespace heapsum::programs {

namespace fs = std::filesystem;

/// javac runs nothing of the program. Where no walls can be closed, it runs all the same.
Result<cage::RunEnd, std::string> run_javac(const Wanted& wanted, const Compilation& what) {
  constexpr std::chrono::minutes kLongest{2};
  constexpr std::size_t kMostClasses = 10'000;  // that a source may become
  const std::string home = compiler_home(java_home(wanted.jdk));
  if (home.empty())
    return Failure{
        fmt::format("{}: error: there is no javac to compile it\n"
                    "  hint: --jdk says where one is; or compile it and give the class\n",
                    what.about)};
  cage::Command javac = jvm::tool(home, "javac", what.class_path, what.into);
  javac.readable.insert(javac.readable.end(), what.sources.begin(), what.sources.end());
  javac.limits.files = kMostClasses;
  if (!cage::why_no_cage().empty()) javac.walls = cage::Walls::open;
  javac.words.insert(javac.words.end(), {"-g", "-proc:none", "-nowarn", "-encoding", "UTF-8"});
  javac.words.insert(
      javac.words.end(),
      {"-cp", fmt::format("{}", fmt::join(jvm::parts_of(what.class_path), ":")), "-d", what.into});
  javac.words.insert(javac.words.end(), what.options.begin(), what.options.end());
  javac.words.insert(javac.words.end(), what.sources.begin(), what.sources.end());
  cage::RunEnd end = cage::run_program(javac, {.latest = cage::Clock::now() + kLongest});
  if (end.ending == cage::Ending::ended) return end;
  return Failure{
      fmt::format("{}{}: error: javac: {}\n", end.output, what.about, cage::worded(end))};
}

std::string source_root(const Wanted& wanted) {
  const auto text = read_text_file(wanted.program, TextKind::java, wanted.encoding);
  std::string package = ";";
  for (fs::path at = fs::absolute(wanted.program).lexically_normal().parent_path();
       text && at.has_relative_path(); at = at.parent_path()) {
    package.insert(0, at.filename().string());
    if (text.value().find("package " + package) != std::string::npos)
      return at.parent_path().string();
    package.insert(0, 1, '.');
  }
  return {};
}

}  // namespace heapsum::programs
