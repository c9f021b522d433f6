// SPDX-License-Identifier: Apache-2.0
#include "javac.hpp"

#include <chrono>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/text_file.hpp>
#include <heapsum/jvm/javac.hpp>
#include <heapsum/projects/java_home.hpp>
#include <heapsum/projects/java_options.hpp>

namespace heapsum::programs {

namespace fs = std::filesystem;

/// javac runs nothing of the program. Where no walls can be closed, it runs all the same.
Result<cage::RunEnd, std::string> run_javac(const Wanted& wanted, const Compilation& what) {
  constexpr std::chrono::minutes kLongest{2};
  const std::string home = compiler_home(java_home(java_options(wanted).jdk));
  if (home.empty())
    return Failure{fmt::format(
        "{}: error: there is no javac to compile it\n"
        "  hint: name a JDK with --jdk, or compile the source and pass the class file\n",
        what.about)};
  jvm::Compilation javac{.home = home,
                         .sources = what.sources,
                         .class_path = what.class_path,
                         .into = what.into,
                         .options = {"-g", "-nowarn"}};
  javac.options.insert(javac.options.end(), what.options.begin(), what.options.end());
  cage::RunEnd end = jvm::compile(javac, wanted.budget.within(kLongest));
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
