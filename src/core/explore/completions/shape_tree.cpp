// SPDX-License-Identifier: Apache-2.0
#include "completions/shape_tree.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "spent.hpp"

namespace heapsum::explore {

using semantics::Config;
using semantics::OutcomeKind;

namespace {

constexpr std::size_t kMostNodes = 2'000'000;  // 80 MB
constexpr std::size_t kMostStates = 8192;      // the others are computed again
constexpr std::size_t kMostStoredCases = 16384;
constexpr std::uint64_t kStepsOfExpansion = 20'000;

bool is_rejected(const Config& c) {
  return c.ended() &&
         (c.outcome().kind == OutcomeKind::excluded || c.outcome().kind == OutcomeKind::infeasible);
}

bool is_in_doubt(const Config& c) { return c.is_unsure() || !c.path.model(); }

}  // namespace

ShapeTree::ShapeTree(semantics::Machine& machine, std::vector<Config> start, const Budget& budget,
                     ReadFields& read)
    : machine_(machine), start_(std::move(start)), budget_(budget), read_(read) {
  if (std::ranges::any_of(start_, is_in_doubt))
    nodes_[kRoot].kind = Node::Kind::unsure;
  else
    add_children(kRoot, start_, {});
}

std::vector<ShapeTree::NodeId> ShapeTree::path_to(NodeId id) const {
  std::vector<NodeId> path;
  for (; id != kRoot; id = nodes_[id].parent) path.push_back(id);
  std::ranges::reverse(path);
  return path;
}

std::optional<Match> ShapeTree::match(NodeId leaf, const Shape& shape) const {
  Match made(shape);
  for (const NodeId id : path_to(leaf))
    if (!made.push(nodes_[id].decision)) return std::nullopt;
  return made;
}

bool ShapeTree::completes(NodeId leaf, const Shape& shape) const {
  if (nodes_[leaf].has_conditions) return false;
  const std::optional<Match> made = match(leaf, shape);
  return made && made->is_feasible(machine_);
}

/// Runs to the next fork, or for a while.
std::vector<Config> ShapeTree::successors(Config c) {
  ++expansions_;
  std::vector<Config> all;
  const std::uint64_t last = c.steps + kStepsOfExpansion;
  while (all.empty() && !c.ended() && !c.is_unsure() && c.steps < last)
    machine_.follow(c, all, last - c.steps);
  all.insert(all.begin(), std::move(c));
  return all;
}

/// Replays from the nearest ancestor that has a state, if the node's own was dropped. Returns nothing if a solver fails on the way.
std::optional<Config> ShapeTree::state_of(NodeId id) {
  std::vector<NodeId> ancestors;
  for (NodeId at = id; at != kRoot && !states_.contains(at);) {
    at = nodes_[at].parent;
    if (at == kRoot || nodes_[at].successor != kSameState) ancestors.push_back(at);
  }
  for (const NodeId ancestor : std::views::reverse(ancestors))
    if (!restore_children(ancestor)) return std::nullopt;
  return states_.at(id);
}

/// The siblings of a node are likely to be needed next.
bool ShapeTree::restore_children(NodeId parent) {
  if (states_.size() > kMostStates) keep_only_ancestors(parent);
  std::vector<Config> all = parent == kRoot ? start_ : successors(states_.at(parent));
  if (std::ranges::any_of(all, is_in_doubt)) return false;
  for (NodeId child = nodes_[parent].child; child != kNoNode; child = nodes_[child].sibling) {
    NodeId last = child;
    while (last != kNoNode && nodes_[last].successor == kSameState) last = nodes_[last].child;
    if (last != kNoNode) states_.try_emplace(last, std::move(all[nodes_[last].successor]));
  }
  return true;
}

/// Keeps the states of the node and of its nearest ancestors, to which a walk returns.
void ShapeTree::keep_only_ancestors(NodeId id) {
  std::unordered_map<NodeId, Config> kept;
  for (; id != kRoot && kept.size() < kMostStates / 2; id = nodes_[id].parent)
    kept.insert(states_.extract(id));
  states_ = std::move(kept);
}

/// A reference that is known not to be null is about to be resolved, so the followers wait for that.
bool ShapeTree::is_refuted_ahead(NodeId id) {
  if (nodes_[id].decision.kind == Decision::Kind::not_null) return false;
  const LookAhead::Cases* earlier = nullptr;
  for (NodeId at = id; at != kRoot && earlier == nullptr && !cases_.empty(); at = nodes_[at].parent)
    if (const auto stored = cases_.find(at); stored != cases_.end()) earlier = &stored->second;
  std::optional<LookAhead::Cases> now = ahead_.advanced(earlier, states_.at(id));
  if (!now || now->all.empty()) return now.has_value();
  if (case_count_ > kMostStoredCases) {
    auto old = std::exchange(cases_, {});
    case_count_ = 0;
    for (const NodeId ancestor : path_to(id))
      if (auto stored = old.extract(ancestor); stored && case_count_ < kMostStoredCases / 2)
        case_count_ += cases_.insert(std::move(stored)).position->second.all.size();
  }
  case_count_ += cases_.emplace(id, *std::move(now)).first->second.all.size();
  return false;
}

bool ShapeTree::expand(NodeId id) {
  if (nodes_.size() - free_.size() > kMostNodes) return false;
  std::optional<Config> c = state_of(id);
  nodes_[id].kind = Node::Kind::unsure;
  if (!c) return false;
  const Decided since{c->inputs.references.size(), c->heap.input_count(), c->path.size()};
  std::vector<Config> all = successors(*std::move(c));
  if (std::ranges::any_of(all, is_in_doubt)) return false;
  nodes_[id].kind = Node::Kind::inner;
  if (all.size() > 1 && is_refuted_ahead(id)) return ++candidates_, true;
  if (states_.size() > kMostStates) keep_only_ancestors(id);
  add_children(id, std::move(all), since);
  return true;
}

/// A state with several decisions becomes a chain of nodes.
void ShapeTree::add_children(NodeId parent, std::vector<Config> states, Decided since) {
  for (auto i = static_cast<std::uint32_t>(states.size()); i-- > 0;) {
    Config& c = states[i];
    if (c.ended()) ++candidates_;
    nodes_[parent].heaps_left_out |= !c.heaps_left_out.is_false();
    nodes_[parent].arrays_left_out |= !c.arrays_left_out.is_false();
    if (is_rejected(c)) continue;
    Decisions made = decisions_since(c, machine_, since);
    if (made.all.empty()) made.all.emplace_back();
    NodeId last = parent;
    for (const Decision& d : made.all) {
      last = add_node(last, d);
      if (d.holder != kParameterHolder)
        read_.add(c.heap[semantics::Location::input(d.holder - 1)].of, d.slot);
    }
    nodes_[last].successor = i;
    nodes_[last].has_conditions = nodes_[parent].has_conditions || made.has_conditions;
    has_conditions_ |= made.has_conditions;
    end_with(last, std::move(c));
  }
}

/// The new node is the parent's first child.
ShapeTree::NodeId ShapeTree::add_node(NodeId parent, const Decision& decision) {
  if (free_.empty()) {
    free_.push_back(static_cast<NodeId>(nodes_.size()));
    nodes_.emplace_back();
  }
  const NodeId id = free_.back();
  free_.pop_back();
  nodes_[id] = {.decision = decision, .parent = parent, .sibling = nodes_[parent].child};
  nodes_[parent].child = id;
  return id;
}

void ShapeTree::end_with(NodeId id, Config c) {
  if (!c.ended()) {
    nodes_[id].kind = Node::Kind::open;
    states_.emplace(id, std::move(c));
  } else if (c.outcome().kind == OutcomeKind::returned) {
    nodes_[id].kind = Node::Kind::valid;
  } else {
    nodes_[id].kind = Node::Kind::abrupt;
    abrupt_.emplace(id, AbruptEnd{c.outcome().kind, {c.outcome().bound, c.outcome().where}});
  }
}

void ShapeTree::remove(NodeId id) {
  const Node& gone = nodes_[id];
  Node& parent = nodes_[gone.parent];
  parent.heaps_left_out |= gone.heaps_left_out;
  parent.arrays_left_out |= gone.arrays_left_out;
  NodeId* link = &parent.child;
  while (*link != id) link = &nodes_[*link].sibling;
  *link = gone.sibling;
  states_.erase(id);
  if (const auto stored = cases_.extract(id)) case_count_ -= stored.mapped().all.size();
  free_.push_back(id);
}

ShapeTree::Walk::Stand ShapeTree::Walk::go_on(std::uint64_t most_work) {
  const std::vector<Node>& nodes = tree_.nodes_;
  for (; tree_.work() < most_work; ++tree_.visits_) {
    if (nodes[at_].kind == Node::Kind::unsure) return Stand::stuck;
    if (nodes[at_].kind == Node::Kind::open) {
      if (spent(tree_.budget_, 0, 0) != Stop::finished || !tree_.expand(at_)) return Stand::stuck;
    } else if (next_ == kNoNode) {
      if (at_ == kRoot) return Stand::at_end;
      leave();
      continue;
    } else if (enters(next_)) {
      at_ = next_;
    } else {
      next_ = nodes[next_].sibling;
      continue;
    }
    note(at_);
    next_ = nodes[at_].child;
    if (nodes[at_].kind == Node::Kind::valid) return Stand::at_leaf;
  }
  return Stand::paused;
}

/// The test of the scope costs too much for inner nodes.
bool ShapeTree::Walk::enters(NodeId id) {
  if (!match_.push(tree_.nodes_[id].decision)) return false;
  if (tree_.nodes_[id].kind == Node::Kind::inner) return true;
  tree_.visits_ += kVisitsOfScopeTest;
  if (!match_.exceeds_scope(tree_.machine_, tree_.read_)) return true;
  reservations_.heaps_left_out = true;
  match_.pop();
  return false;
}

void ShapeTree::Walk::note(NodeId id) {
  const Node& node = tree_.nodes_[id];
  reservations_.heaps_left_out |= node.heaps_left_out;
  reservations_.arrays_left_out |= node.arrays_left_out;
  if (node.kind != Node::Kind::abrupt) return;
  const AbruptEnd& end = tree_.abrupt_.at(id);
  ++reservations_.ended[end.kind];
  if (end.kind == OutcomeKind::cut) ++reservations_.cuts[end.at];
  if (semantics::is_error(end.kind)) ++reservations_.invariant_in_error;
}

void ShapeTree::Walk::leave() {
  const Node& node = tree_.nodes_[at_];
  if (node.kind == Node::Kind::inner && node.child == kNoNode) tree_.remove(at_);
  match_.pop();
  next_ = node.sibling;
  at_ = node.parent;
}

}  // namespace heapsum::explore
