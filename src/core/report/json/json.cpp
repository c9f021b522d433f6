// SPDX-License-Identifier: Apache-2.0
// Findings for programs: one object by docs/findings.schema.json, one path a line, written as the
// paths come. What is known first stands first; within a member keys are sorted.
#include <fmt/format.h>
#include <nlohmann/json.hpp>

#include <heapsum/report/describe.hpp>
#include <heapsum/report/writers.hpp>

#include <heapsum/report/json/json_parts.hpp>

namespace heapsum::report {

namespace {

using nlohmann::json;

json json_of(const Tail& tail) {
  const Stats& s = tail.stats;
  json all{{"paths",
            {{"complete", s.complete},
             {"cut", s.cut},
             {"excluded", s.excluded},
             {"by_outcome", to_json(s.by_outcome)}}},
           {"states", s.states},
           {"steps", s.steps},
           {"queries", s.queries},
           {"rules", s.rules},
           {"seconds", s.seconds},
           {"solver_seconds", s.solver_seconds},
           {"peak_memory_bytes", s.peak_memory_bytes}};
  if (!tail.sets.empty()) all["sets"] = tail.sets;
  if (!s.search.empty()) all["search"] = s.search;
  if (!s.unfolding.empty()) all["unfolding"] = s.unfolding;
  return all;
}

/// Of what only some paths have.
void write_if_any(std::string_view key, const std::string& text, JsonLine& to) {
  if (text.empty()) return;
  to.key(key);
  to.text(text);
}

void write(const std::vector<std::string>& texts, JsonLine& to) {
  to.open('[');
  for (const std::string& text : texts) to.text(text);
  to.close(']');
}

void write(const std::vector<FlowsThatMet>& met, JsonLine& to) {
  to.open('[');
  for (const FlowsThatMet& at : met) {
    to.open('{');
    to.key("cases");
    to.open('[');
    for (const std::vector<std::string>& one : at.cases) write(one, to);
    to.close(']');
    to.key("condition");
    to.number(at.condition);
    to.key("flows");
    to.number(at.flows);
    to.close('}');
  }
  to.close(']');
}

void write(const BindingBound& bound, JsonLine& to) {
  to.open('{');
  to.key("certain");
  to.truth(bound.is_certain);
  to.key("option");
  to.text(bound.option);
  to.close('}');
}

void write(const std::vector<FoldedCall>& calls, JsonLine& to) {
  to.open('[');
  for (const FoldedCall& call : calls) {
    to.open('{');
    to.key("arguments");
    write(call.arguments, to);
    to.key("guard");
    to.text(call.guard.empty() ? "true" : call.guard);
    to.key("heap");
    to.text(call.is_on_changed_heap ? "changed" : "input");
    if (call.levels) {
      to.key("levels");
      to.number(*call.levels);
    }
    to.key("method");
    to.text(call.method);
    write_if_any("result", call.result, to);
    to.close('}');
  }
  to.close(']');
}

/// Gives where the number belongs.
std::size_t write(const PathFinding& path, Formulas formulas, JsonLine& to) {
  const bool is_whole = formulas == Formulas::whole;
  to.open('{');
  if (path.answer) write_if_any("answer", path.answer->is_open() ? "may" : "holds", to);
  write_if_any("bound", path.bound, to);
  to.key("certain");
  to.truth(path.certain);
  to.key("condition");
  write(path.condition, to);
  if (is_whole) {
    to.key("decisions");
    report::write(path.decisions, to);
  }
  if (path.log && !path.log->definitions.empty()) {
    to.key("definitions");
    report::write(path.log->definitions, to);
  }
  write_if_any("exception", path.exception, to);
  if (!path.folded.empty()) {
    to.key("folded");
    write(path.folded, to);
  }
  if (path.graph) {
    to.key("graph");
    report::write(*path.graph, to);
  }
  if (is_whole || (is_complete(path.outcome) && !path.log)) {
    to.key("heap");
    report::write(path.heap, to);
  }
  to.key("heaps_left_out");
  to.truth(path.heaps_left_out);
  if (path.left_out_by) {
    to.key("left_out_by");
    write(*path.left_out_by, to);
  }
  if (!path.met.empty()) {
    to.key("met");
    write(path.met, to);
  }
  to.key("number");
  const std::size_t number_at = to.gap();
  if (path.answer) write_if_any("open_because", path.answer->open_because, to);
  to.key("outcome");
  to.text(word(path.outcome));
  write_if_any("printed", path.printed, to);
  if (path.log) write_if_any("result", path.log->result, to);
  if (path.thrown_at) {
    to.key("thrown_at");
    report::write(*path.thrown_at, to);
  }
  if (path.outcome == OutcomeKind::returned) {
    to.key("value");
    to.text(path.value);
  }
  if (path.where) {
    to.key("where");
    report::write(*path.where, to);
  }
  if (path.witness) {
    to.key("witness");
    report::write(*path.witness, to);
  }
  if (path.witness && path.witness->java) {
    to.key("witness_in_java");
    to.text(in_one_line(*path.witness));
  }
  if (path.log) {
    to.key("writes");
    report::write(path.log->writes, to);
  }
  to.close('}');
  return number_at;
}

class JsonWriter final : public Writer {
 public:
  JsonWriter(std::ostream& out, Formulas formulas) : Writer(out), formulas_(formulas) {}

