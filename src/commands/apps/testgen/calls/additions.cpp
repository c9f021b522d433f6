// SPDX-License-Identifier: Apache-2.0
// Chooses the tests of paths that join the tests by calls. Both kinds are measured in the same way.
#include <algorithm>

#include <heapsum/java/resolve.hpp>

#include "call_tests.hpp"

namespace heapsum::testgen {

namespace {

class Additions {
 public:
  Additions(const programs::Targets& targets, const CallTests& calls, const Settings& settings)
      : calls_(calls),
        class_(*targets.java->classes().find(targets.java->name()).value()),
        java_(targets.java->place().home, targets.java->place().class_path, settings.trust),
        patience_(settings.how.budget.until(settings.latest)) {
    for (const CallTest& test : calls.tests)
      if (test.is_of_null) with_null_test_.insert(test.entry);
  }

  /// A test that cannot be measured is kept for a method that has none.
  bool admit(const programs::Target& target, Test& test) {
    if (!calls_.is_measured) return admit_unmeasured(target, test);
    const bool is_done = calls_.done.contains(entry_of(target));
    if (is_done && (test.is_forged || !test.is_defect())) return false;
    const java::Scenario scenario =
        java::scenario_of(java::JavaView(target.program, *java_of(target)), test.input);
    const auto call = jvm::call_lines(scenario, *java_of(target));
    const auto goals = call && !patience_.is_late()
                           ? jvm::goals_of(java_, call.value(), class_, patience_)
                           : std::nullopt;
    if (!goals) return !met_.contains(calls::goal_of(entry_of(target)));
    const auto is_of_null = [&](const std::string& goal) {
      return goal.starts_with(kThrowsOnNull) &&
             std::ranges::count(scenario.call.arguments, java::Value(java::Null{}),
                                &java::Argument::value) > 0;
    };
    const bool has_null_test = with_null_test_.contains(entry_of(target));
    const bool adds = std::ranges::any_of(*goals, [&](const std::string& goal) {
      return !met_.contains(goal) && !(has_null_test && is_of_null(goal)) &&
             (!test.is_forged || !(goal.starts_with("returns ") || goal.starts_with("throws ")));
    });
    if (adds) met_.insert(goals->begin(), goals->end());
    if (adds && std::ranges::any_of(*goals, is_of_null)) with_null_test_.insert(entry_of(target));
    test.goals = *goals;
    return adds;
  }

 private:
  /// Interpreted calls assert less than a plain test of a path, and never throw.
  bool admit_unmeasured(const programs::Target& target, const Test& test) {
    bool adds = met_.insert(calls::goal_of(entry_of(target))).second;
    const auto source = target.front_end();
    for (const Branch& branch : test.ran.branches)
      adds |= met_.insert(goal_at(*source, branch)).second;
    return adds || !test.is_forged || test.is_defect();
  }

  const CallTests& calls_;
  const classfile::ClassFile& class_;
  jvm::Machine java_;
  cage::Patience patience_;
  calls::Goals met_ = calls_.goals();
  std::set<programs::Entry> with_null_test_{};
};

}  // namespace

void keep_additions(const programs::Targets& targets, const CallTests& calls,
                    const Settings& settings, std::vector<MethodTests>& methods) {
  Additions additions(targets, calls, settings);
  std::vector<std::pair<std::size_t, Test>> candidates;
  for (std::size_t m = 0; m < methods.size(); ++m)
    for (Test& test : std::exchange(methods[m].tests, {}))
      candidates.emplace_back(m, std::move(test));
  std::ranges::stable_sort(candidates, {}, [](const auto& one) {
    return std::pair(one.second.is_forged, one.second.is_defect());
  });
  for (auto& [m, test] : candidates) {
    if (!additions.admit(targets.methods[m], test)) continue;
    test.name.resize(std::min(test.name.find('_'), test.name.size()));
    methods[m].tests.push_back(std::move(test));
  }
}

}  // namespace heapsum::testgen
