// SPDX-License-Identifier: Apache-2.0
#include "shared.hpp"

#include <map>

#include <heapsum/options/inputs/contracts.hpp>
#include "inputs/project.hpp"

namespace heapsum::options {

namespace {

constexpr const char* kTestgenExamples = R"(Examples:
  heapsum testgen Foo.java                              write JUnit 4 tests to heapsum-tests/FooTest.java
  heapsum testgen Foo.class --entry add --junit 5 -o src/test/java
  heapsum testgen p.Foo -cp classes --cover paths --k 2
  heapsum testgen Foo.java --defects fail               tests of defects fail until the defects are fixed
  heapsum testgen Foo.java --oracle contract            inputs satisfy the JML contract, and tests assert it
  heapsum testgen list.javalite                         write the program with its tests to heapsum-tests/list-tests.javalite

Java tests are compiled and run if JUnit is installed. A test that does not end as expected is left out, with the reason.

Exit codes: 0 the tests are written and ended as expected, 5 they were not run, or a limit left none,
1 wrong usage, 2 the program cannot be read or has errors, 6 a bug in heapsum, 128+n stopped by signal n.)";

const std::map<std::string, testgen::Cover> kCovers{{"paths", testgen::Cover::paths},
                                                    {"branches", testgen::Cover::branches},
                                                    {"defects", testgen::Cover::defects}};
const std::map<std::string, testgen::JUnit> kJUnits{
    {"4", testgen::JUnit::four}, {"5", testgen::JUnit::five}, {"6", testgen::JUnit::five}};
const std::map<std::string, testgen::Expected> kExpected{{"expect", testgen::Expected::exception},
                                                         {"fail", testgen::Expected::success}};
const std::map<std::string, testgen::Oracle> kOracles{{"outcome", testgen::Oracle::outcome},
                                                      {"contract", testgen::Oracle::contract}};
const std::map<std::string, bool> kTestBounds{{"auto", true}, {"fixed", false}};

}  // namespace

void add_testgen(CLI::App& testgen, Testgen& into) {
  testgen.footer(kTestgenExamples);
  into.what.purpose = programs::Purpose::judge;
  add_program(testgen, into.what);
  add_project(testgen, into.what);
  add_regions(testgen, into.what);
  add_methods(testgen, into.how.how, into.of_class, "Generate tests for");
  add_invariant(testgen, into.how.how);
  add_bounds(testgen, into.how.how);
  add_k(testgen, into.how.how.limits);
  add_choice(testgen, "--bounds", into.how.raised.heaps, kTestBounds,
             "Choose whether bounds are raised (default fixed)\nauto: raise --k, --unwind and "
             "--max-array-length, unless they are given, until each branch is taken or a limit is "
             "reached\nfixed: raise none");
  add_choice(testgen, "--cover", into.how.cover, kCovers,
             "Write a test for each path, a few tests that take each branch, or a test for "
             "each defect "
             "(default branches)");
  only_for_java(add_choice(testgen, "--junit", into.how.junit, kJUnits,
                           "Write Java tests for JUnit 4, 5 or 6 (default 4)"),
                into.what);
  only_for_java(add_choice(testgen, "--defects", into.how.defects, kExpected,
                           "Choose whether the Java test of a defect expects the exception "
                           "or fails because of it (default expect)"),
                into.what);
  only_for_java(add_choice(testgen, "--oracle", into.how.oracle, kOracles,
                           "Choose what Java tests assert: the method's current outcome, or its "
                           "JML contract (default outcome)"),
                into.what);
  add_nullable(testgen, into.what);
  add_text(testgen, "-o,--output", into.how.folder,
           "Write the tests into DIR (default heapsum-tests)", "DIR");
  testgen.add_flag_callback(
      "--no-run", [&into] { into.how.running = testgen::Running::no; },
      "Write the tests but run neither them nor the program");
  add_replay(testgen, into.how.trust, into.what, "tests");
  testgen.add_flag("-q,--quiet", into.quiet, "Print nothing but errors");
  add_progress(testgen, into.progress);
  testgen.final_callback([&testgen, &into] {
    check_methods(testgen, into.how.how, into.what.entry, into.of_class);
    if (into.how.raised.any()) into.how.raised = bounds_not_given(testgen);
    if (into.how.how.invariant == task::Invariant::guard)
      throw CLI::ValidationError(
          "--invariant guard: merged states do not tell which branches a test takes");
    if (into.how.how.invariant == task::Invariant::unfold)
      throw CLI::ValidationError(
          "--invariant unfold is for run, check, view, compare and diff\n  hint: run --witness "
          "gives an input for each of its paths");
    if (!programs::may_be_java(into.what.program)) into.how.defects = testgen::Expected::exception;
    const bool by_contract = into.how.oracle == testgen::Oracle::contract;
    if (java_options(into.what).jml && !by_contract)
      throw CLI::ValidationError("--nullable-by-default needs --oracle contract");
    if (by_contract && !java_options(into.what).jml)
      java_options(into.what).jml = jml::Null::by_annotation;
    check_invariant(into.what, into.how.how);
    if (into.how.trust == jvm::Trust::off) into.how.running = testgen::Running::no;
  });
}

}  // namespace heapsum::options
