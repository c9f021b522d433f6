// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/commands.hpp>

#include <utility>

#include <heapsum/base/split.hpp>

#include <heapsum/options/limits.hpp>
#include <heapsum/options/numbers/bound_list.hpp>
#include <heapsum/options/reports.hpp>
#include "columns.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kCompareExamples = R"(Examples:
  heapsum compare list.javalite --k 1..6                      compare all symbolic modes
  heapsum compare list.javalite --k 1..6 --plot figure.svg    also plot the results
  heapsum compare list.javalite --modes lazy,summary --k 2,4,8 --timeout 600 --format csv -o list.csv
  heapsum compare list.javalite --k 5,20 --estimate           estimate what lazy cannot count
  heapsum compare list.javalite --scope Node=1..6             sweep a scope
  heapsum compare list.javalite tree.javalite --repeat 5 --format latex
  heapsum compare list.javalite --modes summary --column 'listed: summary --sets listed'

Exit codes: 0 compared (also if a bound or a limit on time, work or memory ended paths; the output says so), 1 wrong usage,
2 the program cannot be read or has errors, 5 the system ended a row, 6 a row crashed, 128+n stopped by
signal n after printing what was measured (Ctrl-C: 130).)";

const std::map<std::string, TableFormat> kCompareFormats{
    {"text", TableFormat::text},         {"csv", TableFormat::csv},
    {"json", TableFormat::json},         {"html", TableFormat::html},
    {"markdown", TableFormat::markdown}, {"latex", TableFormat::latex}};

std::vector<task::Mode> all_modes() {
  std::vector<task::Mode> modes;
  for (const semantics::PolicyName policy : semantics::kSymbolicPolicies)
    modes.push_back({policy, std::string(word(policy))});
  return modes;
}

/// In the order of the policies, however they are given.
std::vector<task::Mode> read_modes(const std::string& text) {
  std::map<semantics::PolicyName, std::string> named;
  for (const std::string& name : split_at(text, ",")) {
    const auto policy = semantics::policy_named(name);
    if (!policy || policy == semantics::PolicyName::concrete)
      throw CLI::ValidationError(
          fmt::format("--modes: '{}' is not one of {}", name, mode_words(Modes::symbolic, ", ")));
    named.emplace(*policy, name);
  }
  std::vector<task::Mode> modes;
  for (const auto& [policy, name] : named) modes.push_back({policy, name});
  return modes;
}

std::vector<std::uint32_t> read_bounds(const std::string& option, const std::string& text,
                                       std::optional<std::uint32_t> unbounded = {}) {
  auto bounds = read_bound_list(text, unbounded);
  if (!bounds) throw CLI::ValidationError(option + ": " + bounds.error());
  return std::move(bounds).value();
}

/// Returns every combination of the bounds of the classes.
std::vector<compare::Scope> read_scopes(const std::vector<std::string>& all) {
  constexpr std::size_t kMostScopes = 1000;
  std::map<std::string, std::vector<std::uint32_t>> counts;
  for (const std::string& given : all) {
    const auto [name, text] = split_scope(given);
    const std::string option = "--scope " + given;
    if (text.find("..") == std::string::npos && text.find(',') == std::string::npos)
      counts[name] = {static_cast<std::uint32_t>(read_whole(option, text, {}))};
    else
      counts[name] = read_bounds(option, text);
  }
  std::vector<compare::Scope> scopes(1);
  for (const auto& [name, list] : counts) {
    if (scopes.size() * list.size() > kMostScopes)
      throw CLI::ValidationError(
          fmt::format("--scope: there are more than {} combinations", kMostScopes));
    for (const compare::Scope& others : std::exchange(scopes, {}))
      for (const std::uint32_t count : list) scopes.emplace_back(others).emplace(name, count);
  }
  return scopes;
}

/// Replaces the --scope of other commands.
void add_scopes(CLI::App& command, compare::Settings& into) {
  command.remove_option(command.get_option("--scope"));
  command
      .add_option_function<std::vector<std::string>>(
          "--scope",
          [&into](const std::vector<std::string>& all) {
            into.scopes = read_scopes(all);
            into.how.limits.scope = into.scopes.front();
          },
          "Allow at most N input objects of class C; * stands for all other classes; may be "
          "repeated. C=1..6 or C=1,2,4 "
          "runs with each bound; without --k, k then grows with the scope")
      ->type_name("C=N")
      ->allow_extra_args(false);
}

void settle_comparison(const CLI::App& command, Compare& into) {
  const bool is_sweep = into.how.scopes.size() > 1;
  if (is_sweep && command.count("--k") == 0) into.how.ks.clear();
  into.stats = command.count("--stats") > 0;
  settle_columns(command, into);
  if (is_written_as(into, TableFormat::html) && (is_sweep || !into.what.more.empty()))
    throw CLI::ValidationError("the html format shows one program with one scope");
  if (!into.plot.empty() && is_sweep)
    throw CLI::ValidationError("--plot draws against k, so it takes one scope");
  if (!into.plot.empty() && into.how.ks == std::vector{semantics::kUnbounded})
    throw CLI::ValidationError("--plot draws against k, so --k needs a number besides none");
}

}  // namespace

void add_compare(CLI::App& compare, Compare& into, AddSource add_source) {
  compare.footer(kCompareExamples);
  add_source(compare, into.what);
  add_entry(compare, into.what);
  compare.add_option("MORE", into.what.more, "Further programs, for the same table")->type_name("");
  add_bounds(compare, into.how.how);
  add_scopes(compare, into.how);
  add_whole(compare, "--repeat", into.how.repeat,
            "Run each row N times, and show the median, minimum and maximum of its processor time",
            {1, 1000});
  compare.add_flag("--estimate", into.how.estimates,
                   "Estimate the number of paths in each row that a lazy policy does not finish");
  compare.callback([&compare, &into] { settle_comparison(compare, into); });
  into.how.modes = all_modes();
  compare
      .add_option_function<std::string>(
          "--modes", [&into](const std::string& text) { into.how.modes = read_modes(text); },
          "Compare these policies, out of " + mode_words(Modes::symbolic, ", ") + " (default all)")
      ->type_name("MODE,...");
  add_columns(compare);
  into.how.ks = {1, 2, 3};
  compare
      .add_option_function<std::string>(
          "--k",
          [&into](const std::string& text) {
            into.how.ks = read_bounds("--k", text, semantics::kUnbounded);
          },
          "Run with each of these bounds on the number of fields that lead to an input object: 3, "
          "1..6 or 1,2,4 (default 1..3); none stands for no bound, and is not plotted")
      ->type_name("N|N..N|N,...");
  add_whole(compare, "-j,--jobs", into.how.how.jobs,
            "Measure N rows at a time. The counts are the same, but rows may slow each other down",
            kJobs);
  add_reports(compare, into, kCompareFormats);
  add_text(compare, "--plot", into.plot,
           "Plot time and path counts against k, as a PNG or PDF if the name ends so; this needs "
           "gnuplot",
           "FILE.svg");
  compare.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  add_progress(compare, into.progress);
  add_sets(compare, into.how.how);
  add_limits(compare, into.how.how.limits);
}

}  // namespace heapsum::options
