// SPDX-License-Identifier: Apache-2.0
#include <heapsum/options/commands.hpp>

#include <heapsum/options/inputs/contracts.hpp>
#include <heapsum/options/limits.hpp>
#include <heapsum/options/reports.hpp>

namespace heapsum::options {

namespace {

constexpr const char* kRunExamples = R"(Examples:
  heapsum run list.javalite                        show every path with its condition and writes
  heapsum run list.javalite --k 5 -q               show only the totals
  heapsum run list.javalite --where '(not result)' show the paths that can return false
  heapsum run list.javalite --mode lazy --stats    use lazy initialization, and show statistics
  heapsum run list.javalite --path 4 --format dot | dot -Tsvg > path.svg

Exit codes: 0 explored (also if a bound, --timeout or --max-work ended paths; the output says so), 1 wrong usage,
2 the program or heap cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n (Ctrl-C: 130).)";

constexpr const char* kLowerExamples = R"(Examples:
  heapsum lower Foo.class --entry m              lower Foo.m and the code that it reaches
  heapsum lower Foo.java --entry 'p.Foo.m(I)I'   compile Foo first, and choose one overload of m
  heapsum lower Foo.class --entry m > m.javalite && heapsum run m.javalite

Exit codes: 0 printed, 1 wrong usage, 2 there is no such method or a class cannot be read, 6 a bug in heapsum.)";

const std::map<std::string, Format> kRunFormats{{"text", Format::text},
                                                {"json", Format::json},
                                                {"dot", Format::dot},
                                                {"html", Format::html},
                                                {"smt2", Format::smt2}};

void add_list(CLI::App& command, bool& into) {
  command.add_flag("--list-unsupported", into,
                   "Only list the unsupported code that a Java program can reach");
}

/// Nothing is explored with --list-unsupported: what belongs to an exploration is refused beside it.
void check_list(const CLI::App& run, AddSource add_source) {
  CLI::App lower;
  Lower unused;
  add_lower(lower, unused, add_source);
  // The core build lacks that command.
  const auto is_lower = [](const CLI::App* command) { return command->get_name() == "lower"; };
  const std::string hint = run.get_parent()->get_subcommands(is_lower).empty()
                               ? ""
                               : "\n  hint: heapsum lower --help shows the options that apply";
  for (const CLI::Option* option : run.get_options())
    if (!option->empty() && option->get_name() != "--color" &&
        lower.get_option_no_throw(option->get_name()) == nullptr)
      refuse_as_needless(option->get_name(), "--list-unsupported explores nothing" + hint);
}

/// The program of a Java class that says no entry is its main, and runs as `java` runs it.
bool is_java_main(const Run& o) {
  return programs::is_java(o.what.program) && o.what.entry.empty();
}

void check_main(const CLI::App& run, const Run& o) {
  const bool is_main = is_java_main(o);
  if (is_main && o.how.merge != explore::Merge::none)
    throw CLI::ValidationError("--merge: main is run as java runs it, with one input");
  if (is_main && run.count("--mode") > 0 && o.how.mode.policy != semantics::PolicyName::concrete)
    refuse_as_needless("--mode",
                       "main is run as java runs it, with one input\n  hint: --entry C.m "
                       "explores method m of class C");
}

/// A concrete run has its input: what bounds or restricts unknown ones is refused.
void check_concrete(const CLI::App& run, const Run& o) {
  if (!is_java_main(o) && o.how.mode.policy != semantics::PolicyName::concrete) return;
  for (const char* option : {"--k", "--scope", "--max-array-length", "--max-string-length",
                             "--no-symbolic-null", "--no-symbolic-alias"})
    if (run.count(option) > 0)
      refuse_as_needless(option, "a concrete run has one input, and nothing in it is symbolic");
}

