// SPDX-License-Identifier: Apache-2.0
// The evidence about one method, and the only rules that derive a verdict of `check` from it.
//
// The order of evidence does not matter, nothing removes a confirmed defect, and an empty table is inconclusive.
// See docs/decisions/0028-one-table-of-evidence.md.
#pragma once

#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/verdict/evidence.hpp>

namespace heapsum::verdict {

/// What further analyses could still decide.
struct Open {
  std::set<Gap::Kind> gaps{};  // that no proof has discharged
  bool is_proved = false;      // a proof stands in for the rest of the search
  bool rests_on_models = false;

  /// A longer search, higher bounds or a proof could close something.
  [[nodiscard]] bool has_gap_of_search() const;
};

/// It is an aggregate for the sake of cluster/codec.hpp. Others change only the labels and paths of what it holds.
struct Table {
  std::optional<Searched> search{};
  std::vector<Proved> proofs{};
  std::vector<Confirmed> confirmed{};
  std::vector<Unconfirmed> unconfirmed{};
  std::vector<Premise> premises{};
  std::vector<Note> notes{};
  std::optional<Built> built{};

  /// A table has one search, and one proof of each kind. A further search gets a table of its own, which inherits from this.
  void add(Searched evidence);
  void add(Proved evidence);
  void add(Confirmed evidence);
  void add(Unconfirmed evidence);
  void add(Built evidence);
  void add(Premise evidence);
  void add(Note evidence);

  /// A search that came to its end has decided the unconfirmed failures of an earlier one, and has its own counterexamples.
  enum class Inherited : std::uint8_t { new_defects, all_failures };
  /// Takes the failures of another search of the method.
  void inherit(Table other, Inherited what);

  [[nodiscard]] Open open() const;
  /// Failures of which only the line is known would leave a property open, or the table lists none.
  [[nodiscard]] bool has_open_beside(const std::vector<report::Defect>& failures) const;
  [[nodiscard]] report::Verdict verdict() const;
  /// Returns the verdict without the excused defects, which chooses the exit code.
  [[nodiscard]] report::Verdict gate() const;
  [[nodiscard]] std::vector<report::Property> properties() const;
  /// Returns the row of the report, with its verdict and sentences.
  [[nodiscard]] report::MethodCheck row() const;
};

/// Returns the table of a method that no analysis has seen.
Table unexplored(std::string entry, std::string why);

}  // namespace heapsum::verdict
