// SPDX-License-Identifier: Apache-2.0
#include "results.hpp"

#include <heapsum/semantics/breadth_first.hpp>

namespace heapsum::closure {

bool leads_inside(World& world, const Constants& constants, const Run& run, const Held& held,
                  Location object, std::set<std::string>* others) {
  const Heap& heap = run.config.heap;
  const auto reached_from = [&](const std::vector<Location>& roots) {
    std::set<Location> all;
    semantics::BreadthFirst<Location> objects;
    const auto reach = [&](Location l) {
      if (!l.is_object() || run.is_opaque(l)) return;
      const ClassFacts& of = world.facts(heap[l].of);
      if (!of.is_value && !(of.is_jdks && constants.has(l))) objects.reach(l);
    };
    std::ranges::for_each(roots, reach);
    objects.walk([&](Location l, std::size_t) {
      all.insert(l);
      for (const Value& v : heap[l].fields.contents()) reach(location_of(v));
    });
    world.count_steps(all.size());
    return all;
  };
  const std::set<Location> handed = reached_from({object});
  if (handed.empty()) return false;
  std::vector<Location> roots(held.begin(), held.end());
  for (const Location l : held) roots.push_back(run.pair.twin_of(l));
  for (std::size_t f = 0; f < heap[kStatics].fields.size(); ++f)
    if (world.facts(FieldSlot(f)).is_state) roots.push_back(location_of(heap[kStatics].fields[f]));
  const std::set<Location> state = reached_from(roots);
  return std::ranges::any_of(handed, [&](Location l) {
    const ClassFacts& of = world.facts(heap[l].of);
    if (state.contains(l) || (of.is_lambda && !of.is_jdks) || of.is_inside || of.is_beside)
      return true;
    if (others != nullptr && !of.is_jdks && !world.surface().inside().contains(of.name))
      others->insert(of.name);
    return false;
  });
}

/// The heaps share each object until it is written.
bool has_written(const Heap& before, const Heap& after) {
  for (std::size_t n = 0; n < before.made_count(); ++n)
    if (&before[Location::made(n)] != &after[Location::made(n)]) return true;
  return &before[kStatics] != &after[kStatics];
}

bool shows_only_values(World& world, const Run& run, Location object, Reach reach) {
  const Surface& surface = world.surface();
  const semantics::Object& handle = run.config.heap[object];
  const std::string& name = world.facts(handle.of).name;
  const auto only_shows_value = [&](const Member& m) {
    const drivers::Callable& c = m.callable;
    const auto takes_it = [&](const std::string& type) { return surface.takes(type, name); };
    if (std::any_of(c.operands.begin() + (c.has_receiver() ? 1 : 0), c.operands.end(), takes_it))
      return false;
    if (m.receiver != name) return true;
    if (m.method == nullptr || !m.invariant.empty() || !callers::is_plain_getter(*m.method))
      return false;
    const classfile::Field& f = *surface.api()
                                     .hierarchy()
                                     .field(field_of(*m.owner, m.method->code->instructions[1]))
                                     .value()
                                     .field;
    if (!holds_state(f)) return true;
    const auto slot = world.slot_of(handle, f.name);
    const Location part = slot ? location_of(handle.fields[slot->index()]) : object;
    return (f.flags.is_final() || reach == Reach::detached) &&
           (part.is_null() || run.is_opaque(part) ||
            world.facts(run.config.heap[part].of).is_value);
  };
  return surface.is_trusting() && !surface.is_pair() && !surface.is_owner(name) &&
         std::ranges::all_of(surface.members(), only_shows_value);
}

}  // namespace heapsum::closure
