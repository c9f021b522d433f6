// SPDX-License-Identifier: Apache-2.0
// The key `graph` of a path. Members that are empty, and the type `bool`, are left out.
#include <heapsum/report/graph.hpp>

#include <heapsum/report/json/json_parts.hpp>

namespace heapsum::report {
namespace {

void graph_member(std::string_view key, std::string_view text, JsonLine& to) {
  to.key(key);
  to.text(text);
}

void graph_member(std::string_view key, PathGraph::Index node, JsonLine& to) {
  to.key(key);
  to.number(node);
}

void write_node(const PathGraph::Node& node, JsonLine& to) {
  to.open('{');
  if (!node.operands.empty()) {
    to.key("args");
    to.open('[');
    for (const PathGraph::Index operand : node.operands) to.number(operand);
    to.close(']');
  }
  if (const std::string label = label_of(node); !label.empty()) graph_member("label", label, to);
  graph_member("op", operator_of(node), to);
  if (!node.owner.empty()) graph_member("owner", node.owner, to);
  if (node.sort != PathGraph::Sort::truth) graph_member("type", type_of(node), to);
  to.close('}');
}

void write_graph_object(const PathGraph::Object& object, JsonLine& to) {
  to.open('{');
  graph_member("class", object.of, to);
  graph_member("exists", object.exists, to);
  to.key("input");
  to.truth(object.is_input);
  graph_member("name", object.name, to);
  graph_member("reference", object.reference, to);
  to.key("writes");
  to.open('[');
  for (const PathGraph::Write& one : object.writes) {
    to.open('{');
    graph_member("cell", one.cell, to);
    graph_member("value", one.value, to);
    to.close('}');
  }
  to.close(']');
  to.close('}');
}

}  // namespace

void write(const PathGraph& graph, JsonLine& to) {
  to.open('{');
  graph_member("bounds", graph.bounds, to);
  to.key("nodes");
  to.open('[');
  for (const PathGraph::Node& node : graph.nodes) write_node(node, to);
  to.close(']');
  to.key("objects");
  to.open('[');
  for (const PathGraph::Object& object : graph.objects) write_graph_object(object, to);
  to.close(']');
  if (graph.result) graph_member("result", *graph.result, to);
  graph_member("tests", graph.tests, to);
  to.close('}');
}

}  // namespace heapsum::report
