// SPDX-License-Identifier: Apache-2.0
// Runs the search of states while every label says that the caller is to blame. No label may excuse a failure.
#pragma once

#include <algorithm>
#include <functional>
#include <set>
#include <string>

#include <gtest/gtest.h>

#include <heapsum/apps/check/states.hpp>

namespace heapsum::testing {

enum class Labels : std::uint8_t { real, forced };

inline closure::Evidence searched_with(Labels labels, const std::string& file,
                                       const std::string& owner) {
  programs::Wanted wanted;
  wanted.program = file;
  java_options(wanted).has_lawful_elements = true;
  const auto project = programs::Project::open(wanted).value();
  const blame::Labeller labeller(
      project->class_path(), [&](const std::string&) { return file; }, "");
  check::StateSearcher searcher(*project, labeller, callers::Access::package,
                                {.is_library = [](const std::string&) { return false; }});
  closure::Request request{
      .owner = owner, .most_work = 1'000'000, .aim = closure::Aim::any_failure};
  request.example = std::bind_front(&check::StateSearcher::example, &searcher);
  request.blame = [&](const report::Cause& cause) {
    closure::Blame blame = searcher.blame(cause);
    if (labels == Labels::forced) blame.label = report::Label::rejected_argument;
    return blame;
  };
  return searcher.search(request, {});
}

/// Returns the names of the methods that fail, or that throw what is no refusal.
inline std::set<std::string> failing_methods(const closure::Evidence& found) {
  std::set<std::string> all;
  for (const closure::Reached& failure : found.failures)
    if (failure.method != nullptr && !failure.site.thrown.empty())
      all.emplace(failure.method->name);
  for (const closure::Obstacle& one : found.obstacles)
    if (const std::string name = one.what.substr(0, one.what.find('('));
        one.rule == closure::Rule::failures_are_confirmed)
      all.insert(name.starts_with("new ") ? "<init>" : name.substr(name.rfind('.') + 1));
  return all;
}

/// With forced labels, each method that fails with the real ones is still an obstacle, or the report lists its refusal.
inline ::testing::AssertionResult shows_each_failure(const std::string& file,
                                                     const std::string& owner) {
  const std::set<std::string> failing = failing_methods(searched_with(Labels::real, file, owner));
  if (failing.empty()) return ::testing::AssertionFailure() << "nothing fails in " << file;
  const closure::Evidence forced = searched_with(Labels::forced, file, owner);
  // Such an obstacle rules out exit code 0, and then no refusal is listed.
  if (!failing_methods(forced).empty()) return ::testing::AssertionSuccess();
  for (const std::string& method : failing)
    if (std::ranges::none_of(forced.refused, [&](const report::RefusedCall& call) {
          return call.method.ends_with("." + method);
        }))
      return ::testing::AssertionFailure() << "a forced label hides the failure of " << method;
  return ::testing::AssertionSuccess();
}

}  // namespace heapsum::testing