  [[nodiscard]] Formulas formulas() const override { return formulas_; }
  [[nodiscard]] RenderedPath rendered(const PathFinding& path) const override {
    constexpr std::size_t kUsualBytes = 1000;
    RenderedPath made;
    made.bytes.reserve(kUsualBytes);
    JsonLine line(made.bytes);
    made.number_at = {static_cast<std::uint32_t>(write(path, formulas_, line))};
    return made;
  }

 private:
  void open(const Head& head) override {
    out() << "{\n\"schema_version\": 1,\n"
          << fmt::format("\"tool\": {},\n",
                         text_of({{"name", "heapsum"}, {"version", head.tool_version}}))
          << fmt::format("\"solver\": {},\n", text_of(head.solver_version))
          << fmt::format("\"subject\": {},\n",
                         text_of({{"entry", head.entry}, {"file", head.file}}))
          << fmt::format("\"options\": {},\n", text_of(to_json(head.options)))
          << (head.question.empty() ? "" : fmt::format("\"where\": {},\n", text_of(head.question)))
          << (formulas_ == Formulas::whole ? "" : "\"brief\": true,\n") << "\"paths\": [";
  }

  void before(const RenderedPath& /*path*/) override { out() << (paths() == 0 ? "\n" : ",\n"); }

  void close(const Head& /*head*/, const Tail& tail) override {
    out() << (paths() == 0 ? "],\n" : "\n],\n");
    if (const auto& answers = tail.answers)
      out() << fmt::format("\"answers\": {},\n",
                           text_of({{"holds", answers->holds}, {"may", answers->open}}));
    out() << fmt::format("\"complete\": {},\n", tail.complete())
          << fmt::format("\"reasons\": {},\n", text_of(tail.reasons))
          << fmt::format("\"stats\": {}\n", text_of(json_of(tail))) << "}\n";
  }

  Formulas formulas_;
};

}  // namespace

void write(const std::vector<PathLog::Write>& writes, JsonLine& to) {
  to.open('[');
  for (const auto& [number, assignment] : writes) {
    to.open('{');
    write_if_any("field", assignment.left, to);
    to.key("number");
    to.number(number);
    write_if_any("value", assignment.right, to);
    to.close('}');
  }
  to.close(']');
}

void write(const std::vector<Equation>& definitions, JsonLine& to) {
  to.open('[');
  for (const auto& [name, meaning] : definitions) {
    to.open('{');
    write_if_any("name", name, to);
    write_if_any("value", meaning, to);
    to.close('}');
  }
  to.close(']');
}

std::unique_ptr<Writer> make_json_writer(std::ostream& out) {
  return std::make_unique<JsonWriter>(out, Formulas::whole);
}

std::unique_ptr<Writer> make_brief_json_writer(std::ostream& out) {
  return std::make_unique<JsonWriter>(out, Formulas::bare);
}

}  // namespace heapsum::report
