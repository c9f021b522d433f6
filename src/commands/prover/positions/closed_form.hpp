// SPDX-License-Identifier: Apache-2.0
// Guesses the state of a loop as a function of the iteration. Nothing here is trusted; induction.hpp checks the guess.
//
// A part for which each guess has failed becomes *free*: its value is an uninterpreted function of the iteration.
#pragma once

#include <functional>
#include <map>
#include <string>
#include <vector>

#include "courses.hpp"
#include "induction.hpp"
#include "survey.hpp"

namespace heapsum::prover {

class ClosedForm {
 public:
  struct Part {
    enum class Form : std::uint8_t { same, counter, ring_counter, cursor, derived, free };

    Place place;
    Form form = Form::free;
    Wide step = 0;           // of a counter, or the links that a cursor follows
    Term modulus = kNoTerm;  // of a ring counter
    ColumnId link{};
    std::vector<std::function<Course()>> untried{};
    Course course{};
    Symbol symbol{};  // if it is free
  };

  ClosedForm(const LoopUnderProof& loop, Positions& p);

  GuessedState at(Term iteration);
  [[nodiscard]] Term value_at(const Part& part, Term iteration) const;

  /// These return false if no other guess is left.
  bool replace_refuted(const State& real, const GuessedState& guessed, const Differences& found,
                       const Instances::Model& model);
  bool widen_kinds(const State& head, const State& back);

  [[nodiscard]] const std::vector<Part>& parts() const { return parts_; }
  /// Returns the written objects of each free column; none if the column is free in all objects.
  [[nodiscard]] std::map<ColumnId, std::vector<Value>> free_columns() const;
  [[nodiscard]] std::vector<ColumnId> swept_columns() const;

 private:
  /// Iteration `sweeping_` leaves the value in the cell.
  struct Sweep {
    Cell cell;
    Term value;
  };
  struct Written {
    std::vector<Sweep> sweeps{};
    Kinds kinds{};
    std::optional<Symbol> free{};
  };

  void guess(Part& part);
  bool guess_counter(Part& part);
  bool guess_cursor(Part& part);
  void guess_derived();
  void guess_sweeps();
  void give_up(Part& part);
  void give_up(ColumnId column);
  [[nodiscard]] std::vector<Value> fixed_objects(ColumnId column) const;
  [[nodiscard]] Term is_in_frame(const Cell& cell) const;
  void add_cover(State& s, ColumnId column, Term iteration);

  const LoopUnderProof& loop_;
  Positions& p_;
  Memory& m_ = p_.m;
  Terms& t_ = p_.t;
  std::vector<Part> parts_;
  std::map<ColumnId, Written> columns_;
  const Term sweeping_ = t_.fresh({false, {0, kMostSteps}}, m_.tick());
};

}  // namespace heapsum::prover
