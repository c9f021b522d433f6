// SPDX-License-Identifier: Apache-2.0
#include "shared.hpp"

#include <map>
#include <set>

#include <heapsum/options/reports.hpp>
#include "inputs/project.hpp"
#include "labels.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kScanExamples = R"(Examples:
  heapsum scan .                                     scan the built Maven or Gradle project in this folder
  heapsum scan shop.jar --timeout 600 -o bug-tests   scan a jar, and write a JUnit test for each bug
  heapsum scan src --show bug,null                   also list what fails on a null argument
  heapsum scan . --write-baseline known.json         record today's bugs
  heapsum scan . --baseline known.json --report sarif=scan.sarif

A bug is a failure that accessible constructors, factories and calls lead to without a null argument. A broken law is a wrong result, such as equal objects with different hashes. scan proves nothing.

Exit codes: 0 the scan found no new bug, 10 the scan found a new bug or another finding that --fail-on selects, 5 no method
could be called or a class is newer than the JDK, 1 wrong usage or a failed write, 2 the program or the baseline cannot be
read, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, ScanFormat> kScanFormats{
    {"text", ScanFormat::text}, {"json", ScanFormat::json}, {"sarif", ScanFormat::sarif}};
const std::map<std::string, scan::JUnit> kScanJUnits{
    {"4", scan::JUnit::four}, {"5", scan::JUnit::five}, {"6", scan::JUnit::five}};
const std::map<std::string, scan::Passes> kScanPasses{{"both", scan::Passes::both},
                                                      {"concrete", scan::Passes::concrete},
                                                      {"symbolic", scan::Passes::symbolic}};

void add_scan_reports(CLI::App& command, Scan& into) {
  const CLI::Option* format = add_choice(command, "--format", into.format, kScanFormats,
                                         "Write the result in this format (default text)");
  add_report(command, kScanFormats, [&into, format](std::vector<Report<ScanFormat>> reports) {
    const auto given = format->empty() ? std::optional<ScanFormat>() : std::optional(into.format);
    into.format = take_main_format(reports, given).value_or(into.format);
    into.reports = std::move(reports);
  });
}

}  // namespace

void add_scan(CLI::App& command, Scan& into) {
  command.footer(kScanExamples);
  into.what.purpose = programs::Purpose::judge;
  java_options(into.what).all_classes = true;
  java_options(into.what).jml = jml::Null::by_annotation;
  add_source(command, into.what);
  add_project(command, into.what);
  command.get_option("PROGRAM")->description(
      "A .java or .class file, a folder of these, a jar, the name of a class or package, or the "
      "root of a built Maven or Gradle project");
  // These describe symbolic inputs, and a scan builds its inputs.
  for (const char* name : {"--unknown", "--implementation", "--elements", "--raw-library"})
    command.remove_option(command.get_option(name));
  add_label_options(command, into.labels, "bug");
  add_text(command, "-o,--output", into.tests,
           "Write a JUnit test for each bug and broken law into DIR", "DIR");
  add_choice(command, "--junit", into.junit, kScanJUnits,
             "Write tests for this JUnit version (default 4)");
  add_scan_reports(command, into);
  add_choice(command, "--search", into.how.passes, kScanPasses,
             "Choose how inputs are found (default both)\nconcrete: by seeded calls on a JVM in "
             "the sandbox\nsymbolic: by the solver");
  add_budget(command, into.how.budget);
  add_whole(command, "-j,--jobs", into.how.jobs,
            "Work on N methods in parallel (default: one for each core)", kJobs);
  add_replay(command, into.how.trust, into.what, "bugs");
  command.add_flag("-q,--quiet", into.quiet, kPrintsNoText);
  command.add_flag("-v,--verbose", into.verbose,
                   "List the methods that were not covered, with the reason");
  add_progress(command, into.progress);
  command.final_callback([&into] {
    into.labels.shown.insert(into.labels.failing.begin(), into.labels.failing.end());
    into.how.shown = into.labels.shown;
    if (into.how.passes == scan::Passes::concrete && into.how.trust == jvm::Trust::off)
      throw CLI::ValidationError("--search concrete runs the program, which --replay off forbids");
  });
}

}  // namespace heapsum::options
