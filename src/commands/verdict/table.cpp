// SPDX-License-Identifier: Apache-2.0
#include <heapsum/verdict/table.hpp>

#include <algorithm>
#include <utility>

#include <fmt/format.h>

#include <heapsum/base/check.hpp>
#include <heapsum/verdict/findings.hpp>

#include "assessment.hpp"
#include "excuses.hpp"
#include "extents.hpp"

namespace heapsum::verdict {

namespace {

using report::Verdict;

/// Returns the verdict of a method in which no defect counts.
Verdict without_defect(const Table& table, Verdict Premise::*of_premise) {
  const Assessment found = assess(table);
  Coverage coverage = found.rests_on_states ? Coverage::within_accepted_bounds : found.coverage;
  for (const Premise& premise : table.premises())
    coverage = std::max(coverage, coverage_of(premise.*of_premise));
  for (const Confirmed& failure : table.confirmed())
    if (!is_of_contents(failure))
      coverage = std::max(coverage, excuse_of(failure.defect, found).coverage);
  if (coverage == Coverage::open ||
      (!found.rests_on_states && std::ranges::count(found.standings, report::Standing::open) > 0))
    return Verdict::inconclusive;
  return coverage == Coverage::all ? Verdict::safe : Verdict::within_bounds;
}

bool is_excused(const Confirmed& failure) { return failure.defect.is_warning; }

/// A law that only names suggest is no violation, unless the user has made it one.
bool has_violation(const Table& table) {
  return std::ranges::any_of(table.confirmed(), [](const Confirmed& failure) {
    const report::Defect& d = failure.defect;
    return !d.kept.is_law_by_name || !d.is_warning || d.is_known;
  });
}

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
  if (const std::size_t n = table.unconfirmed().size(); n > 0)
    say(fmt::format("{} {} unconfirmed", n, n == 1 ? "defect is" : "defects are"));
  if (found.coverage == Coverage::open && !found.is_proved && !has_violation(table))
    for (const Proved& proof : table.proofs()) say(proof.limit);
  for (const Note& note : table.notes()) say(note.sentence);
  if (found.is_refuted) say(report::kRefutedProof);
  for (const Confirmed& failure : table.confirmed())
    if (is_excused(failure) && !is_of_contents(failure))
      say(excuse_of(failure.defect, found).sentence);
  if (!std::ranges::all_of(table.confirmed(), is_excused)) return all;
  for (const Premise& premise : table.premises())
    if ((has_violation(table) ? premise.gate : premise.verdict) != Verdict::safe)
      say(premise.sentence);
  return all;
}

}  // namespace

bool Open::has_gap_of_search() const {
  return std::ranges::any_of(gaps, [](Gap::Kind kind) { return Gap{kind}.is_of_search(); });
}

void Table::add(Searched evidence) {
  HS_CHECK(!held_.search);
  held_.search = std::move(evidence);
}

void Table::add(Proved evidence) {
  const auto at = std::ranges::lower_bound(held_.proofs, evidence.by, {}, &Proved::by);
  HS_CHECK(at == held_.proofs.end() || at->by != evidence.by);
  held_.proofs.insert(at, std::move(evidence));
}

void Table::add(Confirmed evidence) { held_.confirmed.push_back(std::move(evidence)); }
void Table::add(Unconfirmed evidence) { held_.unconfirmed.push_back(std::move(evidence)); }

bool Table::add(const ByCalls& evidence) {
  bool is_listed = false;
  for (Confirmed& failure : held_.confirmed)
    if (is_same_failure(failure.defect, evidence.defect)) {
      label_by_calls(failure.defect, evidence);
      is_listed = true;
    }
  return is_listed;
}

void Table::add(Built evidence) { held_.built = std::move(evidence); }
void Table::add(Premise evidence) { held_.premises.push_back(std::move(evidence)); }
void Table::add(Note evidence) { held_.notes.push_back(std::move(evidence)); }

void Table::add(report::ContentsClaim claim) {
  std::optional<report::ContentsClaim>& known = held_.search.value().row.contents;
  if (!known || known->kind != report::ContentsClaim::Kind::broken) known = std::move(claim);
}

void Table::add(Gap omission) { held_.search.value().gaps.push_back(std::move(omission)); }

