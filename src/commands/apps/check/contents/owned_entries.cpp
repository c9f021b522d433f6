// SPDX-License-Identifier: Apache-2.0
#include "owned_entries.hpp"

#include <fmt/format.h>

#include "keeping/ownership/ownership.hpp"

namespace heapsum::check {

namespace {

/// Where the rule needs paths even for the invariant, the method's own verdict has their bounds, so only a finding counts here.
OwnershipVerdict ownership_of_entries(programs::Target target, const EntryStorage& storage,
                                      const task::Settings& settings, task::Deadline end) {
  const std::set<syntax::FieldOf> held = changing_entries_in(target, storage);
  const task::Task task{target, settings, {}, end};
  const Ownership of_entries(task, {}, held);
  const auto doubt = of_entries.is_widened() ? of_entries.doubt({}) : std::nullopt;
  if (!doubt) return {};
  OwnershipVerdict verdict = of_entries.on_paths(*doubt, settings.limits, {});
  if (!verdict.breaks_separation && !verdict.is_late && Ownership(task).doubt({}))
    verdict.premise.reset();
  return verdict;
}

}  // namespace

std::optional<std::string> why_entries_may_be_shared(const ContainerClass& of,
                                                     const task::Settings& settings,
                                                     task::Deadline end) {
  if (of.storage.value().changing.empty()) return std::nullopt;
  for (const ClassMember& member : of.members)
    for (const MemberCode code : {MemberCode::of_user, MemberCode::all}) {
      const auto target = member.is_excluded ? nullptr : member.target(code);
      if (!target && settings.budget.until(end).is_expired())
        return "the time was over before it was proved that it owns its entries";
      if (!target && !member.is_excluded && (!member.flows || code == MemberCode::all))
        return fmt::format("it is not proved that it owns its entries: {} cannot be analysed",
                           member.method.substr(0, member.method.find('(')));
      if (!target || target->program.keeping.invariants.empty()) break;
      const OwnershipVerdict verdict =
          ownership_of_entries(*target, of.storage.value(), settings, end);
      if (!verdict.deferred.empty() && code == MemberCode::of_user) continue;
      if (!verdict.premise) break;
      return fmt::format("it is not proved that it owns its entries: {}",
                         verdict.why.empty() ? verdict.premise->sentence : verdict.why);
    }
  return std::nullopt;
}

}  // namespace heapsum::check
