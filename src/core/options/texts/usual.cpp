// SPDX-License-Identifier: Apache-2.0
#include "usual.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace heapsum::options {

namespace {

struct ShortMeaning {
  std::string_view option;
  std::string_view text;
  std::string_view command{};  // empty: every command
};

/// The first row that fits is used.
constexpr auto kShortMeanings = std::to_array<ShortMeaning>({
    {"--accept", "Exit with 0 although these bounds left inputs out"},
    {"--all", "Write the pages of all commands into DIR"},
    {"--assume-method", "Take only the inputs on which method m returns true"},
    {"--baseline", "Leave out the findings that FILE records"},
    {"--certify", "Let Z3 check the summary, without lazy"},
    {"--class", "Take all methods of class C"},
    {"--class-path", "Look for Java classes here; -cp for short"},
    {"--column", "Measure a policy with options of its own"},
    {"--compare", "Compare everything, or only the result"},
    {"--count", "Draw N inputs", "sample"},
    {"--count", "Print only the number of structures"},
    {"--cover", "Choose what gets a test"},
    {"--defects", "Let a defect's test expect it, or fail"},
    {"--elements", "Assume lawful elements, or not", "lower"},
    {"--entry", "Compare only m, or m with g", "equiv"},
    {"--entry", "Start at method m of class C"},
    {"--exclude", "Leave out matching packages, classes or methods"},
    {"--fail-on", "Exit with 10 on these labels"},
    {"--format", "Choose the output format"},
    {"--git", "Take the old version from this Git revision"},
    {"--implementation", "Give inputs of an abstract JDK type these classes", "lower"},
    {"--include", "Take only matching packages, classes or methods"},
    {"--inputs", "Take any objects, or those that calls build", "check"},
    {"--inputs", "Take any objects, or those that calls build", "equiv"},
    {"--invariants", "Infer class invariants instead"},
    {"--jdk", "Use the JDK in DIR", "lower"},
    {"--junit", "Choose the JUnit version"},
    {"--k", "Run at each of these heap depths", "compare"},
    {"--k", "Bound the depth of the input heap"},
    {"--keeps", "Check that each method keeps the class's checker true", "check"},
    {"--left", "Choose the policy that forks earlier"},
    {"--list-unsupported", "Only list the unsupported code", "lower"},
    {"--max-array-length", "Bound the length of arrays"},
    {"--mode", "Choose the policy"},
    {"--modes", "Compare these policies"},
    {"--output", "Write a JUnit test for each bug into DIR", "scan"},
    {"--output", "Write the tests into DIR", "testgen"},
    {"--output", "Write classes into DIR", "weave"},
    {"--output", "Write the result here"},
    {"--path", "Show only path N"},
    {"--paths", "Choose which paths are shown"},
    {"--places", "Add a table of source locations"},
    {"--plot", "Plot time and path counts against k"},
    {"--profile", "Read the probabilities of inputs from FILE"},
    {"--quiet", "Print only the totals", "run"},
    {"--random", "Compare on N generated programs"},
    {"--range", "Bound numbers"},
    {"--raw-library", "Assume no invariants of the JDK's collections", "lower"},
    {"--repeat", "Measure each row N times"},
    {"--report", "Write a report; =FILE keeps the text"},
    {"--right", "Choose the policy that forks later"},
    {"--sample", "Compare only N sampled paths", "diff"},
    {"--scope", "Allow at most N input objects of class C"},
    {"--seed", "Seed the random choices"},
    {"--show", "List findings with these labels"},
    {"--structures", "Choose which structures are written"},
    {"--tests", "Write a JUnit test for each difference into DIR"},
    {"--timeout", "Stop after this time; 0 means never"},
    {"--tree", "Show the paths as a tree"},
    {"--unknown", "Let a method return a symbolic value", "lower"},
    {"--unwind", "Bound iterations and nested calls"},
    {"--verbose", "List every property, also those that pass", "check"},
    {"--write-baseline", "Record the listed findings in FILE"},
});

/// Returns " (default 60)" for "Stop (default 60; none with --max-work)", and nothing for "(default: a phrase)".
std::string default_in(std::string_view meaning) {
  const std::size_t begin = meaning.find(" (default ");
  if (begin == std::string_view::npos) return {};
  return fmt::format("{})", meaning.substr(begin, meaning.find_first_of(";:)", begin) - begin));
}

}  // namespace

std::vector<Flag> usual_flags(const Page& page) {
  const std::string command = page.command();
  std::vector<Flag> usual;
  for (Flag flag : page.groups.front().flags) {
    const auto* const row = std::ranges::find_if(kShortMeanings, [&](const ShortMeaning& one) {
      return one.option == flag.names.back() && (one.command.empty() || one.command == command);
    });
    if (row == kShortMeanings.end()) continue;
    flag.meaning = fmt::format("{}{}", row->text, default_in(flag.meaning));
    usual.push_back(std::move(flag));
  }
  return usual;
}

}  // namespace heapsum::options
