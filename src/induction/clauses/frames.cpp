// SPDX-License-Identifier: Apache-2.0
// A frame holds if it frees the location of each write that the evaluation has met, on whatever path.
#include <algorithm>

#include "engine.hpp"

namespace heapsum::induction {

void Engine::note_write(const State& s, const CellName& name, NumberTerm object, NumberTerm index) {
  if (!Objects::is_made(object) && !s.is_assumed() && instances_ == nullptr)
    writes_.push_back({s.path, name, object, index});
}

Outcomes Engine::of(State s, ExprId, const syntax::Unchanged& e) {
  // Elsewhere its locations could be other ones than on the path of a write.
  if (callers_.size() > 1 || !s.phases.empty()) {
    give_up_for_good("a frame is checked inside a call or a loop");
    return {};
  }
  std::vector<FreeLocation> free;
  for (const syntax::Exempt& x : e.except) {
    const bool is_field = x.part == syntax::HeapPart::field;
    if (x.of_class && is_field)
      free.push_back({objects_.statics(), field_cells(program_, *program_.statics, x.slot)});
    if (x.of_class) continue;
    FreeLocation& one = free.emplace_back(FreeLocation{number(s.variables[x.object_slot.index()])});
    if (is_field)
      one.name = cells_of(facts_.declared.in(callers_.back())[x.object_slot.index()].of, x.slot);
    if (x.part == syntax::HeapPart::element) one.index = number(s.variables[x.index_slot.index()]);
  }
  auto claim = std::ranges::find(frames_, free, &FrameClaim::free);
  if (claim == frames_.end())
    claim = frames_.insert(
        claim, {free, truth(objects_.unknown_of({.kind = syntax::Type::Kind::boolean}, false))});
  return value(std::move(s), claim->holds);
}

Formula Engine::kept_frames() {
  Formula all = guard::yes();
  for (const FrameClaim& claim : frames_) {
    const auto is_free = [&](const HeapWrite& w) {
      Formula somewhere = guard::no();
      for (const FreeLocation& l : claim.free)
        if (!l.name || l.name == w.name)
          somewhere = terms_.either(
              somewhere, terms_.both(objects_.same(l.object, w.object),
                                     l.index ? terms_.equal(*l.index, w.index) : guard::yes()));
      State s;
      s.path = w.path;
      return !decisions_.may_hold(s, !somewhere);
    };
    if (std::ranges::all_of(writes_, is_free)) all = terms_.both(all, claim.holds);
  }
  return all;
}

}  // namespace heapsum::induction
