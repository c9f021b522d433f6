// SPDX-License-Identifier: Apache-2.0
// The escape-and-write analysis: which objects callers can get, which change after class initialisation, and which are
// compared with objects of the input.
#pragma once

#include "constraints.hpp"

namespace heapsum::assumptions {

class Escape {
 public:
  Escape(OwnCode& code, const Budget& budget);

  [[nodiscard]] const Site& site(SiteId id) const { return all_.graph[id]; }
  [[nodiscard]] SiteId size() const { return all_.graph.size(); }
  [[nodiscard]] const Sites& sites(Node node) const { return all_.graph.sites(node); }
  [[nodiscard]] Sites sites(const std::vector<Node>& nodes) const {
    return all_.graph.sites(nodes);
  }
  const Sites& held_by(const classfile::Field* field) { return sites(all_.node_of(field)); }
  const Sites& operand(const At& at, std::size_t word) { return sites(all_.node_of(at, word)); }
  Node node_of(const classfile::Field* field) { return all_.node_of(field); }
  std::vector<Node> nodes_of(const At& at, std::size_t word) { return all_.nodes_of(at, word); }
  [[nodiscard]] Node results_of(SiteId lambda) const { return all_.results_of(lambda); }
  Provenance provenance(const std::vector<Node>& nodes, const Provenance::Narrows& narrows) {
    return all_.provenance(nodes, narrows);
  }
  /// Returns the number of edges that provenance() has followed so far.
  [[nodiscard]] std::size_t walked() const { return all_.walked; }
  [[nodiscard]] std::size_t weight() const { return all_.graph.weight(); }
  /// Returns the objects and, at any depth, the contents of those that are arrays or JDK objects of the program.
  [[nodiscard]] std::set<SiteId> with_contents(const Sites& objects) const;
  /// Returns the exact classes of the objects; nothing if one is not known.
  [[nodiscard]] std::optional<std::set<std::string>> classes_of(const Sites& sites) const;
  [[nodiscard]] bool is_own(SiteId id) const { return is_own_[id]; }

  /// Returns the class whose initialiser is the only code that runs the method, or null.
  [[nodiscard]] const Klass* initialiser_of(const OwnMethod& m) const;
  /// Something may write the field (null: the contents) of such an object after the class is initialised.
  [[nodiscard]] bool is_changed(SiteId id, const classfile::Field* field,
                                const Klass* initialised) const;
  /// The only evidence for a change of the contents is a JDK method whose effect is not known.
  [[nodiscard]] bool is_only_lent(SiteId id) const;
  /// Nothing at all writes to the contents, and no caller can.
  [[nodiscard]] bool is_untouched(SiteId id) const;

  [[nodiscard]] bool is_visible(SiteId id) const { return all_.graph.has(all_.visible, id); }
  [[nodiscard]] bool is_escaped(SiteId id) const { return all_.graph.has(all_.escaped, id); }
  [[nodiscard]] bool is_returned(SiteId id) const { return all_.graph.has(all_.returned, id); }
  /// A later call may find such an object in its input.
  [[nodiscard]] bool may_be_input(SiteId id) const { return may_be_input_[id]; }
  /// Its identity may be compared with an object of the input.
  [[nodiscard]] bool is_compared(SiteId id) const { return is_compared_[id]; }
  /// Returns the sites that a reference comparison may compare with an object of the input.
  [[nodiscard]] std::set<SiteId> compared_at(const At& at) const;
  /// Returns the sites that the JDK may compare so.
  [[nodiscard]] const std::set<SiteId>& compared_by_library() const { return by_library_; }
  /// The reference comparison may tell two objects of callers apart, which a call of `equals` may take for the same.
  [[nodiscard]] bool may_separate_equal_inputs(const At& at) const;
  /// See Facts::compares_shared_function. Null stands for the methods of the JDK.
  [[nodiscard]] bool compares_shared_function(const OwnMethod* m) const {
    return comparing_functions_.contains(m);
  }

 private:
  [[nodiscard]] bool may_be_shared_function(SiteId id) const;
  void mark_written(Node node, const classfile::Field* field, const Klass* by);
  void find_inputs();
  void compare(const Constraints::Comparison& comparison, Node one, Node other);

  OwnCode& code_;
  Constraints all_;
  std::vector<bool> runs_later_{}, is_own_{}, may_be_input_{}, is_compared_{}, is_touched_{};
  std::map<std::pair<SiteId, const classfile::Field*>, std::set<const Klass*>> writers_{};
  std::map<std::pair<const classfile::Field*, const Klass*>, std::vector<bool>>
      marked_{};  // the same, by site
  std::map<std::pair<const OwnMethod*, std::size_t>, std::set<SiteId>> compared_at_{};
  std::set<SiteId> by_library_{};
  std::set<const OwnMethod*> comparing_functions_{};
  bool equates_inputs_ = false;
};

}  // namespace heapsum::assumptions
