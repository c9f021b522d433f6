// SPDX-License-Identifier: Apache-2.0
// An inclusion-based points-to graph [andersen]. A site stands for all objects that one instruction gives.
#pragma once

#include <deque>

#include <heapsum/assumptions/facts.hpp>

#include "code/own_code.hpp"

namespace heapsum::assumptions {

using SiteId = std::uint32_t;
using Node = std::uint32_t;
using Sites = std::vector<SiteId>;

/// All objects that callers allocate.
inline constexpr SiteId kOutside = 0;
/// All objects that unknown code hands to the program without a site of their own.
inline constexpr SiteId kUnknown = 1;

struct Site {
  /// `allocated` and `lambda` have exactly their type. The others come from the JDK and may have a subtype.
  enum class Kind : std::uint8_t { outside, allocated, lambda, copy, view, library };
  Kind kind;
  std::string type;
  At at{nullptr, 0};
  bool is_frozen = false;    // nothing can write to it
  std::int32_t length = -1;  // of an array, if it is a constant
  Node contents = 0;         // elements, keys, values, or what a lambda captures
  Node added = 0;            // what is put into it; a view passes this on to its source
  Node source = 0;           // of a copy or a view
};

class PointsTo {
 public:
  explicit PointsTo(Hierarchy& hierarchy) : hierarchy_(hierarchy) {}

  /// Returns a new node that admits only objects of this type.
  Node node(std::string type = {});
  SiteId site(Site site);
  void add(Node to, SiteId site);
  void flow(Node from, Node to);
  /// solve() calls `watcher` with each site of the node.
  void watch(Node node, std::function<void(SiteId)> watcher);
  void solve(const Budget& budget);

  [[nodiscard]] const Sites& sites(Node node) const { return nodes_[node].sites; }
  /// Returns the sites of all these nodes, in ascending order.
  [[nodiscard]] Sites sites(const std::vector<Node>& nodes) const;
  [[nodiscard]] bool has(Node node, SiteId site) const;
  /// Returns the roots and, at any depth, the contents of the sites that are opened.
  [[nodiscard]] Sites with_contents(const Sites& roots,
                                    const std::function<bool(SiteId)>& is_opened) const;
  /// Returns an empty string if the node admits every object.
  [[nodiscard]] const std::string& type_of(Node node) const { return nodes_[node].type->first; }
  /// Returns, for each node, those that flow to it.
  [[nodiscard]] std::vector<std::vector<Node>> predecessors() const;
  bool admits(Node node, SiteId site);
  [[nodiscard]] const Site& operator[](SiteId id) const { return sites_[id]; }
  [[nodiscard]] SiteId size() const { return static_cast<SiteId>(sites_.size()); }

  /// Returns the number of nodes plus the sizes of their sets. It does not depend on the order of solving.
  [[nodiscard]] std::size_t weight() const;

 private:
  using Bits = std::vector<std::uint64_t>;  // by site
  /// What is known of the sites that a type admits.
  struct Filter {
    Bits admitted{}, refused{};
  };
  using Filters = std::map<std::string, Filter>;
  struct Set {
    Filters::value_type* type;
    Sites sites{};
    Bits members{};
    std::size_t passed_on = 0;  // of `sites`
    std::vector<Node> next{};
    std::vector<std::function<void(SiteId)>> watchers{};
  };
  bool fits(const Site& site, const std::string& type);
  void add_all(Node from, const Sites& added, Node to);

  Hierarchy& hierarchy_;
  Filters filters_{};
  std::deque<Set> nodes_{};
  std::deque<Site> sites_{};
  std::deque<Node> waiting_{};  // have sites that are not passed on
};

}  // namespace heapsum::assumptions
