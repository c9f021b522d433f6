// SPDX-License-Identifier: Apache-2.0
// Both policies read the same references in the same order.
#include "sampling/matching_completion.hpp"

namespace heapsum::bisim {
namespace {

/// Notes that the location is this lazy object. Returns false if one of them has another counterpart.
bool identify(Decided& decided, semantics::Location l, std::size_t object) {
  std::optional<std::size_t>& place = decided.place_of[l.index()];
  semantics::Location& source = decided.objects[object].source;
  if (place || !source.is_null()) return source == l;
  place = object;
  source = l;
  return true;
}

}  // namespace

std::optional<Decided> decided_like(const syntax::Program& program, const semantics::Config& lazier,
                                    const semantics::Config& lazy) {
  using semantics::Location;
  using Known = semantics::SymbolicReference::Known;
  if (lazier.inputs.symbolic.size() != lazy.inputs.references.size()) return std::nullopt;
  Decided decided;
  decided.place_of.resize(lazier.heap.input_count());
  for (std::size_t i = 0; i < lazy.heap.input_count(); ++i) {
    const semantics::InputObject& known = lazy.heap.input(Location::input(i));
    decided.objects.push_back({Location::null(), known.object->of, known.chain, known.name});
  }
  std::size_t discovered = semantics::given_inputs(program);
  for (std::size_t i = 0; i < discovered; ++i) identify(decided, Location::input(i), i);
  for (const semantics::Event& e : lazy.history.of_input()) {
    if (e.kind != semantics::Event::Kind::choice) continue;
    const Location target = (*lazy.inputs.references[e.reference].targets)[e.target];
    const semantics::SymbolicReference& s = lazier.inputs.symbolic[e.reference];
    const bool is_null = s.known == Known::all && s.location.is_null();
    if (s.known != Known::nothing && is_null != target.is_null()) return std::nullopt;
    Decision& d = decided.decisions.emplace_back(
        Decision{.is_null = target.is_null(), .known_before = discovered});
    if (d.is_null) continue;
    d.object = target.index();
    d.is_new = d.object == discovered;
    if (d.is_new) decided.objects[discovered++].name = s.name;
    if (s.known == Known::all && (lazier.heap[s.location].of != lazy.heap[target].of ||
                                  !identify(decided, s.location, d.object)))
      return std::nullopt;
  }
  return decided;
}

}  // namespace heapsum::bisim
