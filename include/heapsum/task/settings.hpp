// SPDX-License-Identifier: Apache-2.0
// How a program is explored: the policy, the bounds, the budget. What is not said has a default, which may depend on
// policy and program (bounds_of).
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>

#include <heapsum/base/budget.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/explore/merging.hpp>
#include <heapsum/explore/path_limits.hpp>
#include <heapsum/semantics/machine.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/task/work.hpp>

namespace heapsum::task {

/// A policy, by the name that the user gave it.
struct Mode {
  semantics::PolicyName policy = semantics::PolicyName::summary;
  std::string name = "summary";
};

struct Limits {
  std::optional<std::uint32_t> k, unwind{};      // --k none is semantics::kUnbounded
  std::map<std::string, std::uint32_t> scope{};  // by class; "*": each that is not named
  std::uint32_t max_array_length = semantics::Bounds{}.array_length;
  bool symbolic_null = true, symbolic_alias = true;
  std::optional<std::uint32_t> call_depth{}, branch_bound{}, max_pc{};  // unset: none
  bool branches_in_a_row = true;                                        // what branch_bound counts
  std::optional<std::uint32_t> max_string_length{};                     // unset: max_array_length
};

/// Some of the bounds that keep inputs or runs out.
struct BoundKinds {
  bool heaps = false;   // --k; as a reason of what is left out, --scope too
  bool rounds = false;  // --unwind
  bool arrays = false;  // --max-array-length
  /// Only in --accept of `check`: the bounds of the search of states. They cut no path, so `any` ignores them.
  bool calls = false;
  bool sharing = false;  // the same for the rule of ownership of --keeps

  [[nodiscard]] bool any() const { return heaps || rounds || arrays; }
};

struct Bookmark;

/// The limits as the user gave them. Each task gets a heapsum::Budget with its share of them.
struct Budget {
  double timeout_seconds = 60;  // 0: none
  std::optional<std::uint64_t> max_paths{};
  std::optional<std::uint64_t> max_memory_bytes{};  // unset: a share of what there is
  heapsum::Budget of_run{};          // the cancel flag, and what max_memory_bytes comes to
  std::optional<Work> max_work{};    // of the whole run, as the user gave it; unset: none
  std::optional<Work> work_share{};  // of max_work, for this part of the run; unset: all
  Bookmark* bookmark = nullptr;      // Desk::search goes on from it, and leaves its own pause there

  [[nodiscard]] heapsum::Budget until(Deadline end) const { return of_run.until(end); }
  /// The work that may be done; none: no limit.
  [[nodiscard]] std::optional<Work> work() const { return work_share ? work_share : max_work; }
  /// Keeps one of so many equal shares of the work.
  void divide_work(std::size_t shares) {
    if (const auto all = work()) work_share = *all / std::max<std::size_t>(shares, 1);
  }
  void spend(Work done) {
    if (const auto all = work()) work_share = *all - std::min(*all, done);
  }
};

/// How an invariant is assumed. run: before the entry, each way through it is a path. guard: the same, its ways joined into one
/// state. search: a path goes on as long as some input that takes it satisfies the invariant. unfold: its recursive calls wait
/// until the method enters their subtrees.
enum class Invariant : std::uint8_t { run, guard, search, automatic, unfold };

/// As the user says it.
constexpr std::string_view word(Invariant how) {
  switch (how) {
    case Invariant::run: return "run";
    case Invariant::guard: return "guard";
    case Invariant::search: return "search";
    case Invariant::automatic: return "auto";
    case Invariant::unfold: return "unfold";
  }
  return "?";
}

/// How a summary keeps its location sets (docs/reference/semantics.md). Both have the same paths.
enum class Sets : std::uint8_t { listed, deferred };

struct Settings {
  Mode mode{};
  Invariant invariant = Invariant::run;
  explore::Merge merge = explore::Merge::none;
  Limits limits{};
  Budget budget{};
  std::uint32_t jobs = 1;  // threads
  /// Allows Bounds::shares_from. Commands that count inputs or turn names into code need one field for each choice.
  bool shares_choices = false;
  Sets sets = Sets::deferred;     // unless the program or the strategy needs listed sets
  bool is_strategy_free = false;  // nobody asked for `unfold`, so `run` takes its place in silence
};

/// What automatic starts from: search where the policy decides the shape of the input on each path, run in a summary.
/// task_of takes the other one if trials show it to be cheaper.
constexpr Invariant best_invariant(semantics::PolicyName policy) {
  return policy == semantics::PolicyName::summary ? Invariant::run : Invariant::search;
}

/// Defaults where nothing is said: k 3 and unwind k+1, none in concrete mode. Where the scope bounds every class, k is none and
/// unwind the most objects of a heap and one. With --k none and no such scope, unwind is 4. The error is ready to print.
Result<semantics::Bounds, std::string> bounds_of(const Settings& settings,
                                                 const syntax::Program& program);

/// Artemis' limits. Calls count of methods of the entry's file: what the runtime does is followed as far as it goes.
explore::PathLimits path_limits(const Limits& limits, const syntax::Program& program);

}  // namespace heapsum::task
