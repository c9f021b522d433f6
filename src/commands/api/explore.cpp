// SPDX-License-Identifier: Apache-2.0
#include <sstream>
#include <utility>

#include <heapsum/report/graph.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/semantics/outcome.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/exploration.hpp>
#include <heapsum/task/task.hpp>

#include "request.hpp"

namespace heapsum::api {

namespace {

Path path_of(const report::PathFinding& found, const std::string& program) {
  Path path;
  path.number = found.number;
  path.outcome = word(found.outcome);
  path.value = found.value;
  path.exception = found.exception;
  if (found.where) path.where = place(*found.where, program);
  path.when = found.condition;
  if (found.witness) path.input = report::to_json(*found.witness);
  path.is_certain = found.certain;
  if (!found.log) return path;
  for (const auto& [number, write] : found.log->writes)
    path.writes[number] = write.left + " := " + write.right;
  for (const auto& [name, meaning] : found.log->definitions) path.definitions[name] = meaning;
  return path;
}

Graph graph_of(const report::PathGraph& found) {
  Graph graph{.tests = found.tests, .bounds = found.bounds, .result = found.result};
  for (const auto& n : found.nodes)
    graph.nodes.push_back(
        {std::string(operator_of(n)), std::string(type_of(n)), label_of(n), n.owner, n.operands});
  for (const auto& o : found.objects) {
    graph.objects.push_back({o.name, o.of, o.is_input, o.reference, o.exists});
    for (const auto& [cell, value] : o.writes) graph.objects.back().writes.push_back({cell, value});
  }
  return graph;
}

/// The JSON has the paths that are wished for.
Exploration totals(const task::Task& task, const task::Wish& wish, const task::Hooks& hooks) {
  std::ostringstream json;
  const auto writer = report::make_json_writer(json);
  const report::Tail tail = task::explored(task, wish, hooks, writer.get());
  writer->end(tail);
  return {syntax::entry_name(task.program()),
          {},
          tail.stats.complete,
          tail.stats.cut,
          tail.stats.excluded,
          tail.reasons,
          std::move(json).str()};
}

}  // namespace

std::variant<Exploration, Error> explore(const Request& request) {
  return with_task<Exploration>(request, [&](const task::Task& task) {
    std::vector<Path> paths;
    const task::Hooks in_order{
        .on_path = [](const semantics::Config&, task::Desk&) {},
        .on_described =
            [&](report::PathFinding& path) { paths.push_back(path_of(path, task.target.file)); }};
    Exploration all = totals(task, {.witness = request.with_inputs}, in_order);
    all.paths = std::move(paths);
    return all;
  });
}

std::variant<Exploration, Error> for_each_path(
    const Request& request, const std::function<void(const Path&, const Graph&)>& on_path) {
  return with_task<Exploration>(request, [&](const task::Task& task) {
    std::uint64_t number = 0;
    const auto pass_on = [&](const semantics::Config& ended, task::Desk& desk) {
      report::PathFinding path = desk.describe(ended, report::Formulas::whole);
      path.number = ++number;
      if (const auto input = request.with_inputs ? desk.input_of(ended) : std::nullopt)
        path.witness = report::describe(task.program(), *input);
      on_path(path_of(path, task.target.file), graph_of(*path.graph));
    };
    return totals(task, {.first = 0}, {.on_path = pass_on});
  });
}

std::variant<Exploration, Error> count_paths(const Request& request) {
  return with_task<Exploration>(
      request, [](const task::Task& task) { return totals(task, {.first = 0}, {}); });
}

}  // namespace heapsum::api
