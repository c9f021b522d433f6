// SPDX-License-Identifier: Apache-2.0
#include "columns.hpp"

#include <algorithm>
#include <set>
#include <sstream>

#include <fmt/ranges.h>

#include <heapsum/options/limits.hpp>

namespace heapsum::options {

namespace {

/// Returns the given options as on a command line. A new option is recorded unless it is listed here.
std::string recorded_flags(const CLI::App& command) {
  // Each row names its policy and k. The others change no count.
  static const std::set<std::string> kUnrecorded{
      "--modes", "--column",   "--k",     "--format", "--report", "--output",     "--plot",
      "--quiet", "--progress", "--color", "--stats",  "--jobs",   "--checkpoint", "--resume"};
  std::vector<std::string> words;
  for (const CLI::Option* option : command.get_options()) {
    if (!option->nonpositional() || kUnrecorded.contains(option->get_name())) continue;
    for (const std::string& value : option->results()) {
      words.push_back(option->get_name());
      if (option->get_expected_max() == 0) continue;
      const bool is_plain =
          !value.empty() && value.find_first_of(" *$();<>[]") == std::string::npos;
      words.push_back(is_plain ? value : "'" + value + "'");
    }
  }
  return fmt::format("{}", fmt::join(words, " "));
}

/// Adds the options of `run` that change how one program is explored.
void add_column_options(CLI::App& column, task::Settings& into) {
  column.set_help_flag();
  column.allow_extras();
  add_sets(column, into);
  add_merge(column, into);
  add_invariant(column, into);
  add_bounds(column, into);
  for (const char* shared : {"--scope", "--max-work", "--timeout", "--max-memory"})
    column.remove_option(column.get_option(shared));
  add_limits(column, into.limits);
}

void refuse_other_words(const CLI::App& column) {
  if (column.remaining().empty()) return;
  std::vector<std::string> names;
  for (const CLI::Option* option : column.get_options()) names.push_back(option->get_name());
  throw CLI::ValidationError(
      fmt::format("{} is not an option of a column\n  hint: a column takes {}",
                  column.remaining().front(), fmt::join(names, ", ")));
}

/// Reads "NAME: POLICY OPTION...".
compare::Column read_column(const std::string& given, const Compare& shared) {
  std::istringstream in(given);
  std::string name, mode;
  std::getline(in, name, ':') >> mode;
  CLI::detail::trim(name);
  const auto policy = semantics::policy_named(mode);
  if (name.empty() || !policy || policy == semantics::PolicyName::concrete)
    throw CLI::ValidationError(
        fmt::format("a name, a colon and a policy must come first\n  hint: --column 'listed: "
                    "summary --sets listed'; the policies are {}",
                    mode_words(Modes::symbolic, ", ")));
  const auto has_name = [&](const compare::Column& other) { return other.shown.name == name; };
  if (semantics::policy_named(name) || std::ranges::any_of(shared.how.columns, has_name))
    throw CLI::ValidationError(fmt::format("{} already names a policy or a column", name));

  task::Settings how = shared.how.how;
  how.mode = {*policy, mode};
  CLI::App column;
  add_column_options(column, how);
  std::vector<std::string> last_first;
  for (std::string word; in >> word;) last_first.insert(last_first.begin(), word);
  column.parse(last_first);
  refuse_other_words(column);
  check_invariant(shared.what, how);
  check_merge(how);
  const bool keeps_flows = column.count_all() == column.count("--sets");
  return {how, {name, mode, recorded_flags(column), keeps_flows}};
}

}  // namespace

void add_columns(CLI::App& command) {
  // The values stay in the parser until settle_columns reads them.
  command
      .add_option_function<std::vector<std::string>>(
          "--column", [](const std::vector<std::string>&) {},
          "Measure a policy with options of its own, such as --sets, --merge, --invariant or "
          "--unwind: 'listed: summary --sets listed'. Without --modes, only the columns are "
          "measured; may be repeated")
      ->type_name("COLUMN")
      ->allow_extra_args(false);
}

void settle_columns(const CLI::App& command, Compare& into) {
  into.how.flags = recorded_flags(command);
  for (const std::string& given : command.get_option("--column")->results()) {
    try {
      into.how.columns.push_back(read_column(given, into));
    } catch (const CLI::ParseError& wrong) {
      throw CLI::ValidationError(fmt::format("--column '{}': {}", given, wrong.what()));
    }
  }
  if (!into.how.columns.empty() && command.count("--modes") == 0) into.how.modes.clear();
}

}  // namespace heapsum::options
