// SPDX-License-Identifier: Apache-2.0
// Builds the points-to graph of the program's own code, and records where that code writes and compares objects.
// The graph has one node for each field, whatever its object, and one for each definition, whatever the caller.
#pragma once

#include "points_to.hpp"

namespace heapsum::assumptions {

using Definition = std::pair<const OwnMethod*, Def>;

/// The definitions whose values the program itself moves to some nodes.
struct Provenance {
  /// Says whether a declared type tells enough of a caller's object, so that the walk may end there.
  using Narrows = std::function<bool(const std::string&)>;

  std::vector<Definition> definitions{};  // sorted
  /// The declared types that an object of a caller passes, each with the methods in which it does.
  std::map<std::string, std::vector<const OwnMethod*>> types{};
  std::set<std::string> narrowed{};  // those of them at which the walk ended
  bool is_open = false;              // an object of a caller may arrive without passing such a type
};

class Constraints {
 public:
  struct Write {
    At at;
    Node base;
    const classfile::Field* field;  // null: the contents
    bool is_fresh;                  // the object was allocated during this call
  };
  struct Comparison {
    At at;
    Node left, right;
    bool is_by_equals;  // only classes without their own `equals` compare identities
  };

  Constraints(OwnCode& code, const Budget& budget);

  Node node_of(const At& at, std::size_t word);
  /// Returns the node of each definition of the operand.
  std::vector<Node> nodes_of(const At& at, std::size_t word);
  Node node_of(const classfile::Field* field);
  [[nodiscard]] Node results_of(SiteId lambda) const { return lambda_results_.at(lambda); }
  /// The object is an instance of an own class, or a lambda.
  [[nodiscard]] bool is_own(const Site& site) const;
  Provenance provenance(const std::vector<Node>& nodes, const Provenance::Narrows& narrows);

  PointsTo graph;
  Node escaped = graph.node();   // callers and unknown code may use these as they like
  Node fresh = graph.node();     // callers get these, but only objects that the same call allocated
  Node visible = graph.node();   // callers can read these from a field
  Node returned = graph.node();  // callers get these as results
  Node lent = graph.node();      // JDK methods that are not known to write get these
  std::vector<Write> writes{};
  std::vector<Comparison> comparisons{};
  std::size_t walked = 0;  // the edges that provenance() has followed

 private:
  Node node_of(const OwnMethod& m, Def def);
  Node result_of(const At& at) { return node_of(*at.in, static_cast<Def>(at.index)); }
  Node returned_by(const OwnMethod& m);
  SiteId give(const At& at, Site::Kind kind, const std::string& type, bool is_frozen = false);
  void each(Node node, Node Site::*part, Node to);
  void into(Node from, Node container);
  void write(const At& at, std::size_t word, const classfile::Field* field);
  bool is_fresh(const At& at, const Word& word, unsigned depth);
  bool returns_fresh(const OwnMethod& m, unsigned depth);

  void connect_outside();
  void enter(const OwnMethod& m);
  void instruction(const At& at);
  void new_array(const At& at);
  void constant(const At& at);
  void field(const At& at);
  void give_back(const At& at);
  void lambda(const OwnLambda& lambda);
  bool is_lookup(const OwnLambda& lambda);
  void method_reference(const OwnLambda& lambda, Node results);

  // calls.cpp
  void call(const At& at);
  void call_site(const At& at);
  void unknown_call(const At& at, std::size_t first, const classfile::MethodDescriptor& type);
  void keep_arguments(const At& at, const std::vector<std::string>& types);
  void let_out(const At& at, std::size_t word);
  void looking_call(const At& at, const classfile::MethodDescriptor& type);
  void container_call(const At& at, Use use);
  void function_results(Node function, Node to);
  void container_result(const At& at, Use use, Node elements);

  void index_provenance();

  OwnCode& code_;
  Node caller_ = graph.node();        // what callers may pass
  Node from_library_ = graph.node();  // what unknown code may return
  Node unknown_ = graph.node();       // has only kUnknown
  Node seen_ = graph.node();          // the JDK reads these, and may call their methods
  Node callback_ = graph.node();      // what the JDK may pass
  SiteId literals_ = 0;
  std::map<Definition, Node> defs_{};
  std::map<const OwnMethod*, Node> returns_{};
  std::map<SiteId, Node> lambda_results_{};
  std::map<const classfile::Field*, Node> fields_{};
  std::vector<std::vector<Node>> predecessors_{};
  /// What a backward walk needs of a node. The graph is too scattered to ask it at each step.
  struct Stop {
    Definition definition{nullptr, 0};  // the method is null for other nodes
    const std::string* type = nullptr;  // of a definition that an object of a caller passes
    bool is_of_callers = false;
    bool is_border = false;  // the walk ends here
  };
  std::vector<Stop> stops_{};  // by node
};

}  // namespace heapsum::assumptions
