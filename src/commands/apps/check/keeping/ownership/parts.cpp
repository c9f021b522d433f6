// SPDX-License-Identifier: Apache-2.0
#include "parts.hpp"

#include <algorithm>
#include <ranges>

#include "keeping/structure.hpp"

namespace heapsum::check {

using semantics::Location;

std::vector<HeapEdge> edges_of(const syntax::Program& program, const semantics::Heap& heap,
                               Location object) {
  std::vector<HeapEdge> all;
  const syntax::ClassId of = heap[object].of;
  for (syntax::FieldSlot slot; slot.index() < heap[object].fields.size(); ++slot.value)
    if (syntax::has_slot(program, of, slot) && !syntax::field(program, of, slot).is_ghost &&
        syntax::field(program, of, slot).type.resolved.is_reference())
      all.push_back({syntax::field_of(program, of, slot), slot,
                     object_in(heap[object].fields[slot.index()])});
  return all;
}

Parts::Parts(const Footprint& footprint, const semantics::Heap& heap,
             const std::set<Location>& asserted, std::vector<Location> given)
    : footprint_(footprint), heap_(heap), asserted_(asserted), given_(std::move(given)) {
  if (footprint.program.statics) {
    statics_ = Location::input(footprint.program.has_this() ? 1 : 0);
    add_parts(statics_, statics_, {});
  }
  for (const Location object : asserted)
    parts.try_emplace(object, Part{object, footprint.of_object()});
  for (const Location object : asserted) add_parts(object, object, footprint.of_object());
  add_outside();
}

/// An empty array has nothing to write. An input that stands for a static object is replaced by that one when it is read.
bool Parts::is_fixed(Location l) const {
  const syntax::Program& program = footprint_.program;
  const semantics::Object& object = heap_[l];
  if (syntax::is_array(program, object.of))
    return std::get<guard::NumberTerm>(object.fields[syntax::kLength.index()]).value() == 0;
  return footprint_.is_fixed(object.of) ||
         std::ranges::any_of(
             footprint_.roles.stands_for | std::views::values, [&](const auto& mark) {
               return is_subclass(program, object.of, mark.first) &&
                      std::get<guard::Formula>(object.fields[mark.second.index()]).is_true();
             });
}

bool Parts::is_open(Location l, Depths depths) const {
  return depths.open >= 0 && footprint_.is_open(heap_[l].of);
}

/// Returns whether the owner's invariant goes on into the object. Of an owner that is not asserted, only the open parts are known
/// to be its alone.
bool Parts::takes(Location owner, Location l, Depths depths) {
  const bool is_stranger = !asserted_.contains(owner) && owner != statics_;
  if (depths.read < 0 ||
      (is_stranger && (!is_open(l, depths) || footprint_.is_checked(heap_[l].of)))) {
    given_.push_back(l);
    return false;
  }
  if (depths.changing < 0 || is_fixed(l)) return !asserted_.contains(l);
  const auto [known, is_new] = parts.try_emplace(l, Part{owner, depths});
  if (is_new || known->second.owner == owner) return l != owner;
  if (!breach && !(is_static(l) && footprint_.is_sentinel(heap_[l].of)))
    breach = {l, known->second.owner, owner};
  return false;
}

void Parts::add_parts(Location owner, Location first, Depths depths) {
  std::set<std::pair<Location, Depths>> seen;
  for (std::vector open{std::pair(first, depths)}; !open.empty();) {
    const auto [holder, of_holder] = open.back();
    open.pop_back();
    for (const HeapEdge& edge : edges_of(footprint_.program, heap_, holder)) {
      if (edge.to.is_null() ||
          (holder == statics_ && !footprint_.roles.writers.contains(edge.field)))
        continue;
      const bool is_nobodys = holder == owner && !asserted_.contains(owner) && owner != statics_ &&
                              footprint_.is_confined(edge.field);
      const Depths behind = is_nobodys ? Depths{} : footprint_.behind(of_holder, edge.field);
      if (seen.emplace(edge.to, behind).second && takes(owner, edge.to, behind))
        open.emplace_back(edge.to, behind);
    }
  }
}

/// A read-only view hides the collection behind it, and shows its elements.
void Parts::add_outside() {
  std::set<Location> seen;
  for (std::vector<Location> hidden; !given_.empty() || !hidden.empty();) {
    const bool is_hidden = !hidden.empty();
    std::vector<Location>& from = is_hidden ? hidden : given_;
    const Location l = from.back();
    from.pop_back();
    if (l.is_null() || asserted_.contains(l)) continue;
    if (is_hidden || footprint_.roles.read_only.contains(heap_[l].of)) {
      if (!seen.insert(l).second) continue;
      for (const HeapEdge& edge : edges_of(footprint_.program, heap_, l)) {
        const bool is_inside = footprint_.is_inside(edge.field) ||
                               (edge.field == syntax::kElements &&
                                !footprint_.roles.element_types.contains(
                                    syntax::element_type(footprint_.program, heap_[l].of).of));
        (is_inside ? hidden : given_).push_back(edge.to);
      }
    } else if (outside.insert(l).second && !parts.contains(l) &&
               !footprint_.roles.values.contains(heap_[l].of)) {
      add_parts(l, l, {});
    }
  }
  std::erase_if(outside, [&](Location l) {
    const auto part = parts.find(l);
    if (part != parts.end() && !breach && is_open(l, part->second.depths) &&
        (!is_static(l) || !footprint_.is_checked(heap_[l].of)))
      breach = {l, part->second.owner, {}};
    return part != parts.end();
  });
}

}  // namespace heapsum::check