void add_exploration(CLI::App& run, Run& into) {
  add_mode(run, into.how.mode, Modes::all);
  add_merge(run, into.how);
  add_sets(run, into.how);
  add_invariant(run, into.how);
  add_tree(run, into.what);
  run.add_flag_callback(
      "--keeps", [&into] { into.what.keeps.emplace(); },
      "In concrete mode, assert the invariants of --assume-method again afterwards. This replays a "
      "counterexample of check --keeps");
  add_contracts(run, into.what);
  add_whole(run, "--max-paths", into.how.budget.max_paths, "Stop after N paths",
            {0, kGreatestCount});
  add_whole(run, "-j,--jobs", into.how.jobs,
            "Explore with N threads; the result is the same. One thread is used with "
            "--max-paths, --max-work, --path, --paths first, --where, --trace, --merge all, "
            "--format html, --report",
            kJobs);
  add_text(run, "--heap", into.heap,
           "Read the input of concrete mode from FILE, in the form that --witness prints", "FILE");
}

constexpr std::uint32_t kFewCases = 4;

void add_cases(CLI::App& run, std::uint32_t& into) {
  into = kFewCases;
  add_whole(run, "--cases", into,
            "With --merge all, show the N shortest merged flows at each merge point (default 4)",
            {0, 1000});
}

void add_paths(CLI::App& run, task::Wish& into) {
  const auto read = [&into](const std::vector<std::string>& words) {
    into.only_failing = words == std::vector<std::string>{"failing"};
    into.excluded = !into.only_failing && words != std::vector<std::string>{"not-excluded"};
    into.first =
        into.excluded ? read_first("--paths", words, ", not-excluded, failing") : std::nullopt;
  };
  run.add_option_function<std::vector<std::string>>(
         "--paths", read,
         "Choose which paths are shown (default all); not-excluded leaves out those that an "
         "assumption excludes, and failing shows only those that end in an error. All are still "
         "explored and counted")
      ->type_name("none|all|first N|not-excluded|failing")
      ->expected(1, 2);
}

void add_shown(CLI::App& run, Run& into) {
  add_reports(run, into, kRunFormats);
  add_cases(run, into.wish.cases);
  run.add_flag("--witness", into.wish.witness, "Show an input heap for each path");
  add_whole(run, "--path", into.wish.only_path, "Show only path N", {1, kGreatestCount});
  run.add_flag("--stats", into.stats,
               "Show statistics: states, solver queries, rules, time and memory");
  run.add_flag("--trace", into.trace, "Print every rule that fires to standard error");
  run.add_flag_callback(
      "-q,--quiet", [&into] { into.wish.first = 0; },
      "Print no paths, only the totals; the same as --paths none");
  add_paths(run, into.wish);
  add_text(
      run, "--where", into.what.question,
      "Show only the paths at whose end EXPR can hold, each with such an input. EXPR is written "
      "like an ensures clause, with result and old: in Javalite, or in JML for a Java source",
      "EXPR");
  run.add_flag("--brief", into.is_brief,
               "Print one line for each path, with the tests in which it differs from the path "
               "before. If a report is in JSON, shorten that instead: leave out decisions, graphs "
               "and the heaps of a summary");
  run.add_flag("-v,--verbose", into.verbose,
               "Show decisions too, long heaps, and the heaps of cut and excluded paths");
  add_progress(run, into.progress);
}

void check_cases(const CLI::App& run, Run& o) {
  const bool is_given = run.count("--cases") > 0;
  if (is_given && o.how.merge != explore::Merge::all)
    throw CLI::ValidationError(
        "--cases needs --merge all\n  hint: an assumed method is shown by its name, without cases");
  const bool is_shown = is_written_as(o, Format::text) || is_written_as(o, Format::json);
  if (is_given && !is_shown) throw CLI::ValidationError("--cases needs --format text or json");
  if (o.format == Format::dot && !is_shown) o.wish.cases = 0;
}

/// Paths are streamed to a page as they are found, and to one page only.
void check_one_page(const Run& o) {
  bool has_page = o.format == Format::html;
  for (const Report<Format>& report : o.reports)
    if (report.kind == Format::html && std::exchange(has_page, true))
      throw CLI::ValidationError(fmt::format(
          "--report: run writes one page only, so it cannot write {} too", report.file));
}

