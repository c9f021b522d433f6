// SPDX-License-Identifier: Apache-2.0
// One pass over a trace, which translates its terms, writes and tests into the names of a printed path. It goes on
// from where the trace leaves the one before it, and the result is the same as from the root.
#pragma once

#include <span>
#include <vector>

#include <heapsum/semantics/machine.hpp>

#include "describe/simplify/aliases.hpp"
#include "describe/simplify/elements.hpp"
#include "describe/simplify/tests.hpp"
#include "describe/simplify/variables.hpp"

namespace heapsum::report {

/// The first so many entries of a trace, and of the events that have its tests.
struct TracePrefix {
  std::size_t links = 0, events = 0;
};

class Translation {
  Journal journal_;  // it comes before all that it serves

 public:
  /// The numbers of names, tests and writes.
  struct Sizes {
    std::size_t names = 0, tests = 0, writes = 0;
  };

  Translation(const FrontEnd& source, const semantics::Machine& machine);

  /// Starts anew at the root. A later pass begins with the facts of the late part of an earlier one.
  void start(const Translation* earlier);
  /// True if the earlier pass still has the late part with which this one began.
  [[nodiscard]] bool is_based_on(const Translation& earlier) const;
  /// The view is at the trace, which has `shared` in common with the last one.
  void follow(const guard::Trace& trace, std::span<const semantics::Event> events,
              TracePrefix shared);
  /// Returns what the last call of `follow` has kept. A write may have been hidden since.
  [[nodiscard]] Sizes kept() const { return kept_; }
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
  WriteLog log{names, ranges, journal_};
  ShownTests tests;
  Elements elements{names, ranges};
  /// The first variable that held a reference whose name is not plain, or a number with many operands, by its node.
  JournaledMap<NameId, Holder> holders_of_references{journal_};
  JournaledMap<std::uint32_t, Holder> holders_of_numbers{journal_};
  /// The cases of each read behind a write, as ShownTests::cases_of gave them at the read.
  JournaledMap<NameId, std::vector<guard::Cell<guard::Content>>> late_reads{journal_};

 private:
  /// The state right after a test depends on no later event, so a path that shares the test may go on from there.
  struct Checkpoint {
    TracePrefix done;
    Journal::Mark mark = 0;
    std::size_t first_part = guard::kAbsent;
  };
  /// An atom is translated where it is used, with the equations that are known by then.
  struct Bool {
    guard::Formula value{};
    const guard::Symbol* atom = nullptr;
    bool is_null_test = false;  // a class test that only null fails
  };

  void go_back_to(TracePrefix shared);
  void add(const guard::Term& term);
  void add(const guard::Write& write);
  void add(const guard::Symbol& symbol);
  void add(const guard::Literal& literal);
  void add(const guard::Element& element);
  void add(const guard::Call&) {}
  void add(const guard::Fact&) {}
  void add_test(std::size_t event);
  void add_holders(std::size_t event);
  void add_decided_aliases(std::size_t event, OpenAliases::Test test);
  void note_null_test(guard::Formula guard);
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
  guard::TraceOracle& oracle_;
  guard::TraceView& view_;
  guard::Trace trace_;
  OpenAliases aliases_{oracle_, journal_};
  bool is_first_ = true;  // only the first pass asks for aliases
  std::span<const semantics::Event> events_;
  std::size_t link_ = 0, event_ = 0;  // the next ones
  WriteLog::Moment moment_ = WriteLog::Moment::present;
  ShownTests::Part basis_;  // of the earlier pass
  std::vector<Checkpoint> checkpoints_;
  Sizes kept_;
  std::size_t kept_events_ = 0;
  JournaledVector<NameId> references_{journal_};          // by term
  JournaledVector<NameId> subjects_{journal_};            // by event
  JournaledVector<Bool> bools_{journal_};                 // by symbol
  JournaledVector<guard::NumberTerm> numbers_{journal_};  // by symbol
  JournaledVector<std::uint32_t> writes_{
      journal_};                             // by write: the last one of the log to its field
  std::size_t first_part_ = guard::kAbsent;  // of the writes that the next `Element` stands for
  JournaledMap<guard::NodeRef, guard::Content, guard::NodeHash> images_{journal_};
  std::vector<guard::NodeRef> stack_;
};

/// Returns t without a select between null and one term, which makes an access conditional.
guard::TermId unconditional(const guard::TraceView& view, guard::TermId t);

}  // namespace heapsum::report
