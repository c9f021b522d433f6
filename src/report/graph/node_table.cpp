// SPDX-License-Identifier: Apache-2.0
#include "node_table.hpp"

#include <algorithm>

#include <boost/container_hash/hash.hpp>

namespace heapsum::report {

NodeTable::NodeTable(std::vector<PathGraph::Node>& nodes) : nodes_(nodes) {
  add({PathGraph::Kind::truth});
  add({PathGraph::Kind::falsity});
  add({PathGraph::Kind::null, {}, PathGraph::Sort::reference});
}

NodeTable::Index NodeTable::add(PathGraph::Node node) {
  std::size_t hash = boost::hash_value(node.operands);
  boost::hash_combine(hash, node.value);
  boost::hash_combine(hash, node.name);
  for (auto [at, end] = by_hash_.equal_range(hash); at != end; ++at)
    if (nodes_[at->second] == node) return at->second;
  nodes_.push_back(std::move(node));
  return by_hash_.emplace(hash, static_cast<Index>(nodes_.size() - 1))->second;
}

NodeTable::Index NodeTable::negation(Index a) {
  if (a <= kFalse) return a == kTrue ? kFalse : kTrue;
  if (nodes_[a].kind == PathGraph::Kind::negation) return nodes_[a].operands[0];
  return add({PathGraph::Kind::negation, {a}});
}

NodeTable::Index NodeTable::junction(Index neutral, std::vector<Index> parts) {
  std::erase(parts, neutral);
  if (std::ranges::count(parts, negation(neutral)) > 0) return negation(neutral);
  if (parts.size() <= 1) return parts.empty() ? neutral : parts[0];
  return add({neutral == kTrue ? PathGraph::Kind::conjunction : PathGraph::Kind::disjunction,
              std::move(parts)});
}

NodeTable::Index NodeTable::same(Index a, Index b) {
  return a == b ? kTrue : add({PathGraph::Kind::same, {a, b}});
}

NodeTable::Index NodeTable::cases(std::vector<Index> pairs) {
  if (pairs.size() <= 2) return pairs.empty() ? kNull : pairs[1];
  pairs.erase(pairs.end() - 2);
  const PathGraph::Node& last = nodes_[pairs.back()];
  return add({PathGraph::Kind::cases, std::move(pairs), last.sort, width_of(last.type)});
}

}  // namespace heapsum::report
