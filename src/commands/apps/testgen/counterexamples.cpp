// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/testgen/counterexamples.hpp>

#include <algorithm>
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/generated_files.hpp>
#include <heapsum/cage/temporary_folder.hpp>
#include <heapsum/report/describe.hpp>

#include "calls/call_tests.hpp"
#include "method.hpp"

namespace heapsum::testgen {

namespace {

constexpr std::uint64_t kStepsOfCounterexample = 2'000'000;

/// Overloaded methods have one name.
bool is_entry_of(const report::Defect& d, const programs::Target& target) {
  return target.front_end()->entry() == d.entry &&
         (!java_of(target) ||
          d.scenario.call.method.descriptor == java_of(target)->entry_descriptor);
}

MethodTests tests_of_defects_in(const programs::Target& target,
                                const std::vector<report::Defect>& defects) {
  MethodTests made;
  made.entry = syntax::entry_name(target.program);
  for (const report::Defect& d : defects) {
    if (!d.input || !d.scenario.statements.empty() || !is_entry_of(d, target)) continue;
    const auto input = report::resolve(target.program, *d.input);
    auto ran =
        input ? run(target.program, input.value(), {}, kStepsOfCounterexample) : std::nullopt;
    if (!ran || !semantics::is_error(ran->kind) || is_unseen(target, ran->kind)) continue;
    std::string name = name_of(target.program, *ran, d.condition, returns_of(target));
    made.tests.push_back({std::move(name), d.condition, input.value(), *std::move(ran)});
  }
  tell_apart(made.tests);
  return made;
}

/// The class of the exception may be private, so the test compares its name.
CallTest test_of_reached(const report::Defect& d) {
  java::TestMethod test{.name = "calls_throw",
                        .comment = {fmt::format("{}: {}", report::shown(d.where), title(d))},
                        .statements = {"Throwable thrown = assertThrows(Throwable.class, () -> {"}};
  for (const std::string& statement : d.scenario.statements)
    test.statements.push_back("  " + statement);
  test.statements.insert(test.statements.end(),
                         {"});", fmt::format("assertEquals(\"{}\", thrown.getClass().getName());",
                                             d.scenario.outcome.exception)});
  return {.source = std::move(test), .is_defect = true};
}

}  // namespace

std::vector<report::PageTest> tests_of_counterexamples(const programs::Targets& targets,
                                                       const std::vector<report::Defect>& defects) {
  if (defects.empty() || targets.methods.empty()) return {};
  std::vector<MethodTests> methods;
  methods.reserve(targets.methods.size());
  for (const programs::Target& target : targets.methods)
    methods.push_back(tests_of_defects_in(target, defects));
  CallTests calls{.is_measured = false};
  for (const report::Defect& d : defects)
    if (!d.scenario.statements.empty() && !d.scenario.outcome.exception.empty())
      calls.tests.push_back(test_of_reached(d));
  const cage::Scratch scratch = cage::temporary_folder();
  const bool has_contracts = targets.java && targets.java->has_contracts();
  const Settings settings{.cover = Cover::defects,
                          .oracle = has_contracts ? Oracle::contract : Oracle::outcome,
                          .running = Running::no,
                          .trust = jvm::Trust::off,
                          .folder = scratch.path()};
  const auto files = written(targets, methods, settings, calls.tests.empty() ? nullptr : &calls);
  if (!files) return {};
  std::vector<report::PageTest> all;
  for (const auto& [file, count] : files.value().files)
    if (const auto text = read_file(file))  // the woven classes are a folder
      all.push_back({std::filesystem::path(file).filename(), without_checksum(text.value())});
  return all;
}

}  // namespace heapsum::testgen
