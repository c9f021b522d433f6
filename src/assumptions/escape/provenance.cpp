// SPDX-License-Identifier: Apache-2.0
// Walks the points-to graph backwards. The sites of a node that callers can fill include all that has ever escaped, so only the
// edges tell what the program itself puts there.
#include "constraints.hpp"

namespace heapsum::assumptions {

void Constraints::index_provenance() {
  predecessors_ = graph.predecessors();
  definitions_.assign(predecessors_.size(), {nullptr, 0});
  for (const auto& [definition, node] : defs_) definitions_[node] = definition;
  is_border_.resize(predecessors_.size());
  for (const Node node : {caller_, from_library_, callback_, graph[kOutside].contents})
    is_border_[node] = true;
  // Each call of Iterator.next or Map.put counts as one of every override, which would mix all collections.
  for (const auto& [method, node] : returns_) is_border_[node] = method->is_callback;
  for (const auto& [definition, node] : defs_)
    is_border_[node] = definition.first->is_callback && definition.second < 0;
}

Provenance Constraints::provenance(const std::vector<Node>& nodes,
                                   const Provenance::Narrows& narrows) {
  if (predecessors_.empty()) index_provenance();
  Provenance found;
  const std::set<Node> starts(nodes.begin(), nodes.end());
  std::vector<bool> is_seen(predecessors_.size());
  for (std::vector<Node> waiting = nodes; !waiting.empty();) {
    const Node node = waiting.back();
    waiting.pop_back();
    // A node that a query has added is empty.
    if (node >= is_seen.size() || is_seen[node]) continue;
    is_seen[node] = true;
    const Definition& definition = definitions_[node];
    const std::string& type = graph.type_of(node);
    const bool is_of_callers = graph.has(node, kOutside);
    const bool is_typed = definition.first != nullptr && is_of_callers && !type.empty();
    if (definition.first != nullptr) found.definitions.insert(definition);
    if (is_typed) found.types.emplace(definition.first, type);
    if (is_typed && narrows(type)) {
      found.narrowed.insert(type);
      continue;
    }
    found.is_open |= is_border_[node] && is_of_callers;
    if (!is_border_[node] || starts.contains(node))
      waiting.insert(waiting.end(), predecessors_[node].begin(), predecessors_[node].end());
  }
  return found;
}

}  // namespace heapsum::assumptions
