// SPDX-License-Identifier: Apache-2.0
// The statements of an exploration: its settings, its totals, and the answer to its question.
#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/statements.hpp>
#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {
namespace {

/// Empty where it ends in s.
std::string_view plural_of(OutcomeKind outcome) {
  if (outcome == OutcomeKind::division_by_zero) return "divisions by zero";
  return outcome == OutcomeKind::index_out_of_bounds ? "indices out of bounds" : std::string_view{};
}

/// Returned first, the others by their words.
bool told_before(OutcomeKind a, OutcomeKind b) {
  if (a == OutcomeKind::returned || b == OutcomeKind::returned)
    return a == OutcomeKind::returned && b != OutcomeKind::returned;
  return word(a) < word(b);
}

std::string outcomes_text(const Stats& stats) {
  std::vector<OutcomeKind> outcomes;
  for (const auto& [outcome, count] : stats.by_outcome)
    if (count > 0) outcomes.push_back(outcome);
  std::ranges::sort(outcomes, told_before);
  std::vector<std::string> parts;
  for (const OutcomeKind outcome : outcomes) {
    const std::uint64_t count = stats.by_outcome.at(outcome);
    const bool verb = outcome == OutcomeKind::returned || outcome == OutcomeKind::unsupported;
    parts.push_back(verb ? fmt::format("{} {}", grouped(count), word(outcome))
                         : counted(count, word(outcome), plural_of(outcome)));
  }
  return parts.empty() ? "" : fmt::format(" ({})", fmt::join(parts, ", "));
}

/// A cut path has no end, so it is always left open.
std::string open_paths(const Tail& tail, const AnswerCounts& answers) {
  std::vector<std::string> parts;
  if (answers.open > 0) parts.push_back(counted(answers.open, "complete path"));
  if (tail.stats.cut > 0) parts.push_back(counted(tail.stats.cut, "cut path"));
  return fmt::format("{}", fmt::join(parts, " and "));
}

}  // namespace

std::string settings_text(const Options& options) {
  std::vector<std::string> parts{options.mode};
  if (!options.merge.empty()) parts.push_back("merge " + options.merge);
  if (!options.invariant.empty()) parts.push_back("invariant by " + options.invariant);
  if (options.k) parts.push_back(fmt::format("k {}", *options.k));
  for (const auto& [name, count] : options.scope)
    parts.push_back(fmt::format("at most {} {}", count, name));
  if (options.max_array_length)
    parts.push_back(fmt::format("arrays to {}", *options.max_array_length));
  if (options.max_string_length)
    parts.push_back(fmt::format("strings to {}", *options.max_string_length));
  if (options.unwind) parts.push_back(fmt::format("unwind {}", *options.unwind));
  for (std::string& limit : path_limits(options)) parts.push_back(std::move(limit));
  std::ranges::move(assumptions(options), std::back_inserter(parts));
  return fmt::format("{}", fmt::join(parts, ", "));
}

Statements totals_of(const Head& head, const Tail& tail, const Ink& ink) {
  const Stats& stats = tail.stats;
  std::string line = counted(stats.complete, "complete path") + outcomes_text(stats);
  if (stats.cut > 0) line += fmt::format(", {} cut", grouped(stats.cut));
  if (stats.excluded > 0)
    line += fmt::format(", {} excluded by assumptions", grouped(stats.excluded));
  Statements all{{}, {ink.bold(line)}};
  if (!tail.complete())
    all.push_back({ink.warning("INCOMPLETE: the exploration was stopped before its end")});
  if (!tail.reasons.empty())
    all.push_back({"not every input is covered:"});
  else if (head.options.mode != "concrete")
    all.push_back({"every input is covered"});
  for (const std::string& reason : tail.reasons) all.push_back(signed_item('-', reason));
  return all;
}

Statements answer_of(const Head& head, const Tail& tail, const Ink& ink) {
  if (!tail.answers) return {};
  const std::string open = open_paths(tail, *tail.answers);
  const bool is_refuted =
      tail.answers->holds == 0 && open.empty() && tail.reasons.empty() && tail.complete();
  Statements all{{}, {head.question, "where ", 6}};
  if (!open.empty())
    all.push_back({ink.warning("may") + " hold on " + open + ", and is shown to hold on"});
  else
    all.push_back({is_refuted ? "holds on no path:" : "is shown to hold on"});
  all.push_back({ink.bold(fmt::format("{} of {}", grouped(tail.answers->holds),
                                      counted(tail.stats.complete, "complete path")))});
  return all;
}

}  // namespace heapsum::report
