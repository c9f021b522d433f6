// SPDX-License-Identifier: Apache-2.0
#include <heapsum/verdict/table.hpp>

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/check.hpp>
#include <heapsum/verdict/findings.hpp>

#include "assessment.hpp"
#include "excuses.hpp"

namespace heapsum::verdict {

namespace {

using report::Verdict;

Coverage coverage_of(Verdict premise) {
  if (premise == Verdict::safe) return Coverage::all;
  return premise == Verdict::within_bounds ? Coverage::within_accepted_bounds : Coverage::open;
}

/// Returns the verdict of a method in which no defect counts.
Verdict without_defect(const Table& table, Verdict Premise::*of_premise) {
  const Assessment found = assess(table);
  Coverage coverage = found.rests_on_states ? Coverage::within_accepted_bounds : found.coverage;
  for (const Premise& premise : table.premises)
    coverage = std::max(coverage, coverage_of(premise.*of_premise));
  for (const Confirmed& failure : table.confirmed)
    coverage = std::max(coverage, excuse_of(failure.defect, found).coverage);
  if (coverage == Coverage::open ||
      (!found.rests_on_states && std::ranges::count(found.standings, report::Standing::open) > 0))
    return Verdict::inconclusive;
  return coverage == Coverage::all ? Verdict::safe : Verdict::within_bounds;
}

bool is_excused(const Confirmed& failure) { return failure.defect.is_warning; }

template <typename Failure>
std::set<FindingKey> keys_of(const std::vector<Failure>& failures) {
  std::set<FindingKey> keys;
  for (const Failure& failure : failures)
    keys.insert(key_of(failure.defect.kind, failure.defect.where));
  return keys;
}

std::vector<std::string> sentences_of(const Table& table, const Assessment& found) {
  std::vector<std::string> all;
  std::set<std::string> said{""};
  const auto say = [&](const std::string& sentence) {
    if (said.insert(sentence).second) all.push_back(sentence);
  };
  // Two bounds may cut equally many paths on one line.
  for (const Gap& gap : found.gaps)
    if (!gap.sentence.empty()) all.push_back(gap.sentence);
  if (const std::size_t n = table.unconfirmed.size(); n > 0)
    say(fmt::format("{} {} unconfirmed", n, n == 1 ? "defect is" : "defects are"));
  if (found.coverage == Coverage::open && !found.is_proved && table.confirmed.empty())
    for (const Proved& proof : table.proofs) say(proof.limit);
  for (const Note& note : table.notes) say(note.sentence);
  if (found.is_refuted) say(report::kRefutedProof);
  for (const Confirmed& failure : table.confirmed)
    if (is_excused(failure)) say(excuse_of(failure.defect, found).sentence);
  if (!std::ranges::all_of(table.confirmed, is_excused)) return all;
  for (const Premise& premise : table.premises)
    if ((table.confirmed.empty() ? premise.verdict : premise.gate) != Verdict::safe)
      say(premise.sentence);
  return all;
}

}  // namespace

bool Open::has_gap_of_search() const {
  return std::ranges::any_of(gaps, [](Gap::Kind kind) { return Gap{kind}.is_of_search(); });
}

void Table::add(Searched evidence) {
  HS_CHECK(!search);
  search = std::move(evidence);
}

void Table::add(Proved evidence) {
  const auto at = std::ranges::lower_bound(proofs, evidence.by, {}, &Proved::by);
  HS_CHECK(at == proofs.end() || at->by != evidence.by);
  proofs.insert(at, std::move(evidence));
}

void Table::add(Confirmed evidence) { confirmed.push_back(std::move(evidence)); }
void Table::add(Unconfirmed evidence) { unconfirmed.push_back(std::move(evidence)); }
void Table::add(Built evidence) { built = std::move(evidence); }
void Table::add(Premise evidence) { premises.push_back(std::move(evidence)); }
void Table::add(Note evidence) { notes.push_back(std::move(evidence)); }

void Table::inherit(Table other, Inherited what) {
  const std::set<FindingKey> known = keys_of(confirmed), doubted = keys_of(unconfirmed);
  for (Confirmed& failure : other.confirmed) {
    failure.expression.reset();  // the other search may have had another program
    if (what == Inherited::all_failures ||
        !known.contains(key_of(failure.defect.kind, failure.defect.where)))
      add(std::move(failure));
  }
  if (what != Inherited::all_failures) return;
  for (Unconfirmed& failure : other.unconfirmed)
    if (!doubted.contains(key_of(failure.defect.kind, failure.defect.where)))
      add(std::move(failure));
}

Open Table::open() const {
  const Assessment found = assess(*this);
  Open rest{.is_proved = found.is_proved, .rests_on_models = found.rests_on_models};
  for (const Gap& gap : found.gaps) rest.gaps.insert(gap.kind);
  return rest;
}

bool Table::has_open_beside(const std::vector<report::Defect>& failures) const {
  const std::vector<report::Property> all = properties();
  return all.empty() || std::ranges::any_of(all, [&](const report::Property& p) {
           const auto is_alike = [&](const auto& other) {
             return other.kind == p.kind && other.where.line == p.where.line;
           };
           return p.standing == report::Standing::open &&
                  (std::ranges::none_of(failures, is_alike) ||
                   std::ranges::count_if(all, is_alike) > 1);
         });
}

Verdict Table::verdict() const {
  return confirmed.empty() ? without_defect(*this, &Premise::verdict) : Verdict::violation;
}

Verdict Table::gate() const {
  return std::ranges::all_of(confirmed, is_excused) ? without_defect(*this, &Premise::gate)
                                                    : Verdict::violation;
}

std::vector<report::Property> Table::properties() const {
  std::vector<report::Property> all;
  all.reserve(confirmed.size());
  for (const Confirmed& failure : confirmed)
    all.push_back({failure.defect.kind, failure.defect.where, report::Standing::fail});
  if (!search) return all;
  const Assessment found = assess(*this);
  for (std::size_t n = 0; n < found.standings.size(); ++n)
    all.push_back({search->properties[n].kind, search->properties[n].where, found.standings[n]});
  return all;
}

report::MethodCheck Table::row() const {
  Assessment found = assess(*this);
  report::MethodCheck m = search ? search->row : report::MethodCheck{};
  m.verdict = verdict();
  m.reasons = sentences_of(*this, found);
  if (found.induction) m.induction = std::move(found.induction);
  if (built) m.states = built->search;
  if (found.proof) m.proof = std::move(found.proof);
  return m;
}

Table unexplored(std::string entry, std::string why) {
  Searched nothing{.gaps = {{Gap::Kind::unexplored, std::move(why)}}};
  nothing.row.entry = std::move(entry);
  return {std::move(nothing)};
}

}  // namespace heapsum::verdict
