// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/diff/diff.hpp>

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/certify/certifier.hpp>
#include <heapsum/semantics/intrinsics.hpp>
#include <heapsum/task/engine.hpp>
#include <heapsum/task/reasons.hpp>

#include "certifying.hpp"
#include "sampling.hpp"
#include "unfolding.hpp"

namespace heapsum::diff {

namespace {

using report::DiffFindings;
using semantics::PolicyName;

std::vector<std::string> all_reasons(const task::Task& task, const Walked& walk) {
  const bisim::Result& result = walk.counts;
  explore::Result as_run;
  if (walk.certified)
    as_run.ended[semantics::OutcomeKind::unsupported] = walk.certified->unsupported;
  as_run.stop = result.stop;
  as_run.unexplored = result.unexplored;
  as_run.cuts = result.cuts;
  as_run.heaps_left_out = result.heaps_left_out;
  as_run.arrays_left_out = result.arrays_left_out;
  std::vector<std::string> list = task::reasons(task, as_run);
  if (result.at_the_edge > 0)
    list.push_back(fmt::format(
        "{} could not be compared, because the policies differ at a bound",
        result.at_the_edge == 1 ? "1 state" : fmt::format("{} states", result.at_the_edge)));
  if (result.too_many > 0)
    list.push_back(
        fmt::format("{} of a lazier policy left too much open to be compared",
                    result.too_many == 1 ? "1 state" : fmt::format("{} states", result.too_many)));
  if (result.open > 0)
    list.push_back(fmt::format(
        "{} rest on a query that the solver could not decide",
        result.open == 1 ? "1 pair of states" : fmt::format("{} pairs of states", result.open)));
  if (walk.certified)
    for (const auto& [why, checks] : walk.certified->open)
      list.push_back(
          fmt::format("{} {} open: {}", checks, checks == 1 ? "check is" : "checks are", why));
  return list;
}

bool is_accepted(const explore::CutAt& cut, const task::BoundKinds& accepted) {
  explore::Result alone;
  alone.cuts[cut] = 1;
  const task::BoundKinds by = task::left_out_by(alone);
  return (by.heaps && accepted.heaps) || (by.rounds && accepted.rounds) ||
         (by.arrays && accepted.arrays);
}

const char* verdict_of(const Walked& walk, const task::BoundKinds& accepted) {
  if (walk.disagreement) return report::kDisagreement;
  const bisim::Result& r = walk.counts;
  const bool is_decided = is_all_compared(r) && std::ranges::all_of(r.cuts, [&](const auto& cut) {
                            return is_accepted(cut.first, accepted);
                          });
  if (!is_decided) return report::kNotAllCompared;
  if (walk.certified)
    return walk.certified->open.empty() ? report::kCertified : report::kNotAllCompared;
  return r.cuts.empty() ? report::kRelated : report::kRelatedWithinBounds;
}

/// Returns the value of --accept that covers all cuts.
std::string bounds_of_cuts(const bisim::Result& result) {
  explore::Result only_cuts;
  only_cuts.cuts = result.cuts;
  const task::BoundKinds by = task::left_out_by(only_cuts);
  std::vector<std::string_view> words;
  if (by.heaps) words.emplace_back("k");
  if (by.rounds) words.emplace_back("unwind");
  if (by.arrays) words.emplace_back("arrays");
  return fmt::format("{}", fmt::join(words, ","));
}

}  // namespace

DiffFindings findings_of(const Sides& sides, const Walked& walk, const task::BoundKinds& accepted) {
  DiffFindings f;
  f.file = sides.left.target.file;
  f.entry = syntax::entry_name(sides.left.program());
  f.left = sides.left_name;
  f.right = sides.right_name;
  f.options = task::shown_options(sides.left);
  f.options.mode.clear();  // each side has its own
  f.has_published_rule = sides.right.bounds.has_published_rule;
  f.sets = task::sets_in_use(sides.right.program(), sides.right.settings, sides.right.bounds);
  f.pairs = walk.counts.pairs;
  f.left_ended = walk.counts.left_ended;
  f.right_ended = walk.counts.right_ended;
  f.came_back = walk.counts.came_back;
  f.reasons = all_reasons(sides.left, walk);
  f.disagreement = walk.disagreement;
  f.verdict = verdict_of(walk, accepted);
  f.sampled = walk.sampled;
  f.certified = walk.certified;
  if (f.verdict == report::kNotAllCompared &&
      report::is_related(verdict_of(walk, {.heaps = true, .rounds = true, .arrays = true})))
    f.to_accept = bounds_of_cuts(walk.counts);
  return f;
}

DiffFindings findings_of_samples(const Deepest& found, std::uint64_t wanted) {
  DiffFindings f = findings_of(found.sides, found.walk, {});
  f.to_accept.clear();
  if (f.disagreement) return f;
  f.verdict = f.left_ended == wanted ? report::kRelatedOnSamples : report::kNotAllCompared;
  if (f.left_ended < wanted && found.walk.counts.stop == explore::Stop::finished)
    f.reasons.emplace_back("too many sampled paths were given up; try smaller bounds");
  return f;
}

std::string complaint(const Settings& settings) {
  if (settings.has_published_rule && settings.right != PolicyName::summary)
    return "--published-rule is a rule of summaries, so it needs --right summary\n";
  if (settings.left != PolicyName::summary && settings.left <= settings.right) return {};
  return fmt::format(
      "{} cannot be the left side of {}\n  hint: the sides are lazy, lazier, lazier#, summary in "
      "this order: the right one must not decide earlier\n",
      word(settings.left), word(settings.right));
}

DiffFindings compared(const programs::Target& target, const Settings& settings) {
  if (settings.how.invariant == task::Invariant::unfold)
    return compared_with_unfolding(task::task_of(target, settings.how).value(), settings);
  programs::Target alike = target;
  if (settings.certifies) {
    alike = programs::as_javalite(std::move(alike));
    certify::keep_known_intrinsics(alike.program);
    const Sides sides = sides_of(alike, settings);
    return findings_of(sides, certified(sides.right, settings), settings.accepted);
  }
  semantics::answer_nothing_known(alike.program);
  if (settings.samples > 0) {
    const Sampling how{settings.samples, settings.seed, settings.how.budget.work(),
                       settings.on_progress};
    return findings_of_samples(sampled_and_shrunk(sides_of(alike, settings), how), how.paths);
  }
  const Deepest deepest = deepened(sides_of(alike, settings), settings);
  DiffFindings found = findings_of(deepest.sides, deepest.walk, settings.accepted);
  found.related_k = deepest.related_k;
  return found;
}

}  // namespace heapsum::diff
