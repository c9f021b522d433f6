// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/commands.hpp>

#include <heapsum/base/shell_word.hpp>

#include <heapsum/options/reports.hpp>

namespace heapsum::options {

namespace {

constexpr const char* kDiffExamples = R"(Examples:
  heapsum diff list.javalite                   compare lazy with summary, at k 3
  heapsum diff list.javalite --k 2 --unwind 9  allow up to 9 iterations and nested calls
  heapsum diff list.javalite --left lazier#    compare lazier# with summary
  heapsum diff list.javalite --right lazier    compare lazy with lazier
  heapsum diff list.javalite --accept unwind   exit 0 if they agree within the bounds
  heapsum diff list.javalite --k 99 --sample 50  compare only 50 sampled paths
  heapsum diff list.javalite --k 9 --certify   let Z3 check the summary, without lazy
  heapsum diff --random 1000 --seed 7 -j 4     compare them on generated programs
  heapsum diff --random 1000 --published-rule  find a counterexample to the paper's rule

Exit codes: 0 related or certified within --k, --scope and the bounds that --accept names, 10 a disagreement,
5 inconclusive (another bound cut paths, or --timeout, --max-work or the solver left pairs undecided), 1 wrong usage,
2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, Format> kDiffFormats{{"text", Format::text}, {"json", Format::json}};

/// The policies that can stand on the sides of a comparison.
const std::map<std::string, semantics::PolicyName> kSides = [] {
  std::map<std::string, semantics::PolicyName> sides;
  for (const semantics::PolicyName policy : semantics::kSymbolicPolicies)
    sides.emplace(word(policy), policy);
  return sides;
}();

void add_series(CLI::App& command, diff::Series& into) {
  command.get_option("PROGRAM")->required(false);
  add_whole(command, "--random", into.count,
            "Compare on N generated programs instead of PROGRAM, and shrink the first that "
            "disagrees. All bounds are accepted, "
            "--timeout is off unless given, and --max-work limits each program, to 200000 units "
            "unless given",
            {1, kGreatestBound});
  add_whole(command, "--seed", into.seed,
            "Seed the programs of --random and the paths of --sample with N (default 0)",
            {0, kGreatestCount});
  add_text(
      command, "--counterexample", into.file,
      "Write the shrunk program of --random to FILE (default: disagreement-SEED-NUMBER.javalite)",
      "FILE");
}

/// Returns the command line without the options that change no byte of a certificate.
std::string repeating_command(const CLI::App& command) {
  constexpr auto kOmitted =
      std::to_array<std::string_view>({"--certificate", "--certify", "--color", "--format",
                                       "--jobs", "--output", "--progress", "--quiet", "--report"});
  std::string line = "heapsum diff";
  for (const CLI::Option* option : command.get_options()) {
    if (option->empty() || std::ranges::count(kOmitted, option->get_name()) > 0) continue;
    const bool is_flag = option->get_items_expected_max() == 0;
    if (is_flag) line += ' ' + option->get_name();
    for (const std::string& value : is_flag ? CLI::results_t{} : option->results())
      line += (option->get_positional() ? " " : ' ' + option->get_name() + ' ') + shell_word(value);
  }
  return line;
}

void settle_series(const CLI::App& command, Diff& into) {
  const auto refuse = [&](std::initializer_list<const char*> names, const char* why) {
    for (const char* name : names)
      if (command.count(name) > 0) throw CLI::ValidationError(fmt::format("{} {}", name, why));
  };
  if (!into.certificate.empty()) {
    refuse({"--random"}, "and --certificate exclude each other");
    if (into.certificate == into.output ||
        std::ranges::count(into.reports, into.certificate, &Report<Format>::file) > 0)
      throw CLI::ValidationError(
          fmt::format("--certificate: a report goes to {} already", into.certificate));
    into.how.certifies = true;
    into.how.command = repeating_command(command);
  }
  if (into.how.certifies)
    refuse({"--left", "--right", "--sample"}, "and --certify exclude each other");
  into.how.seed = into.series.seed;
  if (into.series.count == 0) {
    refuse({"--counterexample"}, "needs --random N");
    if (into.how.samples == 0) refuse({"--seed"}, "needs --random N or --sample N");
    if (command.count("PROGRAM") == 0)
      throw CLI::ValidationError("PROGRAM is required, or --random N");
    return;
  }
  refuse({"PROGRAM", "--entry", "--assume-method"}, "and --random exclude each other");
  task::Settings& how = into.how.how;
  if (how.limits.scope.size() > how.limits.scope.count("*"))
    throw CLI::ValidationError("--scope: generated programs take only '*=N'");
  if (command.count("--timeout") == 0) how.budget.timeout_seconds = 0;
}

void settle_invariant(const CLI::App& command, Diff& into) {
  if (into.how.how.invariant != task::Invariant::unfold) return;
  if (into.how.certifies)
    throw CLI::ValidationError(
        "a certificate cannot state the folded calls of --invariant unfold\n  hint: without "
        "--certify and --certificate, diff compares the "
        "unfolding with lazy initialization");
  for (const char* name : {"--random", "--sample", "--left", "--right", "--published-rule"})
    if (command.count(name) > 0)
      throw CLI::ValidationError(fmt::format("{} and --invariant unfold exclude each other", name));
  if (into.how.how.limits.k == semantics::kUnbounded)
    throw CLI::ValidationError(
        "--k none: lazy initialization needs a bound on the levels of the invariant");
  check_invariant(into.what, into.how.how);
}

}  // namespace

void add_diff(CLI::App& diff, Diff& into, AddSource add_source) {
  diff.footer(kDiffExamples);
  add_source(diff, into.what);
  add_entry(diff, into.what);
  add_k(diff, into.how.how.limits);
  add_bounds(diff, into.how.how);
  add_choice(
      diff, "--left", into.how.left, kSides,
      "Choose the policy whose states must be represented: lazy, lazier or lazier# (default lazy)");
  add_choice(diff, "--right", into.how.right, kSides,
             "Choose the policy whose states represent them; it must not decide earlier (default "
             "summary)");
  diff.add_flag("--published-rule", into.how.has_published_rule,
                "Let the summary initialize fields by the paper's published rule, which loses "
                "writes through aliases");
  add_accept(diff, into.how.accepted,
             "Report the policies as related within bounds, with exit code 0, if only these bounds "
             "cut paths");
  add_whole(diff, "-j,--jobs", into.how.how.jobs, "Compare on N threads; the result is the same",
            kJobs);
  add_sets(diff, into.how.how);
  static const std::map<std::string, task::Invariant> kInvariants{
      {"run", task::Invariant::run}, {"unfold", task::Invariant::unfold}};
  add_choice(diff, "--invariant", into.how.how.invariant, kInvariants,
             "Choose how the summary assumes the invariant of --assume-method (default run). With "
             "unfold, compare the flows and "
             "results of the paths, on inputs of up to --k levels");
  add_whole(diff, "--sample", into.how.samples,
            "Compare only N sampled paths, which works at any --k, and exit with 0 if they agree",
            {1, kGreatestBound});
  diff.add_flag("--certify", into.how.certifies,
                "Let Z3 check that the summary is exact, instead of comparing it with lazy. This "
                "works at any --k, and does not trust heapsum's own solver");
  add_text(diff, "--certificate", into.certificate,
           "Do as --certify does, and write the paths, their witnesses and the queries to FILE in "
           "SMT-LIB, for any solver to check",
           "FILE");
  add_series(diff, into.series);
  diff.callback([&diff, &into] {
    settle_series(diff, into);
    settle_invariant(diff, into);
  });
  add_reports(diff, into, kDiffFormats);
  diff.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  add_progress(diff, into.progress);
}

}  // namespace heapsum::options
