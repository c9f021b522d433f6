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
  KindTable kinds;
  std::uint32_t k = kAbsent;
  std::vector<Scope> scopes;
  std::map<std::pair<std::uint32_t, std::uint32_t>, FieldId> fields;  // by class and slot
  std::map<std::pair<KindSet, std::uint32_t>, Access> accesses;       // by holders and slot
};

/// Only `follow` and `append` change the arrays.
class TraceView {
 public:
  /// A change that concerns references. A term gets a mark before anything must differ from it.
  struct Change {
    enum class Form : std::uint8_t { term, mark, fact };
    Form form;
    Fact fact;  // term, mark: `a` is the term
  };
  struct Read {
    Place place;
    Content value;
    TermId terms_before;
  };
  struct Test {
    Formula formula;
    SymbolMask symbols;
  };
  struct Tested {
    const Symbol* symbol;
    SymbolMask bit;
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
  [[nodiscard]] WriteId before(WriteId w) const { return write(w).place.after; }
  Log& log(FieldId field);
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

  // Indices for the solver.
  std::vector<Change> changes;
  std::vector<Test> tests;     // the conjuncts that are not facts
  std::vector<Tested> tested;  // their reads and atoms
  std::vector<TermId> objects, selects, marked;
  std::vector<TermId>
      restricted;  // terms that are exclusive, or whose targets depend on the holder
  std::vector<std::uint32_t> marks;  // by term: its index in `marked`, or kAbsent

 private:
  struct Sizes {
    std::uint32_t changes, visited;
  };

  void move_to(const Trace& trace);
  void push(const TraceLink& link);
  void pop();
  void add(const Term& t);
  void add(const Write& w);
  void add(const Symbol& s);
  void add(const Literal& l);
  void add(const Fact& f) { changes.push_back({Change::Form::fact, f}); }
  void add(const Element&) {}
  void remove_term();
  void mark(TermId t);
  SymbolMask symbols_of(NodeRef n) {
    const std::vector<SymbolMask>& known = supports_[n.is_number ? 1 : 0];
    return n.index < known.size() && known[n.index] != 0 ? known[n.index] : collect_symbols(n);
  }
  SymbolMask collect_symbols(NodeRef root);
  std::vector<const Symbol*>& symbols_like(const Symbol& s);
  std::vector<bool>::reference is_visited(NodeRef n);

  const Terms& formulas_;
  std::shared_ptr<TraceLink> newest_;
  std::vector<Sizes> sizes_;  // before each link
  std::vector<Log> logs_;
  std::vector<TermId> by_label_;
  std::vector<NodeRef> visited_, stack_;  // the nodes of the tests
  std::vector<bool> is_visited_;
  std::array<std::vector<SymbolMask>, 2> supports_;  // by node, of formulas and of numbers
  std::vector<const TraceLink*> ahead_;
};

}  // namespace heapsum::guard
