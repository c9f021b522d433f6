// SPDX-License-Identifier: Apache-2.0
#include "node_table.hpp"

#include <algorithm>
#include <span>

namespace heapsum::report {
namespace {

std::uint64_t hash_of_node(PathGraph::Kind kind, std::span<const PathGraph::Index> operands,
                           std::uint64_t rest) {
  constexpr std::uint64_t kGoldenRatio = 0x9E3779B97F4A7C15U;
  std::uint64_t hash = (rest * 32 + static_cast<std::uint64_t>(kind) + 1) * kGoldenRatio;
  for (const PathGraph::Index operand : operands) hash = (hash + operand) * kGoldenRatio;
  return hash;
}

}  // namespace

NodeTable::NodeTable(std::vector<PathGraph::Node>& nodes) : nodes_(nodes) {
  constexpr std::size_t kUsualNodes = 512;
  nodes_.reserve(kUsualNodes);
  add({PathGraph::Kind::truth});
  add({PathGraph::Kind::falsity});
  add({PathGraph::Kind::null, {}, PathGraph::Sort::reference});
}

NodeTable::Index NodeTable::add(PathGraph::Node&& node) {
  const std::uint64_t rest = static_cast<std::uint64_t>(node.value) +
                             (node.name.empty() ? 0 : std::hash<std::string>()(node.name));
  const auto next = static_cast<Index>(nodes_.size());
  const Index index = numbers_.find_or_add(hash_of_node(node.kind, node.operands, rest), next,
                                           [&](Index old) { return nodes_[old] == node; });
  if (index == next) nodes_.push_back(std::move(node));
  return index;
}

NodeTable::Index NodeTable::test(PathGraph::Kind kind, std::initializer_list<Index> operands) {
  const auto next = static_cast<Index>(nodes_.size());
  const Index index = numbers_.find_or_add(hash_of_node(kind, operands, 0), next, [&](Index old) {
    return nodes_[old].kind == kind && std::ranges::equal(nodes_[old].operands, operands);
  });
  if (index != next) return index;
  PathGraph::Node& node = nodes_.emplace_back();
  node.kind = kind;
  node.operands = operands;
  return index;
}

NodeTable::Index NodeTable::negation(Index a) {
  if (a <= kFalse) return a == kTrue ? kFalse : kTrue;
  if (nodes_[a].kind == PathGraph::Kind::negation) return nodes_[a].operands[0];
  return test(PathGraph::Kind::negation, {a});
}

NodeTable::Index NodeTable::junction(Index neutral, std::vector<Index> parts) {
  std::erase(parts, neutral);
  if (std::ranges::count(parts, negation(neutral)) > 0) return negation(neutral);
  if (parts.size() <= 1) return parts.empty() ? neutral : parts[0];
  return add({neutral == kTrue ? PathGraph::Kind::conjunction : PathGraph::Kind::disjunction,
              std::move(parts)});
}

NodeTable::Index NodeTable::same(Index a, Index b) {
  return a == b ? kTrue : test(PathGraph::Kind::same, {a, b});
}

NodeTable::Index NodeTable::cases(std::vector<Index> pairs) {
  if (pairs.size() <= 2) return pairs.empty() ? kNull : pairs[1];
  pairs.erase(pairs.end() - 2);
  const PathGraph::Node& last = nodes_[pairs.back()];
  return add({PathGraph::Kind::cases, std::move(pairs), last.sort, width_of(last.type)});
}

}  // namespace heapsum::report