void Table::doubt(const std::function<std::optional<std::string>(const report::Defect&)>& why) {
  std::erase_if(held_.confirmed, [&](const Confirmed& failure) {
    const std::optional<std::string> sentence = why(failure.defect);
    if (sentence) add(Gap{Gap::Kind::missing_input, *sentence});
    return sentence.has_value();
  });
}

void Table::give_up(std::string why) {
  held_.search.value().gaps = {{Gap::Kind::unexplored, std::move(why)}};
}

std::vector<report::Defect*> Table::defects() {
  std::vector<report::Defect*> all;
  all.reserve(held_.confirmed.size());
  for (Confirmed& failure : held_.confirmed) all.push_back(&failure.defect);
  return all;
}

std::vector<report::PlaceInSource*> Table::locations() {
  std::vector<report::PlaceInSource*> all;
  const auto add_each = [&](auto& items) {
    for (auto& item : items) all.push_back(&item.where);
  };
  std::vector<report::Defect*> failures = defects();
  for (Unconfirmed& failure : held_.unconfirmed) failures.push_back(&failure.defect);
  for (report::Defect* d : failures) {
    all.push_back(&d->where);
    if (d->thrown_at) all.push_back(&*d->thrown_at);
    add_each(d->decisions);
    if (!d->kept.breakage) continue;
    all.push_back(&d->kept.breakage->test);
    for (report::PlaceInSource& write : d->kept.breakage->writes) all.push_back(&write);
  }
  if (held_.search) add_each(held_.search->properties);
  for (Proved& proved : held_.proofs) {
    add_each(proved.proof.open);
    add_each(proved.induction.loops);
  }
  return all;
}

void Table::inherit(Table other, Inherited what) {
  const std::set<FindingKey> known = keys_of(held_.confirmed), doubted = keys_of(held_.unconfirmed);
  for (Confirmed& failure : other.held_.confirmed) {
    failure.expression.reset();  // the other search may have had another program
    if (what != Inherited::new_defects ||
        !known.contains(key_of(failure.defect.kind, failure.defect.where)))
      add(std::move(failure));
  }
  if (what != Inherited::all_failures) return;
  for (Unconfirmed& failure : other.held_.unconfirmed)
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
             return other.kind == p.kind &&
                    may_be_at({other.where.line, 0, {}, other.where.file}, p.where);
           };
           return p.standing == report::Standing::open &&
                  (std::ranges::none_of(failures, is_alike) ||
                   std::ranges::count_if(all, is_alike) > 1);
         });
}

Verdict Table::verdict() const {
  return has_violation(*this) ? Verdict::violation : without_defect(*this, &Premise::verdict);
}

Verdict Table::gate() const {
  return std::ranges::all_of(held_.confirmed, is_excused) ? without_defect(*this, &Premise::gate)
                                                          : Verdict::violation;
}

std::vector<report::Property> Table::properties() const {
  std::vector<report::Property> all;
  all.reserve(held_.confirmed.size());
  for (const Confirmed& failure : held_.confirmed)
    all.push_back({failure.defect.kind, failure.defect.where, report::Standing::fail});
  if (!held_.search) return all;
  const Assessment found = assess(*this);
  for (std::size_t n = 0; n < found.standings.size(); ++n)
    all.push_back(
        {held_.search->properties[n].kind, held_.search->properties[n].where, found.standings[n]});
  return all;
}

report::MethodCheck Table::row() const {
  Assessment found = assess(*this);
  report::MethodCheck m = held_.search ? held_.search->row : report::MethodCheck{};
  m.verdict = verdict();
  m.reasons = sentences_of(*this, found);
  if (m.options.keeps_invariants) m.extents = extents_of(*this, found);
  if (found.induction) m.induction = std::move(found.induction);
  if (held_.built) m.states = held_.built->search;
  if (found.proof) m.proof = std::move(found.proof);
  return m;
}

Table unexplored(std::string entry, std::string why) {
  Searched nothing{.gaps = {{Gap::Kind::unexplored, std::move(why)}}};
  nothing.row.entry = std::move(entry);
  Table table;
  table.add(std::move(nothing));
  return table;
}

}  // namespace heapsum::verdict