void check_smt(const Run& o) {
  const auto refuse = [](bool is_given, std::string_view what, std::string_view hint) {
    if (is_given)
      throw CLI::ValidationError(
          fmt::format("the format smt2 cannot express {}\n  hint: {}", what, hint));
  };
  constexpr std::string_view kInJson = "--format json has each path as a graph";
  refuse(programs::is_java(o.what.program) && o.what.entry.empty(), "a concrete run of main",
         "name a method with --entry");
  refuse(o.how.mode.policy != semantics::PolicyName::summary, "the paths of this --mode",
         "use --mode summary");
  refuse(o.how.merge != explore::Merge::none, "merged paths", kInJson);
  refuse(o.wish.only_failing, "--paths failing", "the whole summary has the other paths too");
  refuse(!o.wish.excluded, "--paths not-excluded", "the whole summary has the excluded paths too");
  refuse(o.wish.only_path.has_value(), "a single --path",
         "the whole summary has a condition for each path");
}

void check_brief(const Run& o) {
  if (!o.is_brief || is_written_as(o, Format::json)) return;
  if (!is_written_as(o, Format::text))
    refuse_as_needless("--brief", "no report is text or JSON\n  hint: add --format json");
  if (o.verbose) throw CLI::ValidationError("--brief and --verbose exclude each other");
}

void check_question(const Run& o) {
  if (o.what.question.empty()) return;
  if (is_java_main(o)) throw CLI::ValidationError("--where needs --entry for a Java program");
  if (is_written_as(o, Format::smt2) || is_written_as(o, Format::dot))
    throw CLI::ValidationError("--where needs the format text, json or html");
}

void check_keeps(const Run& o) {
  if (o.what.keeps &&
      (o.what.assumed.empty() || o.how.mode.policy != semantics::PolicyName::concrete))
    throw CLI::ValidationError(
        "--keeps needs --assume-method and --mode concrete\n  hint: heapsum check --keeps covers "
        "all inputs");
}

void check_run(const CLI::App& run, Run& o) {
  check_main(run, o);
  check_concrete(run, o);
  check_invariant(o.what, o.how);
  check_merge(o.how);
  check_cases(run, o);
  check_contracts(o.what, o.how);
  check_one_page(o);
  if (is_written_as(o, Format::smt2)) check_smt(o);
  check_brief(o);
  check_question(o);
  check_keeps(o);
  if (o.how.budget.max_paths == 0) warn("--max-paths", "0 stops before the first path");
  if (o.wish.only_path && o.is_quiet())
    refuse_as_needless("--path", "-q and --paths none show no path");
  if (o.wish.only_path && (o.wish.first || !o.wish.excluded))
    throw CLI::ValidationError("--path and --paths exclude each other");
  if (!o.heap.empty() && o.how.mode.policy != semantics::PolicyName::concrete)
    throw CLI::ValidationError("--heap needs --mode concrete");
  if (o.heap == "-" && o.what.program == "-")
    throw CLI::ValidationError("the program and --heap cannot both be read from standard input");
}

}  // namespace

void add_run(CLI::App& run, Run& into, AddSource add_source) {
  run.footer(kRunExamples);
  add_source(run, into.what);
  add_entry(run, into.what);
  add_regions(run, into.what);
  add_k(run, into.how.limits);
  add_bounds(run, into.how);
  add_list(run, into.list_unsupported);
  add_exploration(run, into);
  add_shown(run, into);
  add_limits(run, into.how.limits);
  run.final_callback([&run, &into, add_source] {
    if (into.list_unsupported)
      check_list(run, add_source);
    else
      check_run(run, into);
  });
}

void add_lower(CLI::App& lower, Lower& into, AddSource add_source) {
  lower.footer(kLowerExamples);
  add_source(lower, into.what);
  add_entry(lower, into.what);
  add_output(lower, into.output);
  add_list(lower, into.list_unsupported);
}

}  // namespace heapsum::options
