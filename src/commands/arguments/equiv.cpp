// SPDX-License-Identifier: Apache-2.0
#include "shared.hpp"

#include <algorithm>
#include <array>

#include <heapsum/options/reports.hpp>

namespace heapsum::options {

namespace {

constexpr const char* kEquivExamples = R"(Examples:
  heapsum equiv old/List.java new/List.java           compare the methods that changed
  heapsum equiv old new --inputs built                can any sequence of public calls differ?
  heapsum equiv old.jar new.jar --accept k,unwind     exit 0 if equivalent within these bounds
  heapsum equiv --git main src/main/java --tests out  compare with a revision, and write tests
  heapsum equiv List.java --entry List.size=count     compare two methods of one program

Exit codes: 0 equivalent, or equivalent within the bounds that --accept names, 10 a difference was found and replayed on both
versions, 5 inconclusive (something was not explored or not compared; the output lists the reasons), 1 wrong usage, 2 a version
cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, EquivFormat> kEquivFormats{
    {"text", EquivFormat::text},   {"json", EquivFormat::json},
    {"sarif", EquivFormat::sarif}, {"junit-xml", EquivFormat::junit_xml},
    {"dot", EquivFormat::dot},     {"html", EquivFormat::html}};
const std::map<std::string, equiv::Compared> kCompared{{"all", equiv::Compared::all},
                                                       {"result", equiv::Compared::result}};
const std::map<std::string, bool> kFailingDifferences{{"all", false}, {"bug", true}};
const std::map<std::string, bool> kInputsOfEquiv{{"any", false}, {"built", true}};
const std::map<std::string, bool> kRaising{{"auto", true}, {"fixed", false}};
const std::map<std::string, testgen::JUnit> kJUnitOfEquiv{
    {"4", testgen::JUnit::four}, {"5", testgen::JUnit::five}, {"6", testgen::JUnit::five}};

void accept_bounds(const std::vector<std::string>& words, equiv::Settings& into) {
  const std::map<std::string, bool*> bounds{{"k", &into.accepted.heaps},
                                            {"unwind", &into.accepted.rounds},
                                            {"arrays", &into.accepted.arrays},
                                            {"calls", &into.are_calls_accepted}};
  for (const std::string& word : words) {
    if (!bounds.contains(word))
      throw CLI::ValidationError(
          fmt::format("--accept: '{}' is not one of k, unwind, arrays, calls", word));
    *bounds.at(word) = true;
  }
}

void add_versions(CLI::App& command, equiv::Sources& into) {
  add_program(command, into.before);
  command.remove_option(command.get_option("--raw-library"));
  command.get_option("PROGRAM")->description(
      "The old version: a Javalite, .java or .class file, a folder of sources or classes, a jar, "
      "or a built "
      "project. With --git, the new version");
  command.add_option("NEW", into.after, "The new version, of the same language")->type_name("");
  command.get_option("--entry")
      ->description(
          "Compare only method m of class C, or compare it with method g of the new version "
          "(default: each "
          "non-private method whose code or callees changed)")
      ->type_name("C.m[=D.g]");
  add_text(command, "--git", into.revision,
           "Compare PROGRAM with the same file or folder in this Git revision", "REV");
}

void add_comparing(CLI::App& command, Equiv& into) {
  constexpr Interval kCalls{0, 4};
  equiv::Settings& how = into.how;
  add_choice(command, "--compare", how.compared, kCompared,
             "Choose what is compared (default all)\nall: the outcome, the result, the heap and "
             "the printed "
             "output\nresult: the outcome and the result, with the new objects that it reaches");
  command
      .add_option("--ignore-field", how.ignored,
                  "Do not compare field f of class C; may be repeated")
      ->type_name("[C.]f")
      ->allow_extra_args(false);
  add_whole(command, "--calls", how.calls,
            "Where the fields of a Java class differ, compare the results of a constructor "
            "followed by up to N "
            "calls (default 2)",
            kCalls);
  add_k(command, how.how.limits);
  add_bounds(command, how.how);
  add_choice(command, "--bounds", into.are_raised, kRaising,
             "Choose whether bounds are raised (default: without any given bound, auto for about a "
             "second per "
             "method)\nauto: raise --k, --unwind and --max-array-length, unless they are given, "
             "until a method is "
             "decided or a limit is reached\nfixed: raise none");
  command
      .add_option_function<std::vector<std::string>>(
          "--accept", [&how](const std::vector<std::string>& words) { accept_bounds(words, how); },
          "Report a method as equivalent within bounds, with exit code 0, if only these bounds "
          "left something "
          "out; k includes --scope")
      ->type_name("k,unwind,arrays,calls")
      ->delimiter(',')
      ->allow_extra_args(false);
  add_whole(command, "-j,--jobs", how.how.jobs,
            "Work on N methods in parallel; the result is the same", kJobs);
}

void add_built_inputs(CLI::App& command, Equiv& into) {
  only_for_java(
      add_choice(
          command, "--inputs", into.how.has_built_inputs, kInputsOfEquiv,
          "Choose the objects that a Java method gets (default any)\nany: every object of its "
          "types, also a malformed one\nbuilt: those that sequences of public calls build. It "
          "is for classes that store elements and do not look into them, and their fields may "
          "differ"),
      into.what.before);
  only_for_java(command
                    .add_option("--exclude", into.how.excluded,
                                "With --inputs built, do not compare the classes or methods that "
                                "match; may be repeated")
                    ->type_name("PATTERN")
                    ->allow_extra_args(false),
                into.what.before);
}

void settle_built_inputs(const CLI::App& command, const equiv::Settings& how) {
  if (!how.has_built_inputs && !how.excluded.empty())
    throw CLI::ValidationError("--exclude needs --inputs built");
  for (const char* name : {"--entry", "--ignore-field", "--assume-method", "--unknown", "--calls"})
    if (how.has_built_inputs && command.count(name) > 0)
      throw CLI::ValidationError(fmt::format("--inputs built and {} exclude each other", name));
  if (how.has_built_inputs && how.compared != equiv::Compared::all)
    throw CLI::ValidationError("--inputs built and --compare result exclude each other");
}

void settle_versions(equiv::Sources& what) {
  std::string& entry = what.before.entry;
  if (const std::size_t equals = entry.find('='); equals != std::string::npos) {
    if (equals == 0 || equals + 1 == entry.size())
      throw CLI::ValidationError(
          fmt::format("--entry: '{}' is not of the form C.m or C.m=D.g", entry));
    what.other_entry = entry.substr(equals + 1);
    entry.resize(equals);
  }
  if (!what.revision.empty() && !what.after.empty())
    throw CLI::ValidationError("--git: the revision is the old version, so name only the new one");
  if (what.revision.empty() && what.after.empty() && what.other_entry.empty())
    throw CLI::ValidationError(
        "there is nothing to compare with\n  hint: name a second version, or use --git REV or "
        "--entry C.f=C.g");
}

void settle_raising(const CLI::App& command, Equiv& into) {
  const auto is_given = [&](const char* name) { return command.count(name) > 0; };
  into.how.is_raising_brief =
      std::ranges::none_of(std::array{"--bounds", "--k", "--scope", "--unwind",
                                      "--max-array-length", "--max-string-length"},
                           is_given);
  if (into.are_raised || into.how.is_raising_brief) into.how.raised = bounds_not_given(command);
}

}  // namespace

void add_equiv(CLI::App& command, Equiv& into) {
  command.footer(kEquivExamples);
  add_versions(command, into.what);
  add_comparing(command, into);
  add_built_inputs(command, into);
  add_replay(command, into.how.trust, into.what.before, "differences");
  only_for_java(
      add_choice(command, "--fail-on", into.how.needs_calls, kFailingDifferences,
                 "Choose the differences that give exit code 10 (default all)\nbug: those that "
                 "calls reach without a null argument; the others are inconclusive"),
      into.what.before);
  add_second_opinion(command, into.how.has_second_opinion);
  only_for_java(add_text(command, "--tests", into.tests,
                         "Write a JUnit test for each difference into DIR. It passes on the old "
                         "version and fails on the new",
                         "DIR"),
                into.what.before);
  add_choice(command, "--junit", into.junit, kJUnitOfEquiv,
             "Write tests for this version of JUnit (default 4)");
  add_reports(command, into, kEquivFormats);
  command.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  command.add_flag("-v,--verbose", into.verbose,
                   "Show each difference in full, and the facts that were proved");
  add_progress(command, into.progress);
  command.final_callback([&command, &into] {
    settle_versions(into.what);
    settle_built_inputs(command, into.how);
    settle_raising(command, into);
    into.how.admits_all_calls = admits_all_walks(command);
  });
}

}  // namespace heapsum::options
