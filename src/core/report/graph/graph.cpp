// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/graph.hpp>

#include <heapsum/guard/literal_text.hpp>

namespace heapsum::report {

std::string_view operator_of(const PathGraph::Node& node) {
  using enum PathGraph::Kind;
  switch (node.kind) {
    case truth: return "true";
    case falsity: return "false";
    case null: return "null";
    case literal: return "literal";
    case parameter: return "parameter";
    case object: return "object";
    case field: return "field";
    case element: return "element";
    case has_class: return "class";
    case negation: return "not";
    case conjunction: return "and";
    case disjunction: return "or";
    case cases: return "cases";
    case same: return "is";
    case equal: return "=";
    case less: return "<";
    case operation: break;
  }
  return node.operation == guard::NumberKind::convert ? "convert"
                                                      : text_of(node.operation, node.type);
}

std::string_view type_of(const PathGraph::Node& node) {
  if (node.sort == PathGraph::Sort::number) return word_of(node.type);
  return node.sort == PathGraph::Sort::truth ? "bool" : "reference";
}

std::string label_of(const PathGraph::Node& node) {
  using enum PathGraph::Kind;
  if (node.kind == literal && is_float(node.type))
    return literal_text(literal_of(node.type, node.value));
  return node.kind == literal || node.kind == object || node.kind == element
             ? std::to_string(node.value)
             : node.name;
}

}  // namespace heapsum::report
