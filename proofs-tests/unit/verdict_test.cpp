// SPDX-License-Identifier: Apache-2.0
// The rules of the table of evidence, one by one, and its laws on random evidence.
#include <algorithm>
#include <random>
#include <set>
#include <string>
#include <tuple>
#include <utility>
#include <variant>
#include <vector>

#include <gtest/gtest.h>
#include <rapidcheck/gtest.h>

#include <heapsum/verdict/findings.hpp>

namespace heapsum::testing::verdict_test {
namespace {

using report::Gap;
using report::Standing;
using report::Verdict;
using verdict::Confirmed;
using verdict::Obligation;
using verdict::Premise;
using verdict::Proved;
using verdict::Searched;
using verdict::Table;
using verdict::Unconfirmed;
using Evidence = std::variant<Searched, Proved, Confirmed, Unconfirmed, Premise>;
using Kind = Gap::Kind;
using By = Proved::By;

constexpr auto kFailure = report::OutcomeKind::null_dereference;

/// All failures are on one line, and have the same text.
report::PlaceInSource place(std::uint32_t n) { return {7, n, "a.next"}; }
Obligation named(By by, std::uint32_t n) { return {by == By::models ? "C.m" : "", n, "null"}; }

/// Lists property 0.
Searched search(std::vector<Gap> gaps) {
  return {.gaps = std::move(gaps),
          .properties = {{named(By::induction, 0), kFailure, place(0), true}}};
}

Proved proof(By by, const std::vector<std::uint32_t>& open = {}) {
  Proved evidence{.by = by, .has_given_up = false};
  for (const std::uint32_t n : open) evidence.open.insert(named(by, n));
  return evidence;
}

/// The baseline has it, so the gate shows what is known of the rest.
Confirmed known(std::uint32_t n, Confirmed::By by = Confirmed::By::path) {
  Confirmed failure{.by = by};
  failure.defect.kind = kFailure;
  failure.defect.where = place(n);
  failure.defect.is_known = failure.defect.is_warning = true;
  if (by != Confirmed::By::path) return failure;
  failure.expression = named(By::induction, n);
  failure.instruction = named(By::models, n);
  return failure;
}

Table table(const std::vector<Evidence>& all) {
  Table made;
  for (const Evidence& one : all) std::visit([&](const auto& e) { made.add(e); }, one);
  return made;
}

Standing listed(const Table& t) { return t.properties().back().standing; }
bool is_refuted(const Table& t) {
  return std::ranges::count(t.row().reasons, report::kRefutedProof) == 1;
}

TEST(VerdictTable, NoEvidenceIsInconclusive) {
  EXPECT_EQ(Table{}.verdict(), Verdict::inconclusive);
  EXPECT_EQ(table({proof(By::models)}).verdict(), Verdict::inconclusive);
  EXPECT_EQ(verdict::conclusion({}).verdict, Verdict::inconclusive);
  EXPECT_EQ(report::CheckFindings{}.verdict, Verdict::inconclusive);
  EXPECT_EQ(table({search({})}).verdict(), Verdict::safe);
}

TEST(VerdictTable, OnlyAcceptedGapsAreWithinBounds) {
  const Gap accepted{Kind::heaps, "k", true};
  EXPECT_EQ(table({search({accepted})}).verdict(), Verdict::within_bounds);
  const Table open = table({search({accepted, {Kind::rounds, "unwind"}})});
  EXPECT_EQ(open.verdict(), Verdict::inconclusive);
  EXPECT_EQ(listed(open), Standing::open);
  EXPECT_EQ(open.row().reasons, (std::vector<std::string>{"k", "unwind"}));
}

TEST(VerdictTable, AProofDischargesTheGapsOfTheSearch) {
  for (const By by : {By::induction, By::lengths, By::models})
    for (const Kind kind : {Kind::heaps, Kind::rounds, Kind::arrays, Kind::limit, Kind::undecided,
                            Kind::unsupported}) {
      EXPECT_EQ(table({search({{kind}}), proof(by)}).verdict(), Verdict::safe);
      EXPECT_EQ(table({search({{kind}}), Proved{by}}).verdict(), Verdict::inconclusive)
          << "it gave up";
    }
}

TEST(VerdictTable, NoProofDischargesAMissingInput) {
  for (const By by : {By::induction, By::lengths, By::models}) {
    const Table t = table({search({{Kind::limit}, {Kind::missing_input, "a view"}}), proof(by)});
    EXPECT_EQ(t.row().reasons, std::vector<std::string>{"a view"});
    EXPECT_EQ(listed(t), Standing::open);
    EXPECT_EQ(table({search({{Kind::stub}}), proof(by)}).open().gaps.empty(), by == By::models);
  }
}

TEST(VerdictTable, AnUnconfirmedFailureKeepsAMethodOpen) {
  EXPECT_EQ(table({search({}), Unconfirmed{}}).verdict(), Verdict::inconclusive);
  EXPECT_EQ(table({search({}), Unconfirmed{}, proof(By::models)}).verdict(), Verdict::inconclusive);
}

TEST(VerdictTable, AProofIsClosedOnlyByItsOwnObligations) {
  const Searched cut = search({{Kind::rounds}});
  for (const By by : {By::induction, By::models}) {
    EXPECT_EQ(table({cut, proof(by, {1}), known(1)}).gate(), Verdict::safe);
    EXPECT_EQ(table({cut, proof(by, {1, 2}), known(1)}).gate(), Verdict::inconclusive);
    EXPECT_FALSE(table({cut, proof(by, {1}), known(1, Confirmed::By::calls)}).open().is_proved);
    Proved partial = proof(by, {1});
    partial.has_more_open = true;
    EXPECT_EQ(table({cut, partial, known(1)}).gate(), Verdict::inconclusive);
  }
  EXPECT_EQ(table({cut, proof(By::induction, {1}), proof(By::lengths, {2})}).verdict(),
            Verdict::safe);
  EXPECT_EQ(table({cut, proof(By::induction, {1}), proof(By::lengths, {1})}).verdict(),
            Verdict::inconclusive);
}

TEST(VerdictTable, AFailureOfAProvedObligationReopensAllThatTheProofCovered) {
  const Searched cut = search({{Kind::rounds}});
  for (const By by : {By::induction, By::models}) {
    EXPECT_EQ(listed(table({cut, proof(by, {1}), known(1), known(2)})), Standing::open);
    const Table run = table({cut, proof(by), known(1, Confirmed::By::sample)});
    EXPECT_TRUE(is_refuted(run));
    EXPECT_EQ(listed(run), Standing::open);
    EXPECT_TRUE(is_refuted(table({cut, proof(by, {1}), known(1), known(0, Confirmed::By::calls)})));
  }
  EXPECT_TRUE(is_refuted(table({search({}), proof(By::models), known(1)})));
}

TEST(VerdictTable, CallsBeyondAcceptedBoundsRefuteNothingButLeaveTheRestOpen) {
  const Searched bounded = search({{Kind::heaps, "k", true}});
  const Table t = table({bounded, known(1, Confirmed::By::calls)});
  EXPECT_FALSE(is_refuted(t));
  EXPECT_EQ(t.gate(), Verdict::inconclusive);
  EXPECT_TRUE(is_refuted(table({bounded, known(1, Confirmed::By::sample)})));
}

TEST(VerdictTable, AnOpenRethrowHidesWhereAFailureBegan) {
  Searched cut = search({{Kind::rounds}});
  EXPECT_EQ(listed(table({cut, proof(By::induction, {1})})), Standing::pass);
  cut.rethrows = {named(By::induction, 1)};
  EXPECT_EQ(listed(table({cut, proof(By::induction, {1})})), Standing::open);
  Searched whole = search({});
  whole.has_lost_origin = true;
  EXPECT_EQ(table({whole}).verdict(), Verdict::inconclusive);
}

TEST(VerdictTable, AMethodIsNoSaferThanItsPremise) {
  for (const Verdict v : {Verdict::safe, Verdict::within_bounds, Verdict::inconclusive}) {
    EXPECT_EQ(table({search({}), Premise{v, v}}).verdict(), v);
    EXPECT_EQ(table({search({}), Premise{Verdict::violation, v}, known(1)}).gate(), v);
  }
}

TEST(VerdictTable, AnExcusedDefectThatMayHideAnotherLeavesTheRestOpen) {
  Confirmed excused = known(1);
  excused.defect.is_known = false;
  excused.defect.label = report::Label::unreached_state;
  EXPECT_EQ(table({search({}), excused}).gate(), Verdict::inconclusive);
  excused.defect.label = report::Label::null_argument;
  EXPECT_EQ(table({search({}), excused}).gate(), Verdict::safe);
  EXPECT_EQ(table({search({{Kind::rounds}}), proof(By::models, {1}), excused}).gate(),
            Verdict::inconclusive);
  excused.defect.is_warning = false;
  EXPECT_EQ(table({search({}), excused, known(2)}).gate(), Verdict::violation);
}

TEST(VerdictTable, TheExpressionsOfAnotherSearchCloseNoProof) {
  Table later = table({search({{Kind::rounds}}), proof(By::induction, {1})});
  later.inherit(table({known(1)}), Table::Inherited::new_defects);
  EXPECT_EQ(later.verdict(), Verdict::violation);
  EXPECT_EQ(later.gate(), Verdict::inconclusive);
}

std::uint32_t below(std::uint32_t n) { return *rc::gen::resize(100, rc::gen::inRange(0U, n)); }

std::vector<Evidence> any_evidence() {
  std::vector<Gap> gaps(below(3));
  for (Gap& gap : gaps) {
    const std::uint32_t kind = below(9);
    gap = {static_cast<Kind>(kind), std::to_string(kind), kind < 3 && below(2) == 0};
  }
  std::vector<Evidence> all{search(gaps)};
  for (const By by : {By::induction, By::lengths, By::models})
    if (below(2) == 0)
      all.emplace_back(below(2) == 0 ? proof(by) : proof(by, {below(3), below(3)}));
  for (std::uint32_t n = below(3); n > 0; --n)
    all.emplace_back(known(below(3), static_cast<Confirmed::By>(below(4) % 3)));
  if (below(8) == 0) all.emplace_back(Unconfirmed{});
  if (const auto v = static_cast<Verdict>(below(4)); below(4) == 0)
    all.emplace_back(Premise{v, v, "premise"});
  return all;
}

auto answers_of(const Table& t) {
  const report::CheckFindings found = verdict::conclusion({t});
  const std::vector<std::string>& reasons = found.methods.at(0).reasons;
  std::set<std::pair<std::uint32_t, Standing>> standings;
  for (const report::Property& p : found.properties) standings.emplace(p.where.column, p.standing);
  return std::tuple(found.verdict, found.gate(), standings,
                    std::set(reasons.begin(), reasons.end()));
}

RC_GTEST_PROP(VerdictTable, TheOrderOfEvidenceDoesNotMatter, (std::uint32_t seed)) {
  std::vector<Evidence> all = any_evidence();
  const auto first = answers_of(table(all));
  std::shuffle(all.begin(), all.end(), std::mt19937(seed));
  const bool is_same = answers_of(table(all)) == first;
  RC_ASSERT(is_same);
}

RC_GTEST_PROP(VerdictTable, NothingRemovesAConfirmedDefect, ()) {
  const std::uint32_t n = below(4);
  Table earlier = table(any_evidence()), later = table(any_evidence());
  earlier.add(known(n));
  later.inherit(earlier, static_cast<Table::Inherited>(below(2)));
  const report::CheckFindings found = verdict::conclusion({table(any_evidence()), later});
  RC_ASSERT(found.verdict == Verdict::violation);
  RC_ASSERT(std::ranges::any_of(found.defects, [&](const auto& d) { return d.where.column == n; }));
  for (const report::Property& p : found.properties)
    RC_ASSERT(p.where.column != n || p.standing == Standing::fail);
}

RC_GTEST_PROP(VerdictTable, NothingErasesADoubt, ()) {
  std::vector<Evidence> all = any_evidence();
  std::get<Searched>(all[0]).gaps.push_back({Kind::missing_input, "a view"});
  RC_ASSERT(table(all).gate() == Verdict::inconclusive);
  RC_ASSERT(std::ranges::count(table(all).row().reasons, "a view") == 1);
}

}  // namespace
}  // namespace heapsum::testing::verdict_test
