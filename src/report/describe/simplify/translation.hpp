// SPDX-License-Identifier: Apache-2.0
// One pass over a trace, which translates its terms, writes and tests into the names of a printed path.
#pragma once

#include <map>
#include <memory_resource>
#include <span>
#include <unordered_map>
#include <vector>

#include <heapsum/semantics/machine.hpp>

#include "describe/simplify/aliases.hpp"
#include "describe/simplify/elements.hpp"
#include "describe/simplify/tests.hpp"
#include "describe/simplify/variables.hpp"

namespace heapsum::report {

class Translation {
 public:
  /// `events` have the tests of the trace.
  Translation(const FrontEnd& source, const semantics::Machine& machine, const guard::Trace& trace,
              std::span<const semantics::Event> events, const Translation* earlier);
  /// Translates the entries that the expansion has added. The view is at its trace.
  void add_rest();

  /// Returns the value in its simplest terms, given the tests so far.
  guard::Content value(const semantics::Value& v);
  guard::Content value(const guard::Content& v);
  /// Returns the name that the term got, which may equal a simpler one.
  [[nodiscard]] NameId name_of(guard::TermId t) const { return references_[t]; }
  /// Returns the reference that the event looked at.
  [[nodiscard]] NameId subject_of(std::size_t event) const { return subjects_[event]; }

  Ranges ranges;
  NameTable names;
  WriteLog log{names, ranges};
  ShownTests tests;
  Elements elements{names, ranges};
  /// The first variable that held a reference whose name is not plain, or a number with many operands.
  std::map<NameId, Holder> holders_of_references;
  std::map<guard::NumberTerm, Holder> holders_of_numbers;
  /// The cases of each read behind a write, as ShownTests::cases_of gave them at the read.
  std::map<NameId, std::vector<guard::Cell<guard::Content>>> late_reads;

 private:
  /// An atom is translated where it is used, with the equations that are known by then.
  struct Bool {
    guard::Formula value{};
    const guard::Symbol* atom = nullptr;
  };

  void add(const guard::Term& term);
  void add(const guard::Write& write);
  void add(const guard::Symbol& symbol);
  void add(const guard::Literal& literal);
  void add(const guard::Element& element);
  void add(const guard::Fact&) {}
  void add_test(std::size_t event);
  void add_holders(std::size_t event);
  void add_decided_aliases(std::size_t event, OpenAliases::Test test);
  bool note_late_read(const guard::Content& v);
  NameId place_of(const guard::Place& place, std::optional<guard::NumberTerm> index = {});
  guard::Content read(const guard::Place& place, const guard::Content* traced);

  NameId reference(guard::TermId t) { return names.use(references_[t]); }
  void translate(guard::NodeRef root);
  [[nodiscard]] bool is_translated(guard::NodeRef n) const;
  guard::Formula image(guard::Formula f);
  guard::NumberTerm image(guard::NumberTerm t);
  guard::Formula rebuilt(guard::Formula f);
  guard::NumberTerm rebuilt(guard::NumberTerm t);

  const FrontEnd& source_;
  guard::Terms& terms_;
  guard::TraceView& view_;
  guard::Trace trace_;
  std::optional<OpenAliases> aliases_;  // only the first pass asks
  std::span<const semantics::Event> events_;
  std::size_t link_ = 0, event_ = 0;  // the next ones
  WriteLog::Moment moment_ = WriteLog::Moment::present;
  std::vector<NameId> references_;           // by term
  std::vector<NameId> subjects_;             // by event
  std::vector<Bool> bools_;                  // by symbol
  std::vector<guard::NumberTerm> numbers_;   // by symbol
  std::vector<std::uint32_t> writes_{0};     // by write: the last one of the log to its field
  std::size_t first_part_ = guard::kAbsent;  // of the writes that the next `Element` stands for
  std::pmr::monotonic_buffer_resource memory_;
  std::pmr::unordered_map<guard::NodeRef, guard::Content, guard::NodeHash> images_{&memory_};
  std::vector<guard::NodeRef> stack_;
};

/// Returns t without a select between null and one term, which makes an access conditional.
guard::TermId unconditional(const guard::TraceView& view, guard::TermId t);

}  // namespace heapsum::report
