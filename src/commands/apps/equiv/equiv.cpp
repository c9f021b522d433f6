// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/equiv/equiv.hpp>

#include <algorithm>
#include <filesystem>
#include <map>
#include <set>

#include <fmt/format.h>

#include <heapsum/assumptions/ground.hpp>
#include <heapsum/cluster/job.hpp>
#include <heapsum/projects/build_sources.hpp>

#include "edits/outward.hpp"
#include "ledger/ledger.hpp"
#include "revision.hpp"

namespace heapsum::equiv {

namespace {

/// A difference that was replayed rests on nothing.
report::Grounds grounds_of(const Versions& versions, const std::vector<Row>& rows,
                           report::Grounds grounds) {
  std::map<assumptions::Trust, std::set<std::string>> trusted;
  if (!versions.unread_fields.empty())
    trusted[assumptions::Trust::no_reflective_reads] = versions.unread_fields;
  for (const Row& row : rows) {
    if (row.method.verdict() == report::EquivVerdict::different) continue;
    for (const auto& [what, subjects] : row.grounds.trusted)
      trusted[what].insert(subjects.begin(), subjects.end());
    for (const assumptions::Used::Proved& fact : row.grounds.proved)
      grounds.proved.insert({fact.of, fact.predicate, fact.condition});
    for (const std::string& method : row.unknown)
      grounds.trusted.insert(
          {"unknown-calls", fmt::format("the n-th call of {} with the same arguments returns the "
                                        "same in both versions, whatever their fields hold",
                                        method)});
  }
  for (const auto& [what, subjects] : trusted)
    grounds.trusted.insert({name_of(what), sentence_of(what, subjects)});
  return grounds;
}

OpenedVersions opened(const Sources& sources, const Settings& settings) {
  const bool is_java = programs::may_be_java(sources.before.program);
  if (sources.after.empty() || is_java == programs::may_be_java(sources.after))
    return is_java ? java_versions(sources, settings)
                   : javalite_versions(sources, settings.ignored);
  for (const std::string& name : {sources.before.program, sources.after})
    if (std::error_code missing;
        !programs::may_be_java(name) && !std::filesystem::exists(name, missing))
      return Failure{Error{fmt::format("{}: error: there is no such file\n", name)}};
  return Failure{Error{fmt::format("heapsum: error: only one of {} and {} is a Java program\n",
                                   sources.before.program, sources.after),
                       true}};
}

/// The hierarchy of classes let it call changed code, but its lowered program has none.
bool reaches_no_change(const report::MethodEquivalence& m) {
  return m.verdict == report::EquivVerdict::equivalent && m.proof == report::EquivProof::paths &&
         m.options.mode.empty() && m.reasons.empty();
}

report::EquivVerdict verdict_of(const std::vector<Row>& rows) {
  auto worst = report::EquivVerdict::equivalent;
  for (const Row& row : rows) worst = std::max(worst, row.method.verdict());
  return worst;
}

/// Adds a row with the obligations that the others leave out.
void audit(Versions& versions, const report::EquivFindings& f, std::vector<Row>& rows) {
  std::set<std::string> trusted;
  for (const auto& [name, sentence] : f.grounds.trusted) trusted.insert(name);
  Row open{{.entry = f.after}};
  for (const std::string& reason : versions.omissions(trusted)) open.method.add_reason(reason);
  if (!open.method.reasons.empty()) rows.push_back(std::move(open));
}

void fill(Comparison& all, std::vector<Row> rows, const Settings& settings) {
  report::EquivFindings& f = all.findings;
  f.tool_version = task::tool_version();
  f.solver_version = task::solver_version();
  f.grounds = grounds_of(*all.versions, rows, std::move(f.grounds));
  f.grounds.is_java = all.versions->java_before.has_value();
  f.edits = all.versions->changed.size();
  f.added = all.versions->added;
  f.removed = all.versions->removed;
  f.notes = all.versions->notes;
  if (settings.compared == Compared::result)
    f.notes.emplace_back("Only outcomes and results are compared.");
  for (const std::string& field : settings.ignored)
    f.notes.push_back(fmt::format("The field {} is not compared.", field));
  settle(*all.versions, rows);
  if (verdict_of(rows) <= report::EquivVerdict::within_bounds) audit(*all.versions, f, rows);
  f.verdict = verdict_of(rows);
  for (const Row& row : rows) f.methods.push_back(row.method.reported());
  const auto is_by_calls = [](const report::MethodEquivalence& m) {
    return !std::ranges::all_of(m.differences, &report::VersionDifference::sets_fields);
  };
  f.suits_built_inputs = all.versions->suits_built_inputs &&
                         f.verdict != report::EquivVerdict::equivalent &&
                         std::ranges::none_of(f.methods, is_by_calls);
  all.before = all.versions->java_before.value_or(programs::JavaPlace{});
  all.after = all.versions->java_after.value_or(programs::JavaPlace{});
}

}  // namespace

Result<Comparison, Error> compared(const Sources& sources, const Settings& settings,
                                   cluster::Job* job) {
  const auto begin = task::Clock::now();
  Comparison all;
  all.findings.before = sources.before.program;
  all.findings.after = sources.after.empty() ? sources.before.program : sources.after;
  const auto checkout =
      sources.revision.empty() ? Checkout{nullptr, sources} : checked_out(sources, job);
  if (!checkout) return Failure{Error{checkout.error()}};
  if (!sources.revision.empty())
    all.findings.before = fmt::format("{}:{}", sources.revision, sources.before.program);
  const auto versions = opened(checkout.value().sources, settings);
  if (!versions) return Failure{versions.error()};
  all.versions = versions.value();
  all.versions->sources = checkout.value().scratch;
  for (const auto& [part, why] : checkout.value().gaps) all.versions->unread.push_back({part, why});
  for (const std::string& field : settings.ignored)
    if (!all.versions->has_field(field))
      return Failure{Error{
          fmt::format("heapsum: error: --ignore-field: neither version has a field {}\n", field),
          true}};
  Interim interim(all.findings, *all.versions, settings);
  auto [rows, counterexamples, tests, grounds, coverage, obstacle] =
      rows_of(*all.versions, sources, settings, job, interim);
  all.counterexamples = std::move(counterexamples);
  all.tests_by_calls = std::move(tests);
  for (const Row& row : rows)
    if (row.error) return Failure{*row.error};
  for (const programs::LeftOut& code : all.versions->unread)
    rows.emplace_back(Row{{.entry = code.entry}}).method.add_reason(code.why);
  all.findings.grounds = std::move(grounds);
  fill(all, std::move(rows), settings);
  if (all.findings.verdict == report::EquivVerdict::inconclusive) {
    all.findings.warning = std::move(obstacle);
    if (!coverage.empty() && !settings.has_built_inputs)
      all.findings.notes.push_back(std::move(coverage));
  }
  if (sources.before.entry.empty()) std::erase_if(all.findings.methods, reaches_no_change);
  all.findings.seconds = std::chrono::duration<double>(task::Clock::now() - begin).count();
  return all;
}

}  // namespace heapsum::equiv
