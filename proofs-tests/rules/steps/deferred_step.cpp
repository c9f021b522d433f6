// SPDX-License-Identifier: Apache-2.0
#include "deferred_step.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/deferred.hpp>

#include "exploring.hpp"
#include "javalite_text.hpp"

namespace heapsum::testing {
namespace {

/// The expression under test is the body of the first method.
syntax::Program deferred_program(const Section& given) {
  std::string parameters, arguments;
  for (const std::string& variable : given.all("η")) {
    parameters += " [" + variable + "]";
    arguments += variable.substr(variable.rfind(' '));
  }
  const std::string e = given.one("e");
  return loaded(
      fmt::format("(((class Node ([Node next] [int count]) (({0} step{1} {2})"
                  " ({0} main{1} (begin {3} (this @ step{4})))))) (Node main))",
                  e.substr(0, e.find(' ')), parameters, e.substr(e.find(' ')),
                  fmt::join(given.all("T"), " "), arguments));
}

bool continues(const guard::Trace& longer, const guard::Trace& trace) {
  const guard::TraceLink* at = longer.newest.get();
  while (at->size > trace.newest->size) at = at->before.get();
  return at == trace.newest.get();
}

std::string rows_of(const report::PathFinding& path) {
  std::string rows;
  for (const std::string& test : path.condition) rows += "\nφ " + test;
  const report::PathLog log = path.log.value_or(report::PathLog{});
  for (const auto& write : log.writes) {
    const auto& [place, value] = write.assignment;
    rows += fmt::format("\nT {} := {}", place, value);
  }
  if (path.heaps_left_out) rows += "\nbounds leave heaps out";
  if (path.outcome == semantics::OutcomeKind::returned) return rows + "\nv " + log.result;
  return fmt::format("{}\nends {}", rows, word(path.outcome));
}

}  // namespace

StepVerdict check_deferred_step(const StepText& step) {
  const syntax::Program program = deferred_program(step.given);
  semantics::Bounds bounds{.scope = {}, .array_length = 2};
  if (const std::string k = step.given.one("bounds"); !k.empty())
    bounds.k = static_cast<std::uint32_t>(std::stoul(k.substr(2)));
  guard::Terms terms;
  const auto engine = engine_for(program, kDeferred, bounds, terms, {});
  StepVerdict verdict;
  std::vector<std::pair<std::string_view, guard::Trace>> firings;
  engine->machine.on_rule([&](semantics::RuleId rule, const semantics::Config& c) {
    if (c.activations[0] == 0) return;
    firings.emplace_back(info(rule).id, c.trace);
    verdict.fired.insert(rule);
  });
  report::DescribedPlaces places(std::make_shared<const report::FrontEnd>(program));
  report::DeferredPaths paths(places, engine->machine);
  std::string found, wanted;
  const auto add_path = [&](std::uint64_t, const semantics::Config& c) {
    std::vector<std::string_view> rules;
    for (const auto& [rule, trace] : firings)
      if (continues(c.trace, trace)) rules.push_back(rule);
    if (rules.empty()) return;
    std::erase_if(rules, [](std::string_view rule) { return !rule.starts_with("deferred/"); });
    if (rules.empty()) rules.emplace_back("nothing");
    found += fmt::format("\nyields {}{}", fmt::join(rules, " "),
                         rows_of(paths.finding(c, report::Formulas::whole)));
  };
  explore::explore(engine->machine, engine->machine.start(), {}, {add_path, {}});
  for (const Section& successor : step.yields) {
    wanted += "\nyields " + successor.head;
    for (const Row& row : successor.rows) wanted += fmt::format("\n{} {}", row.key, row.text);
  }
  if (found != wanted) verdict.wrong.push_back("the step" + found);
  return verdict;
}

}  // namespace heapsum::testing
