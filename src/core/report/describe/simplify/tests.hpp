// SPDX-License-Identifier: Apache-2.0
// The tests that a printed path shows, and what the names and ranges learn from them.
//
// Promise: the tests together say what the path's own tests say. A test is simplified only by tests that are shown: by the earlier
// ones, and by the *facts*. A fact is an equation, a difference or a boolean between plain names. It depends on no write, so it
// may simplify the writes and all other tests, wherever it stands.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/report/front_end.hpp>

#include "describe/simplify/write_log.hpp"

namespace heapsum::report {

class ShownTests {
 public:
  struct Test {
    std::size_t event = 0;  // that it stems from
    guard::Formula formula{};
    std::optional<NameId> left{};  // of an equation between references, as the program has it
  };

  /// The part of a path up to a fact that came too late for a use of its names. Another pass that begins with the facts of that
  /// part is simpler.
  struct Part {
    std::size_t events = 0, facts = 0;
    bool operator==(const Part&) const = default;
  };

  ShownTests(const FrontEnd& source, NameTable& names, Ranges& ranges, WriteLog& log,
             Journal& journal)
      : source_(source),
        names_(names),
        terms_(names.terms()),
        ranges_(ranges),
        log_(log),
        all_(journal),
        facts_(journal),
        has_fact_(journal),
        late_part_(journal) {}

  /// Begins with the facts of the late part of an earlier pass over the same path.
  void add_facts_of(const ShownTests& earlier);
  /// Returns a read behind a write that only this test had, if the shown tests do without it.
  std::optional<NameId> add(const Test& test);
  /// Adds an equation or a difference of plain names that the tests imply.
  void add_alias(const Test& fact);
  /// Returns a read behind a write, if the atom has one near its top.
  [[nodiscard]] std::optional<NameId> late_read_in(guard::Formula f) const;
  /// Returns the values of such a read; the first whose guard holds applies. Returns no case if there are too many, or if a
  /// report could not state when one applies.
  std::vector<guard::Cell<guard::Content>> cases_of(NameId read);

  /// True if a fact says all that the event's test says.
  [[nodiscard]] bool has_fact_for(std::size_t event) const { return has_fact_[event] != 0; }
  /// Returns the facts of the earlier pass, and then the others in the order of their events.
  [[nodiscard]] const std::vector<Test>& all() const { return all_.all(); }
  /// Returns the indices of those facts, in the order of their events.
  [[nodiscard]] const std::vector<std::uint32_t>& carried_facts() const { return carried_; }
  /// Returns the longest such part, which is empty if no fact was late.
  [[nodiscard]] Part late_part() const { return *late_part_; }

 private:
  Test carried(const NameTable& from, const Test& fact);
  void add_unsplit(const Test& test);
  void note_if_late(std::size_t event);
  void show(const Test& test);
  void learn(const Test& literal);
  void learn_of_symbol(const Test& literal, NameId id);
  void learn_of_numbers(const Test& literal);
  void equate(NameId id, const guard::Content& simpler, const Test& fact);
  [[nodiscard]] bool is_shown(NameId id) const;

  std::optional<NameId> split(const Test& test);
  [[nodiscard]] bool is_operand(NameId read, guard::Formula atom) const;
  [[nodiscard]] std::optional<NameId> late_read_in(guard::NumberTerm t, int depth) const;
  guard::Formula replaced(guard::Formula f, NameId read, const guard::Content& by);
  guard::NumberTerm replaced(guard::NumberTerm t, NameId read, guard::NumberTerm by, int depth);

  const FrontEnd& source_;
  NameTable& names_;
  guard::Terms& terms_;
  Ranges& ranges_;
  WriteLog& log_;
  JournaledVector<Test> all_, facts_;
  std::vector<std::uint32_t> carried_;
  JournaledTable<std::uint8_t> has_fact_;  // by event
  Journaled<Part> late_part_;
  bool is_carrying_ = false;
  bool is_late_ = false;  // a fact of the test at hand
};

}  // namespace heapsum::report
