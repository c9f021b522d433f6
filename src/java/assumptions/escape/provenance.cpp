// SPDX-License-Identifier: Apache-2.0
// Walks the points-to graph backwards. The sites of a node that callers can fill include all that has ever escaped, so only the
// edges tell what the program itself puts there.
#include <algorithm>
#include <unordered_map>

#include "constraints.hpp"

namespace heapsum::assumptions {

void Constraints::index_provenance() {
  predecessors_ = graph.predecessors();
  for (Node node = 0; node < predecessors_.size(); ++node)
    stops_.push_back({.is_of_callers = graph.has(node, kOutside)});
  for (const Node node : {caller_, from_library_, callback_, graph[kOutside].contents})
    stops_[node].is_border = true;
  // Each call of Iterator.next or Map.put counts as one of every override, which would mix all collections.
  for (const auto& [method, node] : returns_) stops_[node].is_border = method->is_callback;
  for (const auto& [definition, node] : defs_) {
    Stop& stop = stops_[node];
    stop.definition = definition;
    if (stop.is_of_callers && !graph.type_of(node).empty()) stop.type = &graph.type_of(node);
    stop.is_border = definition.first->is_callback && definition.second < 0;
  }
}

Provenance Constraints::provenance(const std::vector<Node>& nodes,
                                   const Provenance::Narrows& narrows) {
  if (predecessors_.empty()) index_provenance();
  Provenance found;
  // Thousands of definitions share a few types, and the graph has one string for each type.
  struct Passed {
    std::vector<const OwnMethod*>* in = nullptr;
    bool is_end = false;
  };
  std::unordered_map<const std::string*, Passed> passed;
  const auto ends_at = [&](const OwnMethod* in, const std::string& type) {
    Passed& known = passed[&type];
    if (known.in == nullptr) {
      known = {&found.types[type], narrows(type)};
      if (known.is_end) found.narrowed.insert(type);
    }
    known.in->push_back(in);
    return known.is_end;
  };
  std::vector<std::uint8_t> is_seen(predecessors_.size());
  std::vector<Node> all;
  const auto see = [&](Node node) {
    if (is_seen[node] != 0) return;
    is_seen[node] = 1;
    all.push_back(node);
  };
  for (const Node node : nodes)
    if (node < is_seen.size()) see(node);  // a node that a query has added is empty
  const std::size_t starts = all.size();
  for (std::size_t n = 0; n < all.size(); ++n) {
    const Node node = all[n];
    const Stop& stop = stops_[node];
    if (stop.definition.first != nullptr) found.definitions.push_back(stop.definition);
    if (stop.type != nullptr && ends_at(stop.definition.first, *stop.type)) continue;
    found.is_open |= stop.is_border && stop.is_of_callers;
    if (stop.is_border && n >= starts) continue;
    walked += predecessors_[node].size();
    std::ranges::for_each(predecessors_[node], see);
  }
  std::ranges::sort(found.definitions);
  return found;
}

}  // namespace heapsum::assumptions
