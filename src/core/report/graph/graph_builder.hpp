// SPDX-License-Identifier: Apache-2.0
// Translates an ended state into a PathGraph. An input object becomes the field in which the path found it, and a pick becomes
// an equation between such terms [ehs, fig. 8]. The graph then is a function of the input, and has no choices.
#pragma once

#include <functional>
#include <map>
#include <span>
#include <unordered_map>

#include <heapsum/guard/walk.hpp>
#include <heapsum/semantics/deferred.hpp>

#include <heapsum/report/describe/naming.hpp>
#include "node_table.hpp"

namespace heapsum::report {

class GraphBuilder {
 public:
  using Index = PathGraph::Index;

  GraphBuilder(const syntax::Program& program, const Naming& naming,
               const semantics::Config& ended);

  Index formula(guard::Formula f);
  Index number(guard::NumberTerm t);
  PathGraph take() { return std::move(graph_); }

 private:
  using Kind = PathGraph::Kind;
  using Location = semantics::Location;
  /// Returns the node of a symbol that a trace defines, and else guard::kAbsent.
  using Symbols = std::function<Index(guard::NodeRef)>;
  friend class TraceGraph;

  /// Adds only the objects.
  GraphBuilder(const syntax::Program& program, const Naming& naming, const semantics::Config& ended,
               Symbols symbols, Formulas formulas);

  // The input, in choices.cpp.
  void translate_choices();
  void translate_choice(std::span<const semantics::InputReference> places);
  Index is_new_object(const semantics::InputReference& r, Index content, Location fresh);
  Index pick(guard::ChoiceId choice, std::uint32_t value);
  Index has_class(Index reference, std::span<const syntax::ClassId> classes);
  Index reference(Location l);
  Index cell(Location holder, syntax::FieldSlot slot);
  Index cell(Index holder, syntax::ClassId of, syntax::FieldSlot slot);
  [[nodiscard]] syntax::ClassId owner_of(Location holder, syntax::FieldSlot slot) const;
  Index parameter(syntax::LocalSlot slot);
  Index content_of(const auto& unknown) {
    return unknown.holder.is_null() ? parameter(unknown.parameter)
                                    : cell(unknown.holder, unknown.field);
  }

  Index translated(guard::NodeRef root);
  Index translate(const guard::FormulaNode& n);
  Index translate(const guard::NumberNode& n);
  Index value(const semantics::Value& v, Index at_entry);
  void add_writes(std::size_t object,
                  const std::function<Index(syntax::FieldSlot, Index at_entry)>& final_value);
  void add_object(Location l);

  const syntax::Program& program_;
  const Naming& naming_;
  const semantics::Config& config_;
  Symbols symbols_;
  bool is_wordless_;
  PathGraph graph_;
  NodeTable nodes_{graph_.nodes};
  std::vector<Location> locations_;  // by object
  std::map<Location, Index> references_;
  std::map<guard::ChoiceId, std::vector<Index>> picks_;
  std::vector<Index> bounds_;
  std::unordered_map<guard::NodeRef, Index, guard::NodeHash> translated_;
};

using semantics::deferred::declaring_class;
/// The node with the sort of the type.
PathGraph::Node typed(PathGraph::Node node, syntax::Type type);

}  // namespace heapsum::report
