// SPDX-License-Identifier: Apache-2.0
// --inputs built: the search of states gives the verdicts of all methods that need a state (docs/reference/java-commands.md).
#pragma once

#include <heapsum/projects/selection.hpp>

#include "built_states.hpp"
#include "long_walks.hpp"

namespace heapsum::check {

/// Some class among the targets is within the scope of the search.
bool suits_built_inputs(const programs::TargetList& list);

class BuiltInputs {
 public:
  BuiltInputs(const programs::TargetList& list, const Settings& settings, task::Deadline end,
              jvm::Machine* java);

  /// The static methods without a state, which are checked on all inputs.
  [[nodiscard]] const programs::TargetList& stateless() const { return stateless_; }
  /// Returns the evidence about the other methods.
  std::vector<CheckedMethod> check();
  /// The tables of the static methods come first.
  void drop_open_callers(std::vector<verdict::Table>& tables);
  void add_grounds(report::Grounds& grounds) const;

 private:
  struct Row {
    programs::Entry entry;
    const classfile::Method* method = nullptr;
    verdict::Table table{};
  };

  void merge_abstract_classes();
  [[nodiscard]] task::Deadline end_of_search(std::size_t shares) const;
  void check_class(const std::string& owner, std::vector<Row>& rows, std::size_t classes_left);
  [[nodiscard]] verdict::Table table_of(const Row& row, const closure::Evidence& found) const;
  [[nodiscard]] report::Defect as_bug(report::Defect bug, const std::string& owner) const;
  bool admits(const report::Defect& by_calls, const std::string& owner);
  void add_bug(report::Defect bug, verdict::Confirmed::By by, Row& to) const;
  void note_open(const std::vector<Row>& rows);
  void add_walks(const SearchedClass& searched, std::vector<Row>& rows, Work most);
  void add_seeded_calls();
  [[nodiscard]] std::string name_of(const programs::Entry& entry) const;
  [[nodiscard]] bool has_entry() const { return !list_.project->wanted().entry.empty(); }
  [[nodiscard]] bool has_walks() const {
    return settings_.scans != nullptr && settings_.has_second_opinion &&
           settings_.trust == jvm::Trust::caged;
  }

  const programs::TargetList& list_;
  const Settings& settings_;
  const task::Deadline end_;
  CheckSearcher searcher_;
  programs::TargetList stateless_;
  const programs::Selection selection_{list_.project->wanted()};
  std::map<std::string, std::vector<Row>> classes_{};
  std::set<programs::Entry> open_{};     // in the classes whose search has found no bug
  std::set<std::string> invariants_{};   // that ran
  std::set<closure::Site> passed_on_{};  // refusals that the labels of seeded calls take for bugs
  report::Grounds grounds_{};
  Work work_ = 0;
};

}  // namespace heapsum::check
