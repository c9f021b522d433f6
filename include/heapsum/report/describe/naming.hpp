// SPDX-License-Identifier: Apache-2.0
// Words for what is inside a state: access paths, objects, formulas, integer terms.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <span>
#include <string>
#include <unordered_set>
#include <vector>

#include <heapsum/guard/formula.hpp>
#include <heapsum/guard/settled.hpp>
#include <heapsum/guard/walk.hpp>
#include <heapsum/report/findings.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/config.hpp>
#include <heapsum/solver/cases.hpp>

#include <heapsum/report/describe/least.hpp>
#include <heapsum/report/describe/sums.hpp>
#include <heapsum/report/describe/value_names.hpp>
#include <heapsum/report/describe/words.hpp>

namespace heapsum::report {

/// "call 2 of Verifier.nondetInt"
std::string name_of_call(std::size_t number, const std::string& method);

class GraphBuilder;
class SimplePath;

/// The words of one state. Formulas are shown with at most some dozen atoms; what is beyond is "…".
class Naming {
 public:
  Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c);
  /// The symbols and symbolic locations that it is given are shown ones (simple_path.hpp). It adds to the words.
  Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c,
         SimplePath& simple, Words& words);
  Naming(const Naming&) = delete;
  Naming& operator=(const Naming&) = delete;

  /// What is beyond is then a node of the graph, as "#17".
  void refer_to(GraphBuilder& graph) { graph_ = &graph; }
  /// How often a formula has been too long so far.
  [[nodiscard]] std::size_t cuts() const { return cuts_; }

  [[nodiscard]] const FrontEnd& source() const { return source_; }
  [[nodiscard]] const ValueNames& values() const { return *values_; }
  [[nodiscard]] std::string type(syntax::ClassId of) const;
  /// True if the formula mentions something that Java does not have.
  [[nodiscard]] bool is_internal(guard::Formula f) const;
  /// True if the event is about a reference that Java does not have, or one that only backs another object's value.
  [[nodiscard]] bool is_internal(const semantics::Event& e) const;

  /// Returns the access paths so far that end in a private field of a library.
  [[nodiscard]] const std::vector<std::string>& library_fields() const {
    return words_.library_fields.all();
  }

  [[nodiscard]] std::string path(const semantics::AccessPathPtr& p) const;
  /// The same, but empty if the source language has no such access path.
  [[nodiscard]] std::string shown_path(const semantics::AccessPathPtr& p) const {
    return p && text_at(*p).visibility == Visibility::shown ? path(p) : "";
  }
  /// What an object may be of on the path.
  [[nodiscard]] std::vector<syntax::ClassId> classes(semantics::Location l) const;
  /// Square, or Square | Circle.
  [[nodiscard]] std::string class_of(semantics::Location l) const;
  /// null, this.head, new Node #1.
  [[nodiscard]] std::string object(semantics::Location l) const;
  /// this.val (null or some Val).
  [[nodiscard]] std::string symbolic(const semantics::SymbolicReference& s) const;
  /// The operand of a decision; empty where it has no name of its own.
  [[nodiscard]] std::string operand(const semantics::Reference& r) const;
  [[nodiscard]] std::string formula(guard::Formula f) const;
  /// The same without what is settled already.
  [[nodiscard]] std::string formula(guard::Formula f, const guard::Settled& known) const;
  /// What the latter shows as a list, one by one; empty where it is shown otherwise.
  [[nodiscard]] std::vector<guard::Formula> conjuncts_shown(guard::Formula f,
                                                            const guard::Settled& known) const;
  /// A comparison that has no name of its own, and whose words do not depend on what is settled.
  [[nodiscard]] bool shows_as_it_is(guard::Formula comparison) const;
  /// All of these, of which there is one at least.
  [[nodiscard]] std::string conjunction(const std::vector<Said>& all,
                                        const guard::Settled& known) const;
  [[nodiscard]] const guard::Terms& terms() const { return terms_; }
  [[nodiscard]] guard::Settled nothing_settled() const { return guard::Settled(terms_); }
  /// What the whole path condition settles.
  [[nodiscard]] const guard::Settled& settled() const;
  /// Returns a formula or term of the state as the path simplifies it.
  [[nodiscard]] guard::Formula at_end(guard::Formula f) const;
  [[nodiscard]] guard::NumberTerm at_end(guard::NumberTerm t) const;
  /// A value of the state at the end of the path.
  [[nodiscard]] std::string truth(guard::Formula f) const { return formula(at_end(f), settled()); }
  [[nodiscard]] std::string integer(guard::NumberTerm t) const;
  /// What an unknown reference was found to be: "this.head = null", "this.next is fresh".
  [[nodiscard]] std::string pick(std::size_t reference, std::uint32_t target, bool picked) const;
  [[nodiscard]] std::string show_pick(guard::ChoiceId c, std::uint32_t value, bool picked) const;
  /// The same, but "b is the fresh a" where a is not known to be fresh: `b = a` holds for any two names of one object.
  [[nodiscard]] std::string show_pick(const solver::PickLiteral& l,
                                      const guard::Settled& known) const;
  [[nodiscard]] bool is_fresh_target(const semantics::InputReference& r,
                                     semantics::Location l) const;
  [[nodiscard]] std::size_t fresh_targets(const semantics::InputReference& r) const;

  // In guard_text.cpp.
  using Cases = std::vector<solver::PathCase>;
  [[nodiscard]] Cases simplified(const Cases& cases, const guard::Settled& known) const;
  /// A guard at the end of the path.
  [[nodiscard]] std::string guard_text(guard::Formula f) const;

  // With deferred sets; in derived_names.cpp.
  [[nodiscard]] bool is_deferred() const { return config_.is_deferred(); }
  /// These conjunctions get short names.
  void share(std::span<const guard::Formula> parts);
  /// Words write `w` of the log, and gives it the next number. Returns nothing for a field that reports leave out.
  std::optional<PathLog::Write> assignment(std::uint32_t w, const semantics::AccessPathPtr& place,
                                           const semantics::Value& v);
  /// The same without a number.
  std::optional<Equation> sides_of(const semantics::AccessPathPtr& place,
                                   const semantics::Value& v);
  /// Counts the writes with a number, up to write `w` of the log.
  [[nodiscard]] std::uint32_t writes_up_to(std::uint32_t w) const;
  [[nodiscard]] std::string value(const semantics::Value& v) const;
  /// Returns the meanings of the short names so far.
  [[nodiscard]] const std::vector<Equation>& definitions() const;
  /// Words the meanings of the names so far.
  void word_meanings() const;
  /// Returns the cases of the reads behind a few writes. Names that come later get none.
  std::vector<Equation> take_late_reads();
  [[nodiscard]] bool has_late_names() const { return *words_.has_late_names; }
  /// Counts the texts so far that depend on the end of the path, such as the content of an allocated string.
  [[nodiscard]] std::size_t looks_at_end() const { return looks_at_end_; }

 private:
  static constexpr std::string_view kCall = "?";  // as a PathText's field: the n-th call of `start`
  using PathText = AccessText;
  using Visibility = AccessText::Visibility;
  friend class JavaValueNames;

  Naming(const FrontEnd& source, const guard::Terms& terms, const semantics::Config& c,
         SimplePath* simple, Words* words);

  [[nodiscard]] std::map<const semantics::AccessPath*, std::set<syntax::ClassId>> classes_by_name()
      const;
  [[nodiscard]] semantics::AccessPathPtr name_of(semantics::Location symbolic) const;
  [[nodiscard]] semantics::AccessPathPtr name_of(guard::Formula symbol) const;
  [[nodiscard]] semantics::AccessPathPtr name_of(guard::NumberTerm symbol) const;
  [[nodiscard]] const PathText& text_at(const semantics::AccessPath& p) const;
  [[nodiscard]] PathText extended(const semantics::AccessPath& p) const;
  [[nodiscard]] static std::string text(const PathText& p);
  [[nodiscard]] std::string boolean(const semantics::AccessPathPtr& p, bool holds) const;

  [[nodiscard]] PathText derived(const semantics::AccessPath& p) const;
  [[nodiscard]] std::string index_text(guard::NumberTerm index) const;
  [[nodiscard]] std::string select_text(
      const std::vector<guard::Cell<semantics::Location>>& cases) const;
  [[nodiscard]] std::uint32_t number_of_write(const semantics::AccessPath& p) const;
  void explain(const semantics::AccessPath& late_read, const std::string& name) const;
  [[nodiscard]] std::string as_it_is(guard::NumberTerm t) const;
  std::string define(const std::string& stem, std::function<std::string()> meaning) const;
  std::string short_name(guard::Formula f) const;
  std::string short_name(guard::NumberTerm t) const;
  /// True if the number is shown by the name of its variable.
  [[nodiscard]] bool is_held(guard::NumberTerm t) const;
  [[nodiscard]] bool is_shared(guard::Formula f) const {
    return f != defined_ && shared_.contains(f.node());
  }
  void name_inputs() const;

  struct Budget {
    int atoms;
    int depth;
    const guard::Settled* known = nullptr;  // leave out what this settles
  };
  std::string show(guard::Formula f, bool nested, Budget& left) const;
  [[nodiscard]] std::string beyond(guard::Formula f) const;
  [[nodiscard]] std::string beyond(guard::NumberTerm t) const;
  [[nodiscard]] std::string show_alias(guard::Formula pick, const Budget& left) const;
  [[nodiscard]] bool is_nameless(guard::ChoiceId c) const;
  /// Returns the guard of the object that the pick aliases; true for any other pick.
  [[nodiscard]] guard::Formula alias_exists(guard::ChoiceId c, std::uint32_t value) const;
  std::optional<Cases> as_cases(guard::Formula f, Budget& left) const;
  std::string show_atom(guard::Formula f, Budget& left) const;
  std::string show_related(guard::Formula f, const char* word, Budget& left) const;
  [[nodiscard]] bool is_at_most(std::vector<guard::Formula>& parts) const;
  std::string show_list(const std::vector<guard::Formula>& parts, const char* word, bool nested,
                        Budget& left) const;
  std::string show(guard::NumberTerm t, bool nested, Budget& left) const;
  std::string show_node(const guard::NumberNode& n, Budget& left) const;
  // In sum_text.cpp.
  std::string show(Sum sum, bool nested, Budget& left) const;
  std::string show_equation(guard::Formula f, Budget& left) const;

  [[nodiscard]] std::string show(const TermBound& bound, Budget& left) const;
  [[nodiscard]] std::vector<guard::Formula> conjuncts(guard::Formula f) const;
  [[nodiscard]] bool has_name(guard::Formula f) const;
  [[nodiscard]] bool has_cases(guard::NumberTerm t, int& looks) const;

  const syntax::Program& program_;
  const guard::Terms& terms_;
  const semantics::Config& config_;
  const FrontEnd& source_;
  SimplePath* simple_;
  std::unique_ptr<Words> own_words_;
  Words& words_;
  mutable std::optional<guard::Settled> settled_;
  GraphBuilder* graph_ = nullptr;
  mutable std::size_t cuts_ = 0;
  std::shared_ptr<const ValueNames> values_;
  mutable std::size_t internals_shown_ = 0;  // internal access paths, so far
  mutable std::size_t looks_at_end_ = 0;
  mutable std::vector<std::string> input_names_;       // of the input objects; no two alike
  std::map<guard::ChoiceId, std::size_t> references_;  // choice → index into Inputs::references
  std::map<guard::ChoiceId, std::size_t> kinds_;       // choice → input object whose class it is
  std::map<guard::Formula, semantics::AccessPathPtr> formula_names_;
  std::map<guard::NumberTerm, semantics::AccessPathPtr> integer_names_;
  std::unordered_set<std::uint32_t> shared_;  // nodes
  struct Unworded {
    std::string name;
    std::function<std::string()> meaning;
    bool is_late_read = false;
  };
  mutable std::vector<Unworded> unworded_;
  bool explains_ = true;
  mutable guard::Formula defined_{};  // whose meaning is being shown
  mutable guard::NumberTerm defined_number_{};
  mutable const semantics::AccessPath* assigned_ = nullptr;  // it gets no short name
  mutable bool is_in_index_ = false;
};

}  // namespace heapsum::report
