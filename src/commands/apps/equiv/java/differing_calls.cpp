// SPDX-License-Identifier: Apache-2.0
#include "differing_calls.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/calls/readings.hpp>
#include <heapsum/drivers/simpler_draws.hpp>

namespace heapsum::equiv {

namespace {

using drivers::JavaStatement;
using drivers::Role;
using jvm::Reading;
using jvm::Seen;

constexpr int kMostShortenings = 5;
constexpr std::size_t kMostRedraws = 80;

/// The end of one statement or reading. A result that varies or is void has no value.
struct CallEnd {
  enum class Kind : std::uint8_t {
    without_value,
    object,
    shared,
    value,
    ordered,
    unordered,
    thrown
  };
  Kind kind = Kind::without_value;
  std::string text{};
  std::int64_t elements = 0;  // of a container: their hash

  [[nodiscard]] std::string outcome() const {
    if (kind == Kind::without_value) return "returns";
    if (kind == Kind::thrown && text == "-") return kDoesNotEnd;
    return (kind == Kind::thrown ? "throws " : "returns ") + text;
  }
};

CallEnd end_of_reading(const Seen& seen, const calls::Sequence& sequence) {
  using enum CallEnd::Kind;
  const std::string text = calls::text_of(seen);
  switch (seen.kind) {
    case Seen::kNothing:
    case Reading::kDeclared:
    case Reading::kApart: return {};
    case Seen::kObject:
    case Reading::kEntered: return {object, "an object"};
    case Reading::kSame: return {shared, "the object at " + calls::in_java(text, sequence)};
    case Reading::kThrown: return {thrown, text.substr(text.find_last_of(".$") + 1)};
    case Reading::kOrdered: return {ordered, text, seen.value.bits};
    case Reading::kUnordered: return {unordered, text, seen.value.bits};
    case Seen::kText:
    case Seen::kArray: return {value, text};
    default: return {value, calls::literal_of(seen).value_or("")};
  }
}

/// The string of an object may show what is not compared, such as a message or the order of a hash table. Its readings count.
CallEnd end_of_call(const jvm::TestRun& run, std::size_t n, const calls::Sequence& sequence) {
  if (n >= run.seen.size())
    return {CallEnd::Kind::thrown, run.exception.substr(run.exception.find_last_of(".$") + 1)};
  const auto readings = calls::readings_of(run, n);
  if (!readings.empty() && readings[0].seen.kind != Seen::kNothing &&
      readings[0].seen.kind != Reading::kSame)
    return end_of_reading(readings[0].seen, sequence);
  return end_of_reading(run.seen[n].kind == Seen::kText ? Seen{Seen::kObject} : run.seen[n],
                        sequence);
}

bool are_different(const CallEnd& a, const CallEnd& b) {
  using enum CallEnd::Kind;
  const auto either_is = [&](CallEnd::Kind kind) { return a.kind == kind || b.kind == kind; };
  if (either_is(thrown)) return a.outcome() != b.outcome();
  if (either_is(without_value)) return false;
  if (either_is(object)) return either_is(shared) || a.text == "null" || b.text == "null";
  return either_is(unordered) ? a.elements != b.elements : a.text != b.text;
}

/// Returns the call that gives the value of the statement with this index; null if it only shows a variable.
const callers::Call* call_at(const calls::Sequence& sequence, std::size_t statement) {
  const auto own =
      std::ranges::equal_range(sequence.calls, statement, {}, &callers::Call::statement);
  return own.empty() ? nullptr : &own.back();
}

bool is_same_observer(const callers::Call* a, const callers::Call* b) {
  return a != nullptr && b != nullptr && a->name == b->name && a->has_receiver && b->has_receiver &&
         a->operands[0].call == b->operands[0].call;
}

/// Only an observer that is called several times, such as `poll`, may change the object. So the others are left out.
std::vector<std::string> calls_up_to(const calls::Sequence& sequence,
                                     const std::vector<std::size_t>& earlier, std::size_t last) {
  std::vector<std::string> all;
  for (const std::size_t n : earlier)
    if (sequence.statements[n].role != Role::observer ||
        is_same_observer(call_at(sequence, n), call_at(sequence, last)))
      all.push_back(sequence.statements[n].text);
  all.push_back(sequence.statements[last].text);
  return all;
}

report::VersionDifference shown_difference(const std::vector<std::string>& lines,
                                           const CallEnd& before, CallEnd after) {
  using enum CallEnd::Kind;
  if (before.kind == shared && after.kind == object) after.text = "another object";
  const bool throws = before.kind == thrown || after.kind == thrown;
  return {.call = fmt::format("{}", fmt::join(lines, "; ")),
          .condition = {"the input is this counterexample"},
          .place = throws ? "outcome" : "result",
          .before = {before.outcome(), throws ? before.outcome() : before.text},
          .after = {after.outcome(), throws ? after.outcome() : after.text},
          .is_likely_fix = throws && after.kind != thrown,
          .replayed_on = "a Java virtual machine",
          .scenario = {.statements = lines}};
}

/// Returns the reading, after the declarations and the steps of iterators that it and the text `also` need.
std::vector<std::string> steps_to(const Reading& last, const std::string& also,
                                  const DifferingCalls& found) {
  std::vector<std::string> steps{last.expression};
  std::string needed = last.expression + " " + also + " ";
  for (const Reading* r = &last; r != found.before.readings.data();) {
    if (!calls::prepares(*--r)) continue;
    const std::string& text = r->expression;
    const auto is_needed = [&](const std::string& name) {
      return std::ranges::any_of(std::string_view(".[) "),
                                 [&](char next) { return needed.contains(name + next); });
    };
    const std::size_t at = text.find("iterator_");
    if ((r->seen.kind != Reading::kDeclared || !is_needed(calls::text_of(r->seen))) &&
        (at == std::string::npos || !is_needed(text.substr(at, text.find('.', at) - at))))
      continue;
    steps.insert(steps.begin(), text);
    needed += text + " ";
  }
  for (std::string& step : steps) step = calls::in_java(step, found.sequence);
  return steps;
}

/// Looks for a difference in the objects that the n-th result reaches, after these lines.
bool differ_inside(DifferingCalls& found, std::size_t n, std::vector<std::string> lines) {
  for (const auto& [was, now] : calls::paired_readings(found.before, found.after)) {
    if (was->result != n || was->seen == now->seen || was->seen.kind == Seen::kNothing ||
        now->seen.kind == Seen::kNothing)
      continue;
    const CallEnd before = end_of_reading(was->seen, found.sequence),
                  after = end_of_reading(now->seen, found.sequence);
    if (!are_different(before, after)) continue;
    found.accessors = was->methods;
    std::ranges::move(steps_to(*was, before.text + " " + after.text, found),
                      std::back_inserter(lines));
    found.difference = shown_difference(lines, before, after);
    // No reading of the old version says that an object is not shared, but its test has to.
    if (before.kind == CallEnd::Kind::object && after.kind == CallEnd::Kind::shared) {
      std::vector<Reading>& all = found.before.readings;
      all.resize(static_cast<std::size_t>(was - all.data()) + 1);
      all.back().seen = {Reading::kApart, now->seen.value};
    }
    return true;
  }
  return false;
}

/// The result of a call is easier to read than a path through objects, so all results come first.
std::optional<DifferingCalls> first_difference(const calls::Sequence& sequence,
                                               const std::optional<jvm::TestRun>& was,
                                               const std::optional<jvm::TestRun>& now) {
  if (!was || !now) return {};
  DifferingCalls found{sequence, *was, *now};
  std::optional<DifferingCalls> inside;
  std::vector<std::size_t> earlier;
  std::size_t n = 0;
  for (std::size_t at = 0; at < sequence.statements.size(); ++at) {
    const Role role = sequence.statements[at].role;
    if (role == Role::setup) {
      earlier.push_back(at);
      continue;
    }
    const CallEnd before = end_of_call(*was, n, sequence), after = end_of_call(*now, n, sequence);
    std::vector<std::string> lines = calls_up_to(sequence, earlier, at);
    const callers::Call* call = call_at(sequence, at);
    found.observer.reset();
    if (role == Role::observer) found.observer = call == nullptr ? "" : call->name;
    if (are_different(before, after))
      return DifferingCalls{sequence,       *was,
                            *now,           shown_difference(lines, before, after),
                            found.observer, calls::calls_in(sequence, at + 1, *was)};
    lines.pop_back();
    if (!inside && differ_inside(found, n, std::move(lines)))
      inside.emplace(found).calls = calls::calls_in(sequence, at + 1, *was);
    if (n++ >= std::min(was->seen.size(), now->seen.size())) break;
    if (role == Role::tested || before.kind != CallEnd::Kind::without_value) earlier.push_back(at);
  }
  return inside;
}

bool may_differ_unread(const jvm::TestRun& was, const jvm::TestRun& now) {
  const auto unread = calls::unread_in(was);
  return unread != calls::unread_in(now) ||
         std::ranges::any_of(unread, [](const auto& cut) { return cut.second == 0; });
}

/// Returns which versions throw.
std::pair<bool, bool> failures_of(const DifferingCalls& calls) {
  return {!calls.before.exception.empty(), !calls.after.exception.empty()};
}

}  // namespace

std::optional<report::VersionDifference> last_difference(const calls::Sequence& walk,
                                                         const jvm::TestRun& was,
                                                         const jvm::TestRun& now) {
  const std::size_t calls = walk.statements.size();
  if (was.seen.size() != calls || now.seen.size() != calls) return {};
  const CallEnd before = end_of_reading(was.seen.back(), walk),
                after = end_of_reading(now.seen.back(), walk);
  if (!are_different(before, after)) return {};
  std::vector<std::string> lines;
  for (const JavaStatement& s : walk.statements) {
    const bool is_caught =
        lines.size() + 1 < calls && was.seen[lines.size()].kind == Reading::kThrown;
    lines.push_back(is_caught ? fmt::format("try {{ {}; }} catch (Throwable ignored) {{}}", s.text)
                              : s.text);
  }
  return shown_difference(lines, before, after);
}

std::vector<DifferingCalls> TwoPools::suspects(const std::vector<calls::Sequence>& all) {
  const calls::Runs was = before_.run(all, patience_), now = after_.run(all, patience_);
  std::vector<DifferingCalls> found;
  for (std::size_t n = 0; n < all.size(); ++n) {
    const auto &a = was[n], &b = now[n];
    if (!a || !b) continue;
    if (auto one = first_difference(all[n], a, b))
      found.push_back(*std::move(one));
    else if (may_differ_unread(*a, *b))
      cut_[all[n].entry] = all[n];
    else if (!calls::unread_in(*a).empty())
      cut_.try_emplace(all[n].entry);
  }
  std::ranges::stable_sort(found, {}, [](const DifferingCalls& one) {
    return std::pair(one.difference.is_likely_fix, one.difference.call.size());
  });
  return found;
}

std::optional<Unread> TwoPools::unread_by(const programs::Entry& entry) {
  if (!cut_.contains(entry)) return {};
  const auto& sequence = cut_.at(entry);
  if (!sequence) return Unread::alike;
  const auto was = before_.stable_runs({*sequence}, patience_)[0],
             now = after_.stable_runs({*sequence}, patience_)[0];
  return was && now && !may_differ_unread(*was, *now) ? Unread::alike : Unread::may_differ;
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
  const auto differing = [&](const std::vector<drivers::DriverWish>& wishes) {
    std::vector<calls::Sequence> batch;
    for (const drivers::DriverWish& wish : wishes)
      if (auto sequence = planner.sequence_of(wish)) batch.push_back(*std::move(sequence));
    std::vector<DifferingCalls> found = suspects(batch);
    std::erase_if(found, [&](const DifferingCalls& one) {
      return failures_of(one) != failures_of(known) || one.observer != known.observer ||
             one.difference.call.size() > known.difference.call.size();
    });
    return found;
  };
  const drivers::DriverWish& given = known.sequence.wish;
  std::vector<drivers::DriverWish> wishes;
  for (const auto& [slot, draw] : drivers::simpler_draws(known.sequence.driver, given.given))
    if (wishes.size() < kMostRedraws) wishes.emplace_back(given).given[slot] = draw;
  const std::vector<DifferingCalls> alone = differing(wishes);
  if (alone.empty()) return {};
  wishes = {alone[0].sequence.wish};
  for (const DifferingCalls& one : alone)
    for (const auto& [slot, draw] : one.sequence.wish.given)
      if (draw != given.given.at(slot) && wishes.back().given.at(slot) == given.given.at(slot)) {
        drivers::DriverWish more = wishes.back();
        more.given[slot] = draw;
        wishes.push_back(std::move(more));
      }
  const std::vector<DifferingCalls> together = differing(wishes);
  return together.empty() ? alone[0] : together[0];
}

}  // namespace heapsum::equiv
