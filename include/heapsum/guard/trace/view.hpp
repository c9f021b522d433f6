// SPDX-License-Identifier: Apache-2.0
// One trace at a time, as arrays. Following another trace costs only the entries in which the two differ.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/guard/trace/entries.hpp>
#include <heapsum/guard/walk.hpp>

namespace heapsum::guard {

/// The parts of the program and its bounds that the traces of one machine refer to.
struct Signature {
  struct Scope {
    std::uint32_t of, most;
  };
  /// Kinds by what their classes are worth, such as the method that a call runs. The worths ascend.
  struct Partition {
    std::vector<std::uint32_t> worths;
    std::vector<KindSet> parts;
  };
  KindTable kinds;
  std::uint32_t k = kAbsent;
  std::vector<Scope> scopes;
  std::map<std::pair<std::uint32_t, std::uint32_t>, FieldId> fields;  // by class and slot
  std::map<std::pair<KindSet, std::uint32_t>, Access> accesses;       // by holders and slot
  std::map<std::pair<KindSet, std::uint32_t>, Partition> calls;  // by receivers and declared method
};

/// Returns a new link, in memory that the thread has just freed if there is any.
std::shared_ptr<TraceLink> linked(Entry&& entry, std::shared_ptr<TraceLink> before);

/// Only `follow` and `append` change the arrays.
class TraceView {
 public:
  /// A change that concerns references. A term gets a mark before anything must differ from it.
  struct Change {
    /// miss: a read has skipped the writes from `from` down to `last`, exclusive, so its base differs from theirs.
    enum class Form : std::uint8_t { term, mark, fact, miss };
    Form form;
    Fact fact;  // term, mark, miss: `a` is the term
    std::uint32_t tests_before;
    WriteId from = kAtEntry, last = kAtEntry;
  };
  struct ReadId {
    FieldId field = kAbsent;
    std::uint32_t index = 0;  // in the log of the field
  };
  struct Read {
    Place place;
    Content value;
    TermId terms_before;
    WriteId writes_before;
    ReadId before_of_base;  // of any field
  };
  /// A conjunct that is not a fact, or the guard of the case that a select takes.
  struct Test {
    Formula formula;  // `true` for a select
    TermId select;    // null for a conjunct
    std::uint64_t serial;
  };
  struct TermIndex {
    std::uint32_t tests_before;
    std::uint32_t deepest;  // no input gives this term or an earlier one a greater depth
    ReadId last_read{};     // with this term as its base
  };
  struct WriteIndex {
    TermId base;  // as in the write, where a walk over a log would miss the cache
    WriteId before;
    TermId newest_base;  // of this write and those before it in its log
    std::uint64_t serial;
  };
  struct Log {
    std::vector<WriteId> writes;
    std::vector<Read> reads;
    [[nodiscard]] WriteId last() const { return writes.empty() ? kAtEntry : writes.back(); }
  };

  explicit TraceView(const Terms& formulas) : formulas_(formulas) {}

  void follow(const Trace& trace) {
    if (trace.newest != newest_) move_to(trace);
  }
  void append(Trace& trace, Entry entry);

  [[nodiscard]] TermId term_count() const { return static_cast<TermId>(terms.size()); }
  [[nodiscard]] const Write& write(WriteId w) const { return *writes[w - 1]; }
  [[nodiscard]] WriteId before(WriteId w) const { return of_write[w - 1].before; }
  [[nodiscard]] TermId base_of(WriteId w) const { return of_write[w - 1].base; }
  Log& log(FieldId field);
  /// Returns the newest read of the field whose base is this very term, or null.
  [[nodiscard]] const Read* last_read(FieldId field, TermId base) const;
  /// The same for any base that `is_wanted` accepts. None of those may be older than `oldest`.
  template <typename Test>
  const Read* last_read(FieldId field, TermId oldest, const Test& is_wanted) {
    const std::vector<Read>& reads = log(field).reads;
    for (auto read = reads.rbegin(); read != reads.rend() && read->terms_before > oldest; ++read)
      if (is_wanted(read->place.base)) return &*read;
    return nullptr;
  }
  /// Returns kAbsent if the object has no term.
  [[nodiscard]] TermId term_of_object(std::uint32_t label) const {
    return label < by_label_.size() ? by_label_[label] : kAbsent;
  }
  /// Returns null if the node is not a symbol.
  [[nodiscard]] const Symbol* symbol_at(NodeRef n) const;
  /// Returns the fact if the formula is an atom or its negation.
  std::optional<Fact> fact_of(Formula f);
  Fact negation(Fact f);
  SymbolMask symbols_of(Formula f) {
    return f.is_constant() ? 0 : symbols_of(NodeRef{false, f.node()});
  }
  SymbolMask symbols_of(const Content& primitive);

  Signature signature;
  std::vector<const TraceLink*> links;
  std::vector<Term> terms;
  std::vector<const Write*> writes;
  std::vector<const Symbol*> bools, numbers;

  // Indices for the solver. No serial number is used twice, so it tells whether a cache is about this trace.
  std::vector<Change> changes;
  std::vector<Test> tests;
  std::vector<TermIndex> of_term;
  std::vector<WriteIndex> of_write;  // by write, from 0
  std::vector<TermId> objects, selects, marked;
  std::vector<TermId>
      restricted;  // terms that are exclusive, or whose targets depend on the holder
  std::vector<std::uint32_t> marks;  // by term: its index in `marked`, or kAbsent

 private:
  struct Sizes {
    std::uint32_t changes, tests;
  };

  void move_to(const Trace& trace);
  void push(const TraceLink& link);
  void pop();
  void add(const Term& t);
  void add(const Write& w);
  void add(const Symbol& s);
  void add(const Literal& l);
  void add(const Fact& f) { add_change(Change::Form::fact, f); }
  void add(const Element&) {}
  void add(const Call&) {}
  Change& add_change(Change::Form form, Fact fact);
  void add_read(const Place& place, const Content& value);
  void remove_read(const Place& place);
  void remove_term();
  void mark(TermId t);
  SymbolMask symbols_of(NodeRef n) {
    const std::vector<SymbolMask>& known = supports_[n.is_number ? 1 : 0];
    return n.index < known.size() && known[n.index] != 0 ? known[n.index] : collect_symbols(n);
  }
  SymbolMask collect_symbols(NodeRef root);
  std::vector<const Symbol*>& symbols_like(const Symbol& s);

  const Terms& formulas_;
  std::shared_ptr<TraceLink> newest_;
  std::vector<Sizes> sizes_;  // before each link
  std::vector<Log> logs_;
  std::vector<TermId> by_label_;
  std::uint64_t serial_ = 0;
  std::vector<NodeRef> stack_;
  std::array<std::vector<SymbolMask>, 2> supports_;  // by node, of formulas and of numbers
  std::vector<const TraceLink*> ahead_;
};

}  // namespace heapsum::guard
