// SPDX-License-Identifier: Apache-2.0
// What an analysis of `check` can say about one method. It is plain data, so ranks and checkpoints can carry it.
#pragma once

#include <compare>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/findings/check.hpp>
#include <heapsum/report/gap.hpp>

namespace heapsum::verdict {

using report::Gap;

/// One way to fail. All programs of a Java method share the user's instructions, but an expression belongs to one program.
struct Obligation {
  std::string
      method{};  // that has the instruction; empty: `at` is an expression of the searched program
  std::uint32_t at = 0;
  std::string thrown{};

  auto operator<=>(const Obligation&) const = default;
};

/// Apart from the gaps, the search has seen every failure.
struct Searched {
  /// An obligation that the report lists, and at which no path failed.
  struct Property {
    Obligation obligation{};
    report::OutcomeKind kind{};
    report::PlaceInSource where{};
    bool is_reached = false;
    bool is_called = true;  // the entry may call the method that has it
  };

  report::MethodCheck row{};  // the entry, the bounds and the numbers of paths
  std::vector<Gap> gaps{};
  std::vector<Property> properties{};
  /// A `finally` or `synchronized` throws again what failed elsewhere, and induction takes that for caught. So it says nothing of
  /// the other obligations while one of these is open.
  std::vector<Obligation> rethrows{};
  bool has_lost_origin = false;  // a path ended at one, and its first throw is not known
};

/// Whatever the bounds are, the method fails only at the open obligations.
struct Proved {
  /// Only `models` has a program of its own, so only its obligations are instructions.
  enum class By : std::uint8_t { any_size, induction, lengths, effects, models };

  By by = By::induction;
  bool has_given_up = true;
  std::set<Obligation> open{};
  bool has_more_open = false;  // which no counterexample closes, such as unsupported code
  std::string limit{};         // the sentence about the limit that ended it
  report::Induction induction{};
  report::Proof proof{};  // of `models`
};

/// A failure that a replay has reproduced. Without an obligation it can refute a proof, but cannot complete one.
struct Confirmed {
  /// Sampled inputs lie within the accepted bounds, and calls need not.
  enum class By : std::uint8_t { path, sample, calls };

  report::Defect defect{};
  By by = By::path;
  std::optional<Obligation> expression{}, instruction{};
};

/// Calls that lead to a failure.
struct ByCalls {
  report::Defect defect{};
  bool are_ordinary = true;  // otherwise they pass null or use internal helpers
};

struct Unconfirmed {
  report::Defect defect{};
};

/// The search of the states that calls build. Unless a rule is unmet, the method fails in them only for its arguments.
struct Built {
  report::StateSearch search{};
  bool is_accepted = false;            // by --accept calls
  bool are_arguments_excused = false;  // --fail-on leaves out rejected and null arguments
};

/// The method is no safer than something else, such as the invariants that it assumes.
struct Premise {
  report::Verdict verdict = report::Verdict::inconclusive;
  report::Verdict gate = report::Verdict::inconclusive;  // without excused defects
  std::string sentence{};
  bool is_of_depth = false;     // it concerns only a full stack, and not the invariant
  bool is_of_contents = false;  // it concerns neither the invariant nor failures
  bool is_of_inputs =
      false;  // callers may have other inputs than the checked ones, so it concerns both

  /// It was searched within bounds, and the search has left nothing else open.
  static Premise within_bounds(const std::string& why) {
    return {report::Verdict::within_bounds, report::Verdict::within_bounds, why};
  }
};

/// A sentence for the report, which decides nothing.
struct Note {
  std::string sentence{};
};

}  // namespace heapsum::verdict
