// SPDX-License-Identifier: Apache-2.0
#include "walks.hpp"

#include <algorithm>
#include <set>

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/callers/judge.hpp>
#include <heapsum/calls/walks.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "states/walk_text.hpp"

namespace heapsum::check {

namespace {

constexpr task::Work kWorkOfBriefWalks = 150'000, kWorkOfThoroughWalks = 500'000;
/// A project shares the work of so many classes.
constexpr std::size_t kMostWalkedWholly = 8;

std::optional<BreakingCalls> breaking_calls(const jvm::Walk& walk, StateSearcher& searcher) {
  const callers::Caller careful{.rules = {callers::Rule::moves, callers::Rule::iterators}};
  if (walk.as_data.empty() || callers::breach(searcher.api(), walk.as_data, careful)) return {};
  BreakingCalls found{
      .calls = walk.as_data, .statements = statements_of_walk(walk), .is_on_jvm = true};
  if (!walk.failure) {
    const std::size_t maker = found.calls.back().operands.at(0).call;
    found.holder = walk.calls.at(found.calls.at(maker).statement).variable;
    return found;
  }
  // Only the search can tell whether a throw is a refusal.
  if (walk.failure->stack.empty() || walk.failure->exception.empty()) return {};
  found.crash = searcher.defect_of(*walk.failure);
  const report::Cause& cause = found.crash->cause.value();
  const closure::Blame blame = searcher.blame(cause);
  if (cause.is_by_throw || found.crash->thrown_at || blame.is_ignored ||
      blame.label != report::Label::unreached_state)
    return {};
  return found;
}

}  // namespace

std::vector<std::string> classes_with_checkers(const programs::TargetList& list,
                                               callers::Api& api) {
  std::set<std::string> all;
  for (const programs::Entry& method : list.methods) {
    const std::string owner = method.owner.empty() ? list.project->files().at(0) : method.owner;
    if (!all.insert(owner).second) continue;
    all.insert(classfile::top_level(owner));
    all.insert_range(calls::walked_classes(api, classfile::top_level(owner)));
  }
  std::erase_if(all, [&](const std::string& name) {
    const classfile::ClassFile* c = api.find(name);
    return c == nullptr || c->flags.is_abstract() || !states_apply_to(*list.project, name) ||
           invariants_of_type(api, list.project->wanted().assumed, name).empty();
  });
  return {std::from_range, all};
}

std::vector<BreakingCalls> walk_with_checkers(const programs::TargetList& list,
                                              const Settings& settings, StateSearcher& searcher,
                                              WalkEffort effort) {
  callers::Api& api = searcher.api();
  const std::vector<std::string> classes = classes_with_checkers(list, api);
  task::Work work = effort == WalkEffort::brief ? kWorkOfBriefWalks : kWorkOfThoroughWalks;
  work = std::min(work, settings.how.budget.work().value_or(work));
  work = work * kMostWalkedWholly / std::max(kMostWalkedWholly, classes.size());
  std::vector<BreakingCalls> all;
  for (const std::string& name : classes) {
    jvm::WalkWish wish = calls::walks_of(api, name, jvm::WalkWish::Aim::keeps, work);
    wish.turn = static_cast<std::uint32_t>(effort);
    calls::make_careful(wish, api, [](auto, auto) { return false; });
    for (const std::string& type : wish.members | std::views::keys)
      for (const auto& place : invariants_of_type(api, list.project->wanted().assumed, type))
        wish.invariants.insert(member_name(place));
    for (const jvm::Walk& walk : settings.scans->walk(wish))
      if (auto found = breaking_calls(walk, searcher)) all.push_back(*std::move(found));
  }
  std::ranges::stable_sort(all, {}, [](const BreakingCalls& one) { return one.calls.size(); });
  return all;
}

}  // namespace heapsum::check
