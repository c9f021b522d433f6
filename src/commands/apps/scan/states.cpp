// SPDX-License-Identifier: Apache-2.0
#include "states.hpp"

#include <heapsum/apps/check/states.hpp>
#include <heapsum/closure/closure.hpp>

namespace heapsum::scan {
namespace {

/// For one class and for all. With --max-work, all get at most half as much as the other passes.
constexpr task::Work kWorkOfLinkedClass = 3'000'000, kWorkOfLinkedClasses = 20'000'000;

using MethodEntries = std::map<const classfile::Method*, programs::Entry>;

void add_evidence(closure::Evidence found, const MethodEntries& entries, LinkedClasses& to) {
  report::ScannedStates row{classfile::java_name(found.owner),
                            std::min(found.nodes, found.with_handles), found.states};
  if (const auto doubts = found.doubts(nullptr); !doubts.empty()) row.open = doubts[0].sentence();
  for (const report::TrustedFact& fact : found.trusted) row.trusted.push_back(fact.name);
  for (closure::Reached& failure : found.failures) {
    if (!failure.confirmed || failure.is_odd) continue;
    row.open = "calls fail";
    if (!failure.passes_nodes && entries.contains(failure.method))
      to.failures.emplace_back(entries.at(failure.method),
                               Failed{*std::move(failure.confirmed), drivers::InputTraits{}});
  }
  to.covered.push_back(std::move(row));
}

}  // namespace

LinkedClasses search_states(const programs::Project& project, const Group& group,
                            const Collection& collection, const check::Attempt& attempt) {
  check::StateSearcher searcher(project, collection.labeller(), group.api->access(), attempt);
  callers::Api& api = searcher.api();
  std::map<std::string, MethodEntries> by_owner, classes;
  for (const auto& [entry, is_public] : group.methods)
    if (const classfile::ClassFile* c = api.find(entry.owner))
      by_owner[entry.owner].emplace(callers::declared_method(*c, entry.method), entry);
  for (auto& [owner, entries] : by_owner) classes[searcher.structure_of(owner)].merge(entries);
  std::erase_if(classes, [&](const auto& one) {
    return !callers::is_linked(api, one.first) || api.find(one.first)->flags.is_abstract();
  });
  task::Work left =
      std::min(kWorkOfLinkedClasses, attempt.how.budget.work().value_or(~task::Work{0}) / 2);
  LinkedClasses all;
  for (const auto& [owner, entries] : classes) {
    const task::Work most =
        std::min(kWorkOfLinkedClass, left / (classes.size() - all.covered.size()));
    if (most == 0 || attempt.how.budget.until(attempt.deadline).is_over()) {
      all.covered.push_back(
          {.of = classfile::java_name(owner), .open = "the limits left nothing for it"});
      continue;
    }
    closure::Evidence found = searcher.search(
        {.owner = owner, .most_work = most, .aim = closure::Aim::any_failure}, attempt.deadline);
    left -= std::min(left, found.work);
    add_evidence(std::move(found), entries, all);
  }
  return all;
}

}  // namespace heapsum::scan
