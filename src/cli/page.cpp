// SPDX-License-Identifier: Apache-2.0
#include "page.hpp"

#include <algorithm>
#include <chrono>
#include <filesystem>
#include <string>

#include <heapsum/apps/testgen/testgen.hpp>
#include <heapsum/apps/view/view.hpp>
#include <heapsum/base/files.hpp>
#include <heapsum/cage/temporary_folder.hpp>

namespace heapsum::cli {

std::vector<report::PageSource> sources_of(const programs::Targets& targets) {
  if (targets.methods.empty()) return {};
  return view::sources(targets.methods.front());
}

std::vector<report::PageTest> tests_of_defects(const programs::Targets& targets,
                                               const report::CheckFindings& findings,
                                               const check::Settings& how) {
  if (findings.defects.empty() || targets.methods.empty() ||
      how.how.invariant == task::Invariant::guard)
    return {};
  const cage::Scratch scratch = cage::temporary_folder();
  testgen::Settings tests{.how = how.how,
                          .cover = testgen::Cover::defects,
                          .running = testgen::Running::no,
                          .trust = how.trust};
  if (targets.java && targets.java->has_contracts()) tests.oracle = testgen::Oracle::contract;
  tests.on_progress = how.on_progress;
  tests.folder = scratch.path();
  const task::Clock::time_point now = task::Clock::now();
  const auto judging = std::chrono::duration_cast<task::Clock::duration>(
      std::chrono::duration<double>(findings.seconds));
  if (const auto end =
          task::deadline_of(how.how.budget.timeout_seconds, now - judging - targets.took))
    tests.latest = std::max(*end, now) + time_for_tests(how);
  auto methods = testgen::tests_of(targets, tests);
  const auto written = testgen::written(targets, methods, tests);
  if (!written) return {};
  std::vector<report::PageTest> all;
  for (const auto& [file, count] : written.value().files)
    if (auto text = read_file(file); text && count > 0)
      all.push_back({std::filesystem::path(file).filename().string(), std::move(text).value()});
  return all;
}

task::Clock::duration time_for_tests(const check::Settings& how) {
  constexpr int kPartOfTimeout = 10;
  const task::Clock::time_point begin;
  return (task::deadline_of(how.how.budget.timeout_seconds, begin).value_or(begin) - begin) /
         kPartOfTimeout;
}

}  // namespace heapsum::cli
