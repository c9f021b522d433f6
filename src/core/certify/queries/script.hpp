// SPDX-License-Identifier: Apache-2.0
// The written certificate: an incremental SMT-LIB script, to which a solver must answer only `unsat` (docs/reference/formats.md).
//
//   part 1   premises ⇒ lemma, and premises ⇒ the stated condition, bounds, result and final heap
//   part 2   stated condition ∧ bounds ⇒ premises, and the witness takes the path
//   part 3   each input within the bounds meets the stated condition and bounds of some path
//
// Part 1 asserts each premise in a scope, which Z3 needs on products. The other parts deny premises, so they only name their
// conjunctions, and assert the claims that part 1 has proved. Declarations are global, so a stated term has one definition.
#pragma once

#include <ostream>
#include <unordered_set>

#include <heapsum/semantics/input_heap.hpp>

#include "queries/assertion_stack.hpp"
#include "queries/prefixes.hpp"

namespace heapsum::certify {

class Witness;

/// What the certificate says about one path.
struct PathEntry {
  std::uint64_t number = 0;
  std::string_view outcome{};
  Prefix premises = 0;
  Term condition = kTrue, bounds = kTrue;  // stated names, as is the result
  std::optional<Term> result{};
  std::vector<Term>
      effects{};  // claims that the stated result and final heap are the interpreter's
  semantics::InputHeap witness{};
  std::string witness_text{};  // a heap literal
};

class Script final : AssertionStack {
 public:
  /// The subject becomes a comment. The prefixes must outlive it.
  Script(Vocabulary& vocabulary, const Prefixes& prefixes, std::ostream& out,
         std::string_view subject);

  /// Asks whether the claim can fail under the prefix.
  void write_lemma(Prefix p, Term claim, std::string_view comment);
  /// The last formula of the prefix holds of all inputs within the bounds that meet the earlier ones.
  void note_bound(Prefix p) { bounds_.insert(p); }
  /// States the path's terms, and asks whether one is wrong under its premises.
  void write_path(PathEntry path);
  /// Writes parts 2 and 3.
  void write_end();
  /// Ends an incomplete certificate with a query whose answer is not the stated one.
  void write_failure();

 private:
  void push() override;
  void pop(std::size_t scopes) override;
  void define(Term t) override;
  void add(Term formula) override { out_ << "(assert " << names_[formula] << ")\n"; }
  void assume(Term formula) override;
  std::optional<std::string> declare(Term t);
  void declare_fields(ClassId of);
  void define_prefix(Prefix p);
  void write_implication(Prefix p, std::string_view consequence);
  void write_comment(std::string_view text);
  void write_check(std::string_view comment);
  void write_query(Prefix p, Term claim, std::string_view comment);
  void write_converse(const PathEntry& path);
  void write_coverage();
  const std::string& name_of(Term t);
  static std::string name_of_prefix(Prefix p);
  std::string equations_of(Witness& witness);

  const Prefixes& prefixes_;
  std::ostream& out_;
  std::vector<std::string> names_;  // by term; empty until it is declared
  std::vector<bool> is_opaque_;  // by term: SMT-LIB lacks its operation, so it may have any value
  std::size_t depth_ = 0;
  std::unordered_map<Prefix, std::vector<Term>> lemmas_;
  std::unordered_set<Prefix> bounds_, declared_prefixes_;
  std::vector<PathEntry> paths_;
  std::vector<Prefix> chain_;  // in part 2: the prefixes of the path at hand, by depth
};

}  // namespace heapsum::certify
