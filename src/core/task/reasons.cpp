// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/reasons.hpp>

#include <algorithm>
#include <iterator>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>
#include <heapsum/task/advice.hpp>
#include <heapsum/task/clauses.hpp>

namespace heapsum::task {

namespace {

std::string counted(std::uint64_t n, const char* noun) {
  return fmt::format("{} {}{}", n, noun, n == 1 ? "" : "s");
}

std::string shortened(const std::string& text) {
  constexpr std::size_t kLongest = 36;
  return text.size() <= kLongest ? text : text.substr(0, kLongest) + "...";
}

std::string stop_text(const Budget& budget, const explore::Result& result) {
  const std::string left = counted(result.unexplored, "state") + " unexplored";
  switch (result.stop) {
    case explore::Stop::timeout:
      return fmt::format("--timeout {} stopped the exploration with {}", budget.timeout_seconds,
                         left);
    case explore::Stop::max_paths:
      return fmt::format("--max-paths {} stopped the exploration with {}",
                         budget.max_paths.value_or(0), left);
    case explore::Stop::max_work:
      return fmt::format("--max-work {} stopped the exploration with {}",
                         budget.max_work.value_or(0), left);
    case explore::Stop::memory:
      return fmt::format(
          "--max-memory {}{} stopped the exploration with {}",
          memory_text(budget.max_memory_bytes.value_or(budget.of_run.memory->bytes())),
          budget.max_memory_bytes ? "" : " (the default)", left);
    case explore::Stop::out_of_memory:
      return fmt::format("memory ran out, which stopped the exploration with {}", left);
    case explore::Stop::interrupted: return fmt::format("it was interrupted with {}", left);
    case explore::Stop::max_steps:
      return fmt::format("the exploration reached its step limit with {}", left);
    case explore::Stop::finished: break;
  }
  return {};
}

/// The flag, where it is one of Artemis' limits.
std::string path_limit(const Limits& limits, semantics::Bound bound) {
  switch (bound) {
    case semantics::Bound::depth: return fmt::format("--call-depth {}", *limits.call_depth);
    case semantics::Bound::branches: return fmt::format("--branch-bound {}", *limits.branch_bound);
    case semantics::Bound::conditions: return fmt::format("--max-pc {}", *limits.max_pc);
    case semantics::Bound::none:
    case semantics::Bound::inputs:
    case semantics::Bound::calls:
    case semantics::Bound::iterations:
    case semantics::Bound::lengths:
    case semantics::Bound::stack:
    case semantics::Bound::levels:
    case semantics::Bound::assumed_iterations:
    case semantics::Bound::asserted_work: break;
  }
  return {};
}

/// What a higher bound would not have cut.
BoundKinds kinds_of(semantics::Bound bound) {
  using semantics::Bound;
  return {.heaps = bound == Bound::inputs || bound == Bound::levels,
          .rounds = bound == Bound::calls || bound == Bound::iterations,
          .arrays = bound == Bound::lengths};
}

report::Gap::Kind gap_of(semantics::Bound bound) {
  using enum report::Gap::Kind;
  const BoundKinds kinds = kinds_of(bound);
  if (bound == semantics::Bound::asserted_work) return undecided;
  return kinds.heaps ? heaps : kinds.rounds ? rounds : kinds.arrays ? arrays : limit;
}

std::string cut_text(const Task& task, const report::FrontEnd& source, const explore::CutAt& cut,
                     std::uint64_t paths) {
  const semantics::Bounds& bounds = task.bounds;
  if (cut.bound == semantics::Bound::inputs)
    return fmt::format("{} left {} without an input heap", input_bounds(task),
                       counted(paths, "path"));
  const report::PlaceInSource at = as_written(task.target, report::describe(source, cut.where));
  if (cut.bound == semantics::Bound::lengths)
    return fmt::format("{} cut {} (longer arrays) at {} {}", longest(task.bounds),
                       counted(paths, "path"), report::shown(at), shortened(at.text));
  if (const std::string limit = path_limit(task.settings.limits, cut.bound); !limit.empty())
    return fmt::format("{} cut {} at {} {}", limit, counted(paths, "path"), report::shown(at),
                       shortened(at.text));
  if (cut.bound == semantics::Bound::stack)
    return fmt::format(
        "the stack limit of {} calls cut {} at {} {}; a JVM throws StackOverflowError at about "
        "this "
        "depth, "
        "and a larger --unwind raises the limit",
        bounds.stack, counted(paths, "path"), report::shown(at), shortened(at.text));
  if (cut.bound == semantics::Bound::levels)
    return fmt::format("--k {} cut {} (levels of the invariant) at {} {}", bounds.k,
                       counted(paths, "path"), report::shown(at), shortened(at.text));
  if (cut.bound == semantics::Bound::assumed_iterations)
    return bounds.k == semantics::kUnbounded
               ? fmt::format(
                     "the invariant was followed for only {} iterations or nested calls at "
                     "{} {}; give --k a number",
                     bounds.unwind, report::shown(at), shortened(at.text))
               : fmt::format(
                     "the invariant was followed for only two iterations for each object, "
                     "on {} at {} {}",
                     counted(paths, "path"), report::shown(at), shortened(at.text));
  if (cut.bound == semantics::Bound::asserted_work)
    return fmt::format("the asserted invariant did not return within its limit, on {} at {} {}",
                       counted(paths, "path"), report::shown(at), shortened(at.text));
  const char* what = cut.bound == semantics::Bound::calls ? "nested calls" : "iterations";
  return fmt::format("--unwind {} cut {} ({}) at {} {}", bounds.unwind, counted(paths, "path"),
                     what, report::shown(at), shortened(at.text));
}

bool is_stalled(explore::Stop stop) {
  using enum explore::Stop;
  return stop == timeout || stop == max_work || stop == memory;
}

bool is_symbolic(const Task& task) {
  return task.settings.mode.policy != semantics::PolicyName::concrete;
}

}  // namespace

std::string input_bounds(const Task& task) {
  std::string text;
  const auto add = [&](const std::string& flag) { text += (text.empty() ? "" : " and ") + flag; };
  if (task.bounds.k != semantics::kUnbounded) add(fmt::format("--k {}", task.bounds.k));
  for (const auto& [name, count] : task.settings.limits.scope)
    add(fmt::format("--scope {}={}", name, count));
  return text.empty() ? "--no-symbolic-null" : text;  // a class without objects then has no value
}

std::string longest(const semantics::Bounds& bounds) {
  return fmt::format(
      "--max-array-length {}{}", bounds.array_length,
      bounds.text_length ? fmt::format(" or --max-string-length {}", *bounds.text_length) : "");
}

std::vector<report::Gap> gaps_of_search(const Task& task, const explore::Result& result,
                                        const BoundKinds& accepted) {
  using enum report::Gap::Kind;
  std::vector<report::Gap> list;
  const auto add = [&](report::Gap::Kind kind, std::string sentence) {
    const bool is_accepted = (kind == heaps && accepted.heaps) ||
                             (kind == rounds && accepted.rounds) ||
                             (kind == arrays && accepted.arrays);
    list.push_back({kind, std::move(sentence), is_accepted});
  };
  if (result.stop != explore::Stop::finished) add(limit, stop_text(task.settings.budget, result));
  const auto source = task.target.front_end();
  if (is_stalled(result.stop) && is_symbolic(task))
    if (const std::string advice = source->advice_on_inputs(); !advice.empty())
      add(limit, "hint: " + advice);
  if (result.heaps_left_out)
    add(heaps, fmt::format("{} left larger input heaps out", input_bounds(task)));
  if (left_out_by(result).heaps)
    if (std::string note = note_on_scope(task); !note.empty()) add(heaps, std::move(note));
  if (result.arrays_left_out)
    add(arrays, longest(task.bounds) + " left longer arrays of the input out");
  for (const auto& [cut, paths] : result.cuts)
    // Within k, an invariant that needs so many iterations walks a ring, unless `check` finds a valid input among these.
    add(cut.bound == semantics::Bound::assumed_iterations && task.bounds.k != semantics::kUnbounded
            ? heaps
            : gap_of(cut.bound),
        cut_text(task, *source, cut, paths));
  if (result.unsure > 0)
    add(undecided, fmt::format("{} on a query that the solver could not decide",
                               result.unsure == 1 ? "1 path rests"
                                                  : fmt::format("{} paths rest", result.unsure)));
  if (const auto paths = result.count(semantics::OutcomeKind::unsupported); paths > 0)
    add(unsupported,
        fmt::format("{} at an unsupported construct, and the code after it was not explored",
                    paths == 1 ? "1 path ended" : fmt::format("{} paths ended", paths)));
  if (result.invariant_in_error > 0)
    add(undecided, fmt::format("the invariant ended in an error on {}, which counted as invalid",
                               counted(result.invariant_in_error, "candidate")));
  const bool symbolic = is_symbolic(task);
  if (symbolic && !task.settings.limits.symbolic_null)
    add(limit, "--no-symbolic-null left out symbolic references that are null");
  if (symbolic && !task.settings.limits.symbolic_alias)
    add(limit, "--no-symbolic-alias left out symbolic references that alias earlier objects");
  return list;
}

std::vector<std::string> reasons(const Task& task, const explore::Result& result) {
  std::vector<std::string> list;
  for (report::Gap& gap : gaps_of_search(task, result)) list.push_back(std::move(gap.sentence));
  std::ranges::move(reasons_of_program(task), std::back_inserter(list));
  return list;
}

std::vector<std::string> reasons_of_program(const Task& task) {
  std::vector<std::string> list = task.target.not_checked;
  if (is_symbolic(task))
    std::ranges::move(task.target.front_end()->missing_inputs(), std::back_inserter(list));
  return list;
}

BoundKinds left_out_by(const explore::Result& result) {
  BoundKinds all{.heaps = result.heaps_left_out, .arrays = result.arrays_left_out};
  for (const auto& [cut, paths] : result.cuts) {
    const BoundKinds here = kinds_of(cut.bound);
    all.heaps |= here.heaps;
    all.rounds |= here.rounds;
    all.arrays |= here.arrays;
  }
  return all;
}

bool are_all_reasons(const BoundKinds& bounds, const Task& task, const explore::Result& result) {
  return std::ranges::all_of(gaps_of_search(task, result, bounds), &report::Gap::is_accepted) &&
         reasons_of_program(task).empty();
}

}  // namespace heapsum::task
