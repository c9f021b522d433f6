// SPDX-License-Identifier: Apache-2.0
#include "assembly.hpp"

#include <fmt/format.h>

#include "audit.hpp"
#include "grounds.hpp"

namespace heapsum::closure {
namespace {

/// No call has seen what such a write does, so the claim ends at the size at which it first happens.
void limit_to_seen_writes(Evidence& to, const CodeCoverage& code, std::uint32_t bound) {
  std::set<const Member*> unseen;
  for (const auto& [m, size] : code.unseen_writes())
    if (m->is_excluded)
      to.unfollowed.insert(m->shown());
    else if (size >= kLeastClaimed)
      to.nodes = std::min(to.nodes, size);
    else
      unseen.insert(m);
  for (const Member* m : unseen)
    to.obstacles.push_back(
        {Rule::only_size_cuts, m->shown(),
         fmt::format("has a write after which every state is larger than {}", bound), nullptr,
         m->pattern});
}

std::vector<Obstacle> members_that_never_ran(const Parts& parts) {
  const Bounds& bounds = parts.fixpoint.bounds();
  const bool has_too_large = bounds.at_bound().contains(0);
  std::vector<Obstacle> all;
  for (const Member& m : parts.bench.surface.members())
    if (parts.bench.surface.is_trusting() && parts.record.has_never_run(m))
      all.push_back({Rule::only_size_cuts, m.shown(),
                     has_too_large
                         ? fmt::format("never ran, because a new object has more than {} {}",
                                       bounds.size(), *parts.record.left_out.bounded.begin())
                         : "never ran, because no public calls build an object for it",
                     nullptr, has_too_large ? "" : m.pattern});
  return all;
}

/// These matter only to a search that has met no obstacle on its way.
void add_last_obstacles(Evidence& to, const Parts& parts) {
  const Paths& paths = parts.bench.paths;
  // The printed bound on lengths is about the caller's choices.
  if (paths.has_cut_lengths() && paths.opaque().has_random_numbers())
    to.obstacles.push_back(
        {Rule::only_size_cuts,
         {},
         fmt::format("an array of more than {} elements, whose length may be random, was left out",
                     kChosenLength)});
  std::ranges::move(paths.coverage().unreached(&to.excluded), std::back_inserter(to.obstacles));
  std::ranges::move(members_that_never_ran(parts), std::back_inserter(to.obstacles));
  std::ranges::move(parts.refusals.obstacles(), std::back_inserter(to.obstacles));
  if (!parts.record.failures.has_bug())
    limit_to_seen_writes(to, paths.coverage(), parts.fixpoint.bounds().size());
}

}  // namespace

Evidence evidence_of(const Parts& parts) {
  const Surface& surface = parts.bench.surface;
  const Findings& findings = parts.record.findings;
  const LeftOut& left_out = parts.record.left_out;
  const Sizes reached = parts.fixpoint.reached();
  Evidence all{.owner = surface.owner(),
               .nodes = reached.nodes,
               .states = parts.fixpoint.frontier().size(),
               .obstacles = findings.obstacles,
               .called = findings.methods,
               .lines = parts.bench.paths.coverage().lines(),
               .bounded = left_out.bounded,
               .counters = left_out.counters,
               .has_endless_path = findings.has_endless_path,
               .bounds = left_out.bounds,
               .only_returned = findings.only_returned,
               .invariants = findings.invariants,
               .unfollowed = findings.unfollowed,
               .with_handles = reached.with_handles,
               .is_stopped = parts.fixpoint.is_stopped()};
  if (surface.is_trusting()) {
    Grounds grounds = grounds_of(parts.bench, parts.record, parts.refusals.guards());
    all.bounds = std::move(grounds.bounds);
    all.trusted = std::move(grounds.trusted);
    all.helpers = surface.helpers();
  }
  if (parts.pair) {
    all.entered = parts.pair->entered();
    all.uncompared = parts.pair->uncompared();
  }
  if (!findings.has_obstacle()) add_last_obstacles(all, parts);
  return all;
}

Evidence completed(Evidence all, const Parts& parts) {
  const Surface& surface = parts.bench.surface;
  if (std::ranges::count(all.obstacles, nullptr, &Obstacle::only_for) == 0)
    std::ranges::move(omissions(surface, all, parts.fixpoint.bounds().bounded()),
                      std::back_inserter(all.obstacles));
  all.builders = parts.claim.builders();
  all.fillers = parts.claim.fillers();
  std::set<std::string> names;
  for (const Member& m : surface.members())
    if (parts.record.lessons.is_driven(m) &&
        (!m.is_default || parts.record.findings.called.contains(&m))) {
      names.insert(m.shown());
      if (m.is_excluded) all.excluded.insert(m.shown());
    }
  all.members = names.size();
  all.has_writable_fields = surface.has_writable_fields(surface.owner());
  return all;
}

}  // namespace heapsum::closure
