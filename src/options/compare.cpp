// SPDX-License-Identifier: Apache-2.0
#include "compare.hpp"

#include <utility>

#include "limits.hpp"
#include "numbers/bound_list.hpp"
#include "reports.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kCompareExamples = R"(Examples:
  heapsum compare list.javalite --k 1..6                      compare all symbolic modes
  heapsum compare list.javalite --k 1..6 --plot figure.svg    also plot the results
  heapsum compare list.javalite --modes lazy,summary --k 2,4,8 --timeout 600 --format csv -o list.csv

Exit codes: 0 compared (also if --timeout, --max-work or a bound ended paths; the output says so), 1 wrong usage,
2 the program cannot be read or has errors, 6 a row ran out of memory or hit a bug in heapsum, 128+n stopped by
signal n after printing what was measured (Ctrl-C: 130).)";

const std::map<std::string, TableFormat> kCompareFormats{{"text", TableFormat::text},
                                                         {"csv", TableFormat::csv},
                                                         {"json", TableFormat::json},
                                                         {"html", TableFormat::html}};

std::vector<task::Mode> all_modes() {
  std::vector<task::Mode> modes;
  for (const semantics::PolicyName policy : semantics::kSymbolicPolicies)
    modes.push_back({policy, std::string(word(policy))});
  return modes;
}

/// In the order of the policies, however they are given.
std::vector<task::Mode> read_modes(const std::string& text) {
  std::map<semantics::PolicyName, std::string> named;
  for (const std::string& name : split_at_commas(text)) {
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

std::vector<std::uint32_t> read_ks(const std::string& text) {
  auto ks = read_bound_list(text);
  if (!ks) throw CLI::ValidationError("--k: " + ks.error());
  return std::move(ks).value();
}

}  // namespace

void add_compare(CLI::App& compare, Compare& into) {
  compare.footer(kCompareExamples);
  add_program(compare, into.what);
  add_bounds(compare, into.how.how);
  into.how.modes = all_modes();
  compare
      .add_option_function<std::string>(
          "--modes", [&into](const std::string& text) { into.how.modes = read_modes(text); },
          "Compare these policies, out of " + mode_words(Modes::symbolic, ", ") + " (default all)")
      ->type_name("MODE,...");
  into.how.ks = {1, 2, 3};
  compare
      .add_option_function<std::string>(
          "--k", [&into](const std::string& text) { into.how.ks = read_ks(text); },
          "Run with each of these bounds on the number of fields that lead to an input object: 3, "
          "1..6 or 1,2,4 (default 1..3)")
      ->type_name("N|N..N|N,...");
  add_whole(compare, "-j,--jobs", into.how.how.jobs,
            "Measure N rows at a time. The counts are the same, but rows may slow each other down",
            kJobs);
  add_reports(compare, into, kCompareFormats);
  add_text(compare, "--plot", into.plot, "Plot time and path counts against k; this needs gnuplot",
           "FILE.svg");
  compare.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  add_progress(compare, into.progress);
  add_limits(compare, into.how.how.limits);
}

}  // namespace heapsum::options
