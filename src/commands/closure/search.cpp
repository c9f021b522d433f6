// SPDX-License-Identifier: Apache-2.0
// Puts the parts of a search together, and repeats it on a new surface for as long as it learns that it needs one.
#include "assembly.hpp"
#include "widening.hpp"

namespace heapsum::closure {
namespace {

/// What outlives a search. Each field belongs to one of its parts.
struct Memories {
  Failures failures;
  Lessons::Memory lessons;
  Effort::Memory effort{};
  PairJudge::Memory pair{};
  Covered covered{};  // of PartialClaim
};

/// Whether the operands of a member cover all its calls depends on the handles that the structure has reached so far.
void note_lacking_operands(const Bench& bench, Record& record) {
  for (const Member& m : bench.surface.members())
    if (const auto lack = bench.operands.lack(bench.request.owner, m, record.findings.attached);
        lack && record.lessons.is_driven(m))
      record.findings.note(m, *lack);
}

/// The evidence is void if the held classes have grown, or if tables are to have one bin.
Evidence search_on(Bench& bench, Memories& memories) {
  Record record{memories.failures,
                {memories.lessons, bench.surface, bench.paths.opaque()},
                {memories.effort, bench.request, memories.failures, bench.world}};
  Refusals refusals(bench, record);
  std::optional<PairJudge> pair;
  if (bench.surface.is_pair()) pair.emplace(memories.pair, bench, record);
  PartialClaim claim(memories.covered, bench, record, refusals);
  Fixpoint fixpoint(bench, record, pair ? static_cast<Judge&>(*pair) : refusals, claim);
  const Parts parts{bench, record, fixpoint, refusals, claim, pair};
  const auto so_far = [&] {
    note_lacking_operands(bench, record);
    return evidence_of(parts);
  };

  for (const Obstacle& obstacle : bench.surface.obstacles()) record.findings.note(obstacle);
  std::optional<Evidence> widest;
  do {
    fixpoint.explore();
    if (!record.must_start_again())
      widest = Widening(bench, record, fixpoint, refusals).widened(so_far);
  } while (record.lessons.must_restart());
  if (!record.must_start_again()) refusals.add_unguarded(fixpoint.frontier());
  Evidence all = widest ? completed(*std::move(widest), parts) : Evidence{bench.request.owner};
  record.lessons.conclude();
  record.effort.conclude();
  all.work = memories.effort.work;
  return all;
}

Evidence search_once(callers::Api& api, const drivers::Drivers& drivers, const Request& request,
                     Memories& memories) try {
  const Surface surface(api, request, memories.lessons.held);
  memories.effort.charge(surface);
  std::vector<drivers::Callable> items;
  for (const Member& m : surface.members()) items.push_back(m.callable);
  items.insert(items.end(), surface.makers().begin(), surface.makers().end());
  if (const auto menu = drivers::menu_driver(api, request.owner, items)) {
    Bench bench(request, surface, drivers.target(*menu), memories.lessons.counters);
    return search_on(bench, memories);
  }
  return {.owner = request.owner,
          .obstacles = {{Rule::every_writer_runs, {}, "the members do not fit into a driver"}}};
} catch (const std::bad_alloc&) {
  return {.owner = request.owner, .obstacles = {{Rule::only_size_cuts, {}, "memory ran out"}}};
}

}  // namespace

Evidence close(callers::Api& api, const drivers::Drivers& drivers, const Request& request) {
  Memories memories{{api, request}, {.held = {request.owner}, .held_by_old = {request.owner}}};
  if (request.other) memories.lessons.held.insert(twin_name(request.owner));
  Evidence found;
  const auto learned = [&] {
    return std::pair(memories.lessons.held.size(), memories.lessons.has_one_bin);
  };
  for (std::pair<std::size_t, bool> before; std::exchange(before, learned()) != learned();)
    found = search_once(api, drivers, request, memories);
  found.covered = memories.covered;
  found.costly = memories.lessons.costly;
  found.is_of_pair = request.other.has_value();
  memories.failures.tell(found);
  for (Obstacle& one : found.obstacles) {
    one.what = without_twins(one.what);
    one.why = without_twins(one.why);
  }
  return found;
}

}  // namespace heapsum::closure
