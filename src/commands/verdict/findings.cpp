// SPDX-License-Identifier: Apache-2.0
#include <heapsum/verdict/findings.hpp>

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include <fmt/format.h>

namespace heapsum::verdict {

namespace {

report::Standing worse(report::Standing a, report::Standing b) {
  using enum report::Standing;
  for (const report::Standing s : {fail, open, pass})
    if (a == s || b == s) return s;
  return not_reached;
}

template <typename Projection>
report::Verdict worst_of(const std::vector<report::MethodCheck>& rows, Projection verdict) {
  using enum report::Verdict;
  for (const report::Verdict v : {violation, inconclusive, within_bounds, safe})
    if (std::ranges::count(rows, v, verdict) > 0) return v;
  return inconclusive;
}

bool has_only_line(const report::PlaceInSource& where) {
  return where.text.empty() || where.text == "this line";
}

auto weight(const report::Defect& d) {
  return std::pair(!d.is_warning, d.label == report::Label::bug);
}

/// What several methods found at one source location is one finding.
void merge_findings(std::vector<Table> tables, report::CheckFindings& into) {
  std::map<FindingKey, report::Property> properties;
  std::map<FindingKey, report::Defect> defects, unconfirmed;
  for (Table& table : tables) {
    for (const report::Property& p : table.properties()) {
      report::Property& known = properties.try_emplace(key_of(p.kind, p.where), p).first->second;
      known.standing = worse(known.standing, p.standing);
    }
    for (report::Defect* failure : table.defects()) {
      report::Defect& d = *failure;
      const auto [at, is_new] = defects.try_emplace(key_of(d.kind, d.where));
      if (is_new || weight(d) > weight(at->second)) at->second = std::move(d);
    }
    for (const auto& [d] : table.unconfirmed()) unconfirmed.try_emplace(key_of(d.kind, d.where), d);
  }
  for (auto& [key, p] : properties) {
    p.is_excused = defects.contains(key) && defects.at(key).is_warning;
    into.properties.push_back(std::move(p));
  }
  for (auto& [key, d] : unconfirmed)
    if (!defects.contains(key)) into.unconfirmed.push_back(std::move(d));
  for (auto& [key, d] : defects) into.defects.push_back(std::move(d));
}

}  // namespace

FindingKey key_of(report::OutcomeKind kind, const report::PlaceInSource& where) {
  return {where.file, where.line, where.column, std::string(word(kind)), where.text};
}

bool is_same_failure(const report::Defect& found, const report::Defect& by_calls) {
  const auto is_there = [&](const report::PlaceInSource& where) {
    return may_be_at(where, found.where);
  };
  if (found.kind != by_calls.kind || title(found) != title(by_calls)) return false;
  // If the checked class is a library's, the calls have it below their own line.
  if (by_calls.thrown_at && is_there(*by_calls.thrown_at)) return true;
  return is_there(by_calls.where) &&
         (!found.cause || !by_calls.cause ||
          failing_class(*found.cause) == failing_class(*by_calls.cause));
}

bool may_be_at(const report::PlaceInSource& seen, const report::PlaceInSource& where) {
  return seen.file == where.file && seen.line == where.line &&
         (seen.text == where.text || has_only_line(seen) || has_only_line(where));
}

void label_by_calls(report::Defect& defect, const ByCalls& calls) {
  using enum report::Label;
  if (calls.are_ordinary ? defect.label == bug : defect.label != unreached_state) return;
  defect.label = calls.are_ordinary ? bug : unreached_state;
  defect.label_reason =
      calls.are_ordinary ? "calls reach it" : "the calls pass null or use internal helpers";
  defect.not_made.clear();
  defect.made_by = calls.defect.made_by;
}

std::string failing_class(const report::Cause& cause) {
  const auto at = std::ranges::find_if(cause.stack, &report::Cause::Frame::is_users);
  return at == cause.stack.end() ? "" : at->owner;
}

report::CheckFindings conclusion(std::vector<Table> tables) {
  const bool has_excused = std::ranges::any_of(tables, [](const Table& table) {
    return std::ranges::any_of(table.confirmed(), &report::Defect::is_warning, &Confirmed::defect);
  });
  report::CheckFindings all;
  for (const Table& table : tables) {
    all.methods.push_back(table.row());
    if (has_excused) all.methods.back().apart_from_excused = table.gate();
  }
  all.verdict = worst_of(all.methods, &report::MethodCheck::verdict);
  if (has_excused) all.apart_from_excused = worst_of(all.methods, &report::MethodCheck::gate);
  merge_findings(std::move(tables), all);
  all.excused =
      static_cast<std::size_t>(std::ranges::count_if(all.defects, &report::Defect::is_warning));
  return all;
}

void count_only_failing(report::CheckFindings& findings) {
  if (std::ranges::any_of(findings.defects, &report::Defect::is_known)) return;
  findings.verdict = findings.gate();
  for (report::MethodCheck& m : findings.methods) m.verdict = m.gate();
}

void reopen(report::Property& property) {
  property.standing = worse(property.standing, report::Standing::open);
}

/// A method that fails does not say what its bounds leave out.
void judge_invariants(const report::CheckFindings& kept, report::FoundInvariants& invariants) {
  using enum report::Verdict;
  invariants.reasons.clear();
  invariants.verdict = kept.verdict == violation ? inconclusive : kept.verdict;
  for (const report::MethodCheck& m : kept.methods) {
    if (m.verdict == violation)
      invariants.reasons.push_back(fmt::format("{}: it fails", m.entry));
    else if (m.verdict != safe)
      for (const std::string& reason : m.reasons)
        invariants.reasons.push_back(fmt::format("{}: {}", m.entry, reason));
  }
}

void doubt_invariants(std::string reason, report::FoundInvariants& invariants) {
  invariants.verdict = report::Verdict::inconclusive;
  invariants.reasons.push_back(std::move(reason));
}

}  // namespace heapsum::verdict
