// SPDX-License-Identifier: Apache-2.0
// The evidence about one method, and the only rules that derive a verdict of `check` from it.
//
// The order of evidence does not matter, only a doubt about its input removes a confirmed defect, and an empty table is inconclusive.
// See docs/decisions/0028-one-table-of-evidence.md.
#pragma once

#include <functional>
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

/// Others add evidence, and change only how it is shown: the labels of defects, the paths of files and the options.
class Table {
 public:
  /// A table has one search, and one proof of each kind. A further search gets a table of its own, which inherits from this.
  void add(Searched evidence);
  void add(Proved evidence);
  void add(Confirmed evidence);
  void add(Unconfirmed evidence);
  /// The confirmed defects that are this failure get their label from it. Returns whether there is one.
  bool add(const ByCalls& evidence);
  void add(Built evidence);
  void add(Premise evidence);
  void add(Note evidence);
  /// The claim decides nothing by itself. A broken one is never replaced. The table has a search.
  void add(report::ContentsClaim claim);
  /// The search has left out something that it did not know of.
  void add(Gap omission);
  /// The failures that pass the test need an input that may not exist. Each becomes a gap with the sentence that the test returns.
  void doubt(const std::function<std::optional<std::string>(const report::Defect&)>& why);
  /// The search was given up for this reason, which then stands for all its gaps. No proof discharges it.
  void give_up(std::string why);

  /// A search that came to its end has decided the unconfirmed failures of an earlier one, and has its own counterexamples.
  enum class Inherited : std::uint8_t { new_defects, all_defects, all_failures };
  /// Takes the failures of another search of the method.
  void inherit(Table other, Inherited what);

  [[nodiscard]] const std::optional<Searched>& search() const { return held_.search; }
  [[nodiscard]] const std::vector<Proved>& proofs() const { return held_.proofs; }
  [[nodiscard]] const std::vector<Confirmed>& confirmed() const { return held_.confirmed; }
  [[nodiscard]] const std::vector<Unconfirmed>& unconfirmed() const { return held_.unconfirmed; }
  [[nodiscard]] const std::vector<Premise>& premises() const { return held_.premises; }
  [[nodiscard]] const std::vector<Note>& notes() const { return held_.notes; }
  [[nodiscard]] const std::optional<Built>& built() const { return held_.built; }

  /// Returns the confirmed defects, for their labels and excuses. The pointers last until evidence is added.
  std::vector<report::Defect*> defects();
  /// Returns each source location in the evidence.
  std::vector<report::PlaceInSource*> locations();
  /// Returns the options that the row shows. The table has a search.
  report::Options& options() { return held_.search.value().row.options; }

  /// The method may make two objects share a part. The table has a search.
  void note_sharing() { held_.search.value().row.breaks_separation = true; }

  [[nodiscard]] Open open() const;
  /// Failures of which only the line is known would leave a property open, or the table lists none.
  [[nodiscard]] bool has_open_beside(const std::vector<report::Defect>& failures) const;
  [[nodiscard]] report::Verdict verdict() const;
  /// Returns the verdict without the excused defects, which chooses the exit code.
  [[nodiscard]] report::Verdict gate() const;
  [[nodiscard]] std::vector<report::Property> properties() const;
  /// Returns the row of the report, with its verdict and sentences.
  [[nodiscard]] report::MethodCheck row() const;

  /// For cluster/codec.hpp.
  template <typename Archive>
  void serialize(Archive& archive) {
    archive(held_);
  }

 private:
  struct Held {
    std::optional<Searched> search{};
    std::vector<Proved> proofs{};
    std::vector<Confirmed> confirmed{};
    std::vector<Unconfirmed> unconfirmed{};
    std::vector<Premise> premises{};
    std::vector<Note> notes{};
    std::optional<Built> built{};
  };

  Held held_{};
};

/// Returns the table of a method that no analysis has seen.
Table unexplored(std::string entry, std::string why);

}  // namespace heapsum::verdict
