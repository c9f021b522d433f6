// SPDX-License-Identifier: Apache-2.0
// A check for programs: one object by docs/check.schema.json.
#include <heapsum/findings/check.hpp>

#include <heapsum/report/writers.hpp>

#include <heapsum/report/json/json_parts.hpp>
#include "defect_json.hpp"
#include "grounds/grounds.hpp"
#include "text/kept_text.hpp"

namespace heapsum::report {

using nlohmann::json;

std::string json_text(const PathGraph& graph) { return text_of(part(graph)); }

namespace {

json json_of(const Breakage& b) {
  json result = {{"test", part(b.test)},    {"failure", failure_sentence(b)},
                 {"node", b.node},          {"writes", json::array()},
                 {"before", b.before},      {"after", b.after},
                 {"heap", part(b.picture)}, {"are_writes_of_node", b.are_writes_of_node}};
  for (const PlaceInSource& write : b.writes) result["writes"].push_back(part(write));
  if (!b.after_throw.empty()) result["after_throw"] = b.after_throw;
  return result;
}

}  // namespace

json to_json(const Defect& d) {
  json result = {{"kind", d.is_endless_loop() ? title(d) : std::string(word(d.kind))},
                 {"where", part(d.where)},
                 {"entry", d.entry},
                 {"call", d.call},
                 {"condition", d.graph.empty() ? d.condition : d.whole_condition},
                 {"decisions", part(d.decisions)}};
  if (!d.graph.empty()) result["graph"] = json::parse(d.graph);
  if (!d.exception.empty()) result["exception"] = d.exception;
  if (d.thrown_at) result["thrown_at"] = part(*d.thrown_at);
  if (d.input) result["input"] = part(*d.input);
  if (!d.heap.roots.empty() || !d.heap.statics.empty()) result["heap"] = part(d.heap);
  if (!d.replayed_on.empty()) result["replayed_on"] = d.replayed_on;
  if (!d.unconfirmed.empty()) result["because"] = d.unconfirmed;
  if (!d.made_by.empty()) result["made_by"] = d.made_by;
  if (!d.not_made.empty()) result["not_made"] = d.not_made;
  if (!d.values.empty()) result["values"] = d.values;
  if (!d.refused.empty()) result["refused"] = d.refused;
  if (d.is_of_law()) result["law"] = d.cause->law;
  if (d.label) result["label"] = word(*d.label);
  if (!d.label_reason.empty()) result["label_reason"] = d.label_reason;
  if (!d.scenario.statements.empty()) result["java"] = d.scenario.statements;
  if (d.is_outside_states) result["outside_states"] = true;
  if (d.kept.breakage) result["broken"] = json_of(*d.kept.breakage);
  if (!d.fingerprint.empty()) result["fingerprint"] = d.fingerprint;
  return result;
}

namespace {

json json_of(const std::vector<Defect>& defects) {
  json result = json::array();
  for (const Defect& d : defects) result.push_back(to_json(d));
  return result;
}

json json_of(const Induction& i) {
  json loops = json::array();
  for (const Induction::Loop& loop : i.loops)
    loops.push_back(
        {{"where", part(loop.where)}, {"rounds", loop.rounds}, {"invariants", loop.invariants}});
  json result = {{"shows", word(i.shows)}, {"loops", std::move(loops)}};
  for (const Induction::Recursion& r : i.recursions) {
    result["recursions"].push_back(
        {{"method", r.method}, {"invariants", r.invariants}, {"measure", r.measure}});
    if (i.is_any_size) result["recursions"].back()["afterwards"] = r.afterwards;
  }
  if (i.is_any_size) result["on_trees"] = {{"trusted", json::array()}};
  for (const auto& [name, sentence] : i.trusted)
    result["on_trees"]["trusted"].push_back({{"name", name}, {"sentence", sentence}});
  if (!i.other_passes.empty()) {
    result["on_trees"]["passes"] = i.passes;
    result["on_trees"]["other_passes"] = i.other_passes;
  }
  if (!i.why_not_any_size.empty()) result["open_on_trees"] = i.why_not_any_size;
  if (!i.why_not.empty()) result["because"] = i.why_not;
  return result;
}

json json_of(const Proof& proof) {
  const char* outcome = proof.is_complete() ? "proved" : proof.why_not.empty() ? "open" : "none";
  json result = {{"result", outcome}, {"open", json::array()}, {"loops", proof.loops}};
  for (const Proof::Open& o : proof.open)
    result["open"].push_back(
        {{o.is_failure ? "failure" : "unsupported", o.what}, {"where", part(o.where)}});
  if (!proof.why_not.empty()) result["because"] = proof.why_not;
  return result;
}

json json_of(const FoundInvariants& i) {
  return {{"class", i.of},
          {"conditions", i.conditions},
          {"verdict", word(i.verdict)},
          {"reasons", i.reasons}};
}

json json_of(const Extent& extent) {
  json result = {{"holds", word(extent.kind)}};
  if (!extent.bounds.empty()) result["bounds"] = extent.bounds;
  return result;
}

json json_of(const ContentsClaim& claim) {
  json result = {{"holds", word(claim.kind)}};
  if (!claim.meaning.empty()) {
    result["meaning"] = claim.meaning;
    result["meaning_from"] = claim.is_of_interface ? "interface" : "name";
  }
  if (!claim.sentence.empty())
    result[claim.kind == ContentsClaim::Kind::proved ? "statement" : "reason"] = claim.sentence;
  return result;
}

json json_of(const MethodCheck& m) {
  json result = {{"entry", m.entry},
                 {"verdict", word(m.verdict)},
                 {"reasons", m.reasons},
                 {"vacuous", m.vacuous},
                 {"options", to_json(m.options)},
                 {"paths", {{"complete", m.complete}, {"cut", m.cut}, {"excluded", m.excluded}}}};
  if (m.induction) result["induction"] = json_of(*m.induction);
  if (const std::string text = covered_inputs(m); !text.empty()) result["covered"] = text;
  if (!m.uncovered.empty() && m.gate() != Verdict::safe) result["uncovered"] = m.uncovered;
  if (m.extents)
    result["extents"] = {{"invariant", json_of(m.extents->invariant)},
                         {"failures", json_of(m.extents->failures)}};
  if (m.contents) result["contents"] = json_of(*m.contents);
  if (m.proof) result["proof"] = json_of(*m.proof);
  if (m.states) result["state_search"] = to_json(*m.states);
  if (m.lists_unreached())
    for (const UnreachedLines& in : m.unreached)
      result["unreached"].push_back({{"file", in.file}, {"lines", in.lines}});
  return result;
}

}  // namespace

void write_json(const CheckFindings& f, std::ostream& out) {
  json all = {{"schema_version", 1},
              {"tool", {{"name", "heapsum"}, {"version", f.tool_version}}},
              {"solver", f.solver_version},
              {"file", f.file},
              {"verdict", word(f.verdict)},
              {"methods", json::array()},
              {"properties", json::array()},
              {"defects", json_of(f.defects)},
              {"unconfirmed", json_of(f.unconfirmed)},
              {"seconds", f.seconds}};
  if (f.excused > 0) all["excused"] = {{"defects", f.excused}, {"verdict_of_rest", word(f.gate())}};
  if (!f.time_limits.empty()) all["time_limits"] = f.time_limits;
  all["assumptions"] = to_json(f.grounds);
  for (const ProvedFact& fact : f.grounds.proved)
    if (fact.predicate == "invariant") all["kept"][fact.of].push_back(fact.condition);
  for (const FoundInvariants& i : f.invariants) all["invariants"].push_back(json_of(i));
  for (const MethodCheck& m : f.methods) all["methods"].push_back(json_of(m));
  if (!f.built_claims.empty()) all["built_states"] = f.built_claims;
  if (f.requires_contents) all["requires_contents"] = true;
  if (!f.contents_gaps.empty()) all["contents_gaps"] = f.contents_gaps;
  for (const Property& p : f.properties)
    all["properties"].push_back(
        {{"kind", p.kind == OutcomeKind::cut ? "endless loop" : word(p.kind)},
         {"where", part(p.where)},
         {"standing", word(p.standing)}});
  out << text_of(all, 2) << '\n';
}

}  // namespace heapsum::report
