// SPDX-License-Identifier: Apache-2.0
#include "differing_calls.hpp"

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/programs/simpler_draws.hpp>

namespace heapsum::equiv {

namespace {

using jvm::Seen;
using programs::JavaStatement;
using programs::Role;

constexpr int kMostShortenings = 5;
constexpr std::size_t kMostRedraws = 80;

/// The string of another object may show what is not compared, such as a message or the order of a hash table.
constexpr auto kShownByString = std::to_array<std::string_view>(
    {"Ljava/util/List;", "Ljava/util/ArrayList;", "Ljava/util/LinkedList;", "Ljava/util/Optional;",
     "Ljava/util/SortedSet;", "Ljava/util/SortedMap;", "Ljava/lang/StringBuilder;",
     "Ljava/math/BigInteger;", "Ljava/math/BigDecimal;"});

/// The end of one statement. A result that varies or is void has no value.
struct CallEnd {
  enum class Kind : std::uint8_t { without_value, object, value, thrown };
  Kind kind = Kind::without_value;
  std::string text{};

  [[nodiscard]] std::string outcome() const {
    if (kind == Kind::without_value) return "returns";
    return (kind == Kind::thrown ? "throws " : "returns ") + text;
  }
};

CallEnd end_of_call(const jvm::TestRun& run, std::size_t n, const JavaStatement& s) {
  using enum CallEnd::Kind;
  if (n >= run.seen.size())
    return {thrown, run.exception.substr(run.exception.find_last_of(".$") + 1)};
  const Seen& seen = run.seen[n];
  if (seen.kind == Seen::kNothing) return {};
  const auto literal = calls::literal_of(seen);
  if (!literal ||
      (seen.kind == Seen::kText && std::ranges::count(kShownByString, s.descriptor) == 0))
    return {object, "an object"};
  const bool is_quoted = seen.kind == Seen::kText || seen.kind == Seen::kArray;
  return {value, is_quoted ? literal->substr(1, literal->size() - 2) : *literal};
}

bool are_different(const CallEnd& a, const CallEnd& b) {
  using enum CallEnd::Kind;
  if (a.kind == thrown || b.kind == thrown) return a.outcome() != b.outcome();
  if (a.kind == without_value || b.kind == without_value) return false;
  if (a.kind == object || b.kind == object) return a.text == "null" || b.text == "null";
  return a.text != b.text;
}

std::string callee_of(const JavaStatement& s) { return s.text.substr(0, s.text.find('(')); }

/// Only an observer that is called several times, such as `poll`, may change the object. So the others are left out.
std::vector<std::string> calls_up_to(const std::vector<const JavaStatement*>& earlier,
                                     const JavaStatement& last) {
  std::vector<std::string> all;
  for (const JavaStatement* s : earlier)
    if (s->role != Role::observer || callee_of(*s) == callee_of(last)) all.push_back(s->text);
  all.push_back(last.text);
  return all;
}

std::optional<DifferingCalls> first_difference(const calls::Sequence& sequence,
                                               const std::optional<jvm::TestRun>& was,
                                               const std::optional<jvm::TestRun>& now) {
  if (!was || !now) return {};
  std::vector<const JavaStatement*> earlier;
  std::size_t n = 0;
  for (const JavaStatement& s : sequence.statements) {
    if (s.role == Role::setup) {
      earlier.push_back(&s);
      continue;
    }
    const CallEnd before = end_of_call(*was, n, s), after = end_of_call(*now, n, s);
    const bool throws = n++ >= std::min(was->seen.size(), now->seen.size());
    if (are_different(before, after)) {
      const std::vector<std::string> lines = calls_up_to(earlier, s);
      const std::string callee = s.role == Role::observer ? callee_of(s) : "";
      return DifferingCalls{sequence,
                            *was,
                            *now,
                            {.call = fmt::format("{}", fmt::join(lines, "; ")),
                             .condition = {"the input is this counterexample"},
                             .place = throws ? "outcome" : "result",
                             .before = {before.outcome(), throws ? before.outcome() : before.text},
                             .after = {after.outcome(), throws ? after.outcome() : after.text},
                             .is_likely_fix = throws && after.kind != CallEnd::Kind::thrown,
                             .replayed_on = "a Java virtual machine",
                             .scenario = {.statements = lines}},
                            callee.substr(callee.rfind('.') + 1)};
    }
    if (throws) break;
    if (s.role == Role::tested || before.kind != CallEnd::Kind::without_value)
      earlier.push_back(&s);
  }
  return {};
}

/// Returns which versions throw.
std::pair<bool, bool> failures_of(const DifferingCalls& calls) {
  return {!calls.before.exception.empty(), !calls.after.exception.empty()};
}

}  // namespace

std::vector<DifferingCalls> TwoPools::suspects(const std::vector<calls::Sequence>& all) {
  const calls::Runs was = before_.run(all, patience_), now = after_.run(all, patience_);
  std::vector<DifferingCalls> found;
  for (std::size_t n = 0; n < all.size(); ++n)
    if (auto one = first_difference(all[n], was[n], now[n])) found.push_back(*std::move(one));
  std::ranges::stable_sort(found, {}, [](const DifferingCalls& one) {
    return std::pair(one.difference.is_likely_fix, one.difference.call.size());
  });
  return found;
}

std::optional<DifferingCalls> TwoPools::stable(const calls::Sequence& sequence) {
  return first_difference(sequence, before_.stable_runs({sequence}, patience_)[0],
                          after_.stable_runs({sequence}, patience_)[0]);
}

std::optional<DifferingCalls> TwoPools::confirmed(const DifferingCalls& suspect,
                                                  const calls::Pool& planner) {
  const auto whole = stable(suspect.sequence);
  if (!whole) return {};
  DifferingCalls least = *whole;
  for (int n = 0; n < kMostShortenings; ++n) {
    auto next = shorter(least, planner);
    if (!next) break;
    least = *std::move(next);
  }
  // The runs of a batch share their static fields, so the shortest may differ only after the others.
  const auto alone =
      least.difference.call == whole->difference.call ? whole : stable(least.sequence);
  return alone ? alone : whole;
}

/// Loading the classes anew is costly, so it tries each change alone in one batch, and the good ones together in a second.
std::optional<DifferingCalls> TwoPools::shorter(const DifferingCalls& known,
                                                const calls::Pool& planner) {
  const auto differing = [&](const std::vector<programs::DriverWish>& wishes) {
    std::vector<calls::Sequence> batch;
    for (const programs::DriverWish& wish : wishes)
      if (auto sequence = planner.sequence_of(wish)) batch.push_back(*std::move(sequence));
    std::vector<DifferingCalls> found = suspects(batch);
    std::erase_if(found, [&](const DifferingCalls& one) {
      return failures_of(one) != failures_of(known) || one.observer != known.observer ||
             one.difference.call.size() > known.difference.call.size();
    });
    return found;
  };
  const programs::DriverWish& given = known.sequence.wish;
  std::vector<programs::DriverWish> wishes;
  for (const auto& [slot, draw] : programs::simpler_draws(known.sequence.driver, given.given))
    if (wishes.size() < kMostRedraws) wishes.emplace_back(given).given[slot] = draw;
  const std::vector<DifferingCalls> alone = differing(wishes);
  if (alone.empty()) return {};
  wishes = {alone[0].sequence.wish};
  for (const DifferingCalls& one : alone)
    for (const auto& [slot, draw] : one.sequence.wish.given)
      if (draw != given.given.at(slot) && wishes.back().given.at(slot) == given.given.at(slot)) {
        programs::DriverWish more = wishes.back();
        more.given[slot] = draw;
        wishes.push_back(std::move(more));
      }
  const std::vector<DifferingCalls> together = differing(wishes);
  return together.empty() ? alone[0] : together[0];
}

}  // namespace heapsum::equiv
