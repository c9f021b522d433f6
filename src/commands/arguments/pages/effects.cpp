// SPDX-License-Identifier: Apache-2.0
#include "../shared.hpp"

#include <heapsum/options/inputs/contracts.hpp>
#include <heapsum/options/limits.hpp>
#include <heapsum/options/reports.hpp>

namespace heapsum::options {

namespace {

constexpr const char* kEffectsExamples = R"(Examples:
  heapsum effects stack.javalite --entry Stack.push                       show what push changes
  heapsum effects List.java --entry add --k 2 --path 2                    show one path of a Java method
  heapsum effects List.java --entry add --format dot | dot -Tsvg > a.svg  draw the effects

Exit codes: 0 explored (also if a bound, --timeout or --max-work ended paths; the output says so), 1 wrong usage,
2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n (Ctrl-C: 130).)";

const std::map<std::string, Format> kEffectsFormats{
    {"text", Format::text}, {"json", Format::json}, {"dot", Format::dot}};

}  // namespace

void add_effects(CLI::App& effects, Effects& into) {
  effects.footer(kEffectsExamples);
  add_program(effects, into.what);
  add_regions(effects, into.what);
  add_k(effects, into.how.how.limits);
  add_bounds(effects, into.how.how);
  add_mode(effects, into.how.how.mode, Modes::symbolic);
  add_merge(effects, into.how.how);
  add_sets(effects, into.how.how);
  add_invariant(effects, into.how.how);
  add_contracts(effects, into.what);
  add_whole(effects, "--path", into.how.only_path, "Show only path N", {1, kGreatestCount});
  add_reports(effects, into, kEffectsFormats);
  effects.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  add_progress(effects, into.progress);
  add_limits(effects, into.how.how.limits);
  effects.final_callback([&into] {
    if (programs::is_java(into.what.program) && into.what.entry.empty())
      throw CLI::ValidationError(
          "--entry is required: it names the method whose effects are shown");
    if (into.how.how.invariant == task::Invariant::unfold)
      throw CLI::ValidationError(
          "--invariant unfold is for run, check, view, compare and diff\n  hint: run shows the "
          "writes of each of its paths");
    check_invariant(into.what, into.how.how);
    check_merge(into.how.how);
    check_contracts(into.what, into.how.how);
  });
}

}  // namespace heapsum::options
