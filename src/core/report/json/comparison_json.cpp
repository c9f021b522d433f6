// SPDX-License-Identifier: Apache-2.0
// A comparison for programs: one object by docs/comparison.schema.json, keys sorted, one row a
// line.
#include <cmath>

#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <heapsum/report/comparison.hpp>

#include <heapsum/report/json/json_parts.hpp>
#include "comparison/estimate_words.hpp"
#include "comparison/row_words.hpp"

namespace heapsum::report {

namespace {

using nlohmann::json;

json json_of(const Figures& f) {
  const Stats& s = f.stats;
  return {{"paths",
           {{"complete", s.complete},
            {"cut", s.cut},
            {"excluded", s.excluded},
            {"by_outcome", to_json(s.by_outcome)}}},
          {"flows", f.flows},
          {"states", s.states},
          {"steps", s.steps},
          {"aliasing_forks", f.aliasing_forks},
          {"queries", s.queries},
          {"seconds", s.seconds},
          {"solver_seconds", s.solver_seconds},
          {"peak_memory_bytes", s.peak_memory_bytes},
          {"reasons", f.reasons}};
}

json json_of(const Comparison& c, const ComparisonRow& row) {
  json all{{"mode", row.mode},
           {"column", row.name()},
           {"configuration", configuration_of(c, row)},
           {"k", row.k == ComparisonRow::kNoBound ? json(nullptr) : json(row.k)},
           {"unwind", row.unwind},
           {"status", word(row.status)},
           {"figures", row.figures ? json_of(*row.figures) : json(nullptr)}};
  if (!row.note.empty()) all["note"] = row.note;
  if (const auto& t = row.time)
    all["cpu_seconds"] = {
        {"runs", t->runs}, {"median", t->median}, {"min", t->least}, {"max", t->most}};
  // A number that is not finite is written as null.
  if (const PathEstimate* e = estimate_of(c, row))
    all["estimate"] = {{"paths", std::round(std::pow(10.0, e->log10_paths))},
                       {"log10_paths", e->log10_paths},
                       {"kind", e->is_lower_bound ? "lower_bound" : "estimate"},
                       {"relative_error", or_null(e->relative_error)},
                       {"runs", e->runs},
                       {"text", estimate_text(c, row)}};
  const std::optional<Ratio> ratio = to_summary(c, row);
  all["to_summary"] =
      ratio ? json{{"paths", or_null(ratio->paths)}, {"seconds", or_null(ratio->seconds)}}
            : json(nullptr);
  return all;
}

json options_of(const Comparison& c) {
  const Options& o = c.options;
  json all{{"scope", o.scope},
           {"sets", c.has_listed_sets ? "listed" : "deferred"},
           {"symbolic_null", o.symbolic_null},
           {"symbolic_alias", o.symbolic_alias},
           {"timeout_seconds", or_null(o.timeout_seconds)}};
  if (o.max_work) all["max_work"] = *o.max_work;
  if (o.max_memory_bytes) all["max_memory_bytes"] = *o.max_memory_bytes;
  if (o.max_array_length) all["max_array_length"] = *o.max_array_length;
  if (o.max_string_length) all["max_string_length"] = *o.max_string_length;
  add_limits(o, all);
  if (!o.assumed.empty()) all["assumed"] = o.assumed;
  return all;
}

json subject_json(const Comparison& c) { return {{"entry", c.entry}, {"file", c.file}}; }

json shared_options(Comparisons all) {
  json shared = options_of(all.front());
  for (const Comparison& c : all) {
    if (c.options.max_array_length) shared["max_array_length"] = *c.options.max_array_length;
    for (const auto& [name, count] : c.options.scope)
      if (count != all.front().options.scope.at(name)) shared["scope"].erase(name);
  }
  return shared;
}

json flow_differences_json(Comparisons all) {
  json list = json::array();
  for (const Comparison& c : all)
    for (const std::string& text : flow_differences(c))
      list.push_back({{"file", c.file}, {"scope", c.options.scope}, {"text", text}});
  return list;
}

}  // namespace

void write_json(const Comparison& c, std::ostream& out) { write_json(Comparisons(&c, 1), out); }

void write_json(Comparisons all, std::ostream& out) {
  out << "{\n";
  if (const json differences = flow_differences_json(all); !differences.empty())
    out << fmt::format("\"flow_differences\": {},\n", text_of(differences));
  out << fmt::format("\"options\": {},\n\"rows\": [", text_of(shared_options(all)));
  const char* separator = "\n";
  for (const Comparison& one : all)
    for (const ComparisonRow& row : one.rows) {
      json cells = json_of(one, row);
      if (all.size() > 1)
        cells.update({{"subject", subject_json(one)}, {"scope", one.options.scope}});
      out << separator << text_of(cells);
      separator = ",\n";
    }
  const Comparison& c = all.front();
  out << "\n],\n\"schema_version\": 1,\n"
      << fmt::format("\"solver\": {},\n", text_of(c.solver_version))
      << fmt::format("\"subject\": {},\n", text_of(subject_json(c)))
      << fmt::format("\"tool\": {}\n", text_of({{"name", "heapsum"}, {"version", c.tool_version}}))
      << "}\n";
}

}  // namespace heapsum::report
