// SPDX-License-Identifier: Apache-2.0
// The execution tree of an invariant on any input, which all queries share. A node is one decision about the input.
//
// A query walks the nodes that agree with its shape, and the invariant runs only where a walk comes first. So each candidate is
// interpreted once, and subtrees without a valid input are removed. A walk does not compare conditions on numbers.
#pragma once

#include <cstdint>
#include <optional>
#include <unordered_map>
#include <vector>

#include <heapsum/explore/engine.hpp>

#include "completions/look_ahead.hpp"
#include "completions/shape.hpp"

namespace heapsum::explore {

class ShapeTree {
 public:
  using NodeId = std::uint32_t;
  class Walk;

  /// The machine has a lazy policy, and its program assumes the invariant and ends. The fields that it decides are added to `read`.
  ShapeTree(semantics::Machine& machine, std::vector<semantics::Config> start, const Budget& budget,
            ReadFields& read);

  /// Matches the decisions on the path to a leaf with the shape. Returns nothing if they disagree.
  [[nodiscard]] std::optional<Match> match(NodeId leaf, const Shape& shape) const;
  /// Returns true if the leaf proves that the shape's path has a valid input.
  [[nodiscard]] bool completes(NodeId leaf, const Shape& shape) const;
  /// The paths through the invariant that were followed to their end.
  [[nodiscard]] std::uint64_t candidates() const { return candidates_; }
  /// Returns true if the invariant has branched on numbers.
  [[nodiscard]] bool has_conditions() const { return has_conditions_; }
  /// One unit costs about as much as a candidate.
  [[nodiscard]] std::uint64_t work() const {
    return expansions_ + visits_ / kVisitsOfUnit + ahead_.steps() / kStepsAheadOfUnit;
  }

 private:
  static constexpr NodeId kRoot = 0, kNoNode = ~NodeId{0};
  static constexpr std::uint32_t kSameState = ~std::uint32_t{0};
  static constexpr std::uint64_t kVisitsOfUnit = 512, kVisitsOfScopeTest = 32,
                                 kStepsAheadOfUnit = 2048;

  struct Node {
    /// open: the invariant has not run on from here. abrupt: it ended without a verdict. unsure: a solver gave no answer.
    enum class Kind : std::uint8_t { inner, open, valid, abrupt, unsure };
    Decision decision{};
    NodeId parent = kNoNode, child = kNoNode, sibling = kNoNode;
    std::uint32_t successor = kSameState;  // which one of the parent's state
    Kind kind = Kind::inner;
    bool has_conditions = false;                           // here or above
    bool heaps_left_out = false, arrays_left_out = false;  // here or in a removed subtree
  };
  struct AbruptEnd {
    semantics::OutcomeKind kind;
    CutAt at;
  };

  [[nodiscard]] std::vector<NodeId> path_to(NodeId id) const;
  std::vector<semantics::Config> successors(semantics::Config c);
  std::optional<semantics::Config> state_of(NodeId id);
  bool restore_children(NodeId parent);
  void keep_only_ancestors(NodeId id);
  bool is_refuted_ahead(NodeId id);
  bool expand(NodeId id);
  void add_children(NodeId parent, std::vector<semantics::Config> states, Decided since);
  NodeId add_node(NodeId parent, const Decision& decision);
  void end_with(NodeId id, semantics::Config c);
  void remove(NodeId id);

  semantics::Machine& machine_;
  std::vector<semantics::Config> start_;
  const Budget& budget_;
  ReadFields& read_;
  LookAhead ahead_{machine_};
  std::vector<Node> nodes_{1};
  std::vector<NodeId> free_{};
  std::unordered_map<NodeId, semantics::Config> states_{};  // of some open and inner nodes
  std::unordered_map<NodeId, LookAhead::Cases> cases_{};    // of some inner nodes
  std::size_t case_count_ = 0;
  std::unordered_map<NodeId, AbruptEnd> abrupt_{};
  std::uint64_t candidates_ = 0, expansions_ = 0, visits_ = 0;
  bool has_conditions_ = false;
};

/// A depth-first walk that can pause. A new walk of the tree invalidates it.
class ShapeTree::Walk {
 public:
  /// stuck: the tree cannot grow where it must.
  enum class Stand : std::uint8_t { at_leaf, at_end, paused, stuck };

  Walk(ShapeTree& tree, const Shape& shape) : tree_(tree), match_(shape) { note(kRoot); }

  /// Goes on to the next valid leaf that agrees with the shape, or until the tree's work reaches the limit.
  Stand go_on(std::uint64_t most_work);
  [[nodiscard]] NodeId leaf() const { return at_; }
  /// The errors, cuts and bounds that the walk has met.
  [[nodiscard]] const Result& reservations() const { return reservations_; }

 private:
  void note(NodeId id);
  bool enters(NodeId id);
  void leave();

  ShapeTree& tree_;
  Match match_;  // of the path to `at_`
  NodeId at_ = kRoot;
  NodeId next_ = tree_.nodes_[kRoot].child;  // of the children of `at_`
  Result reservations_{};
};

}  // namespace heapsum::explore
