// SPDX-License-Identifier: Apache-2.0
#include "summaries/invariant/induction.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "summaries/invariant/passes.hpp"

namespace heapsum::unfold::trees {
namespace {

using Calls = Passes::Calls;

class Induction {
 public:
  explicit Induction(Passes& passes)
      : passes_(passes), m_(passes.measures), subject_(m_.subject), logic_(m_.logic) {}

  /// Returns where the invariant may end in an error.
  std::set<std::pair<semantics::OutcomeKind, syntax::ExprId>> run() {
    const std::size_t keys = m_.keys.size();
    prove_finite();
    {
      const Scope scope(subject_.facts);
      subject_.facts.add(passes_.is_level());
      add_lemmas_of_any_tree();
      for (RecursionId id = 0; id < passes_.all.size(); ++id) prove_pass(id);
      find_tests();
    }
    prove_entry();
    if (m_.keys.size() != keys) refuse("the invariant reads too far below a node");
    for (std::size_t k = 0; k < keys; ++k) {
      if (m_.keys[k].kind == Key::Kind::passes) m_.definitions[k] = logic_.yes;
      m_.definitions[k] = with_valid_children(m_.definitions[k]);
      require_closed(m_.definitions[k], Scope_::level);
    }
    return std::move(errors_);
  }

 private:
  enum class Scope_ : std::uint8_t { level, root };

  [[nodiscard]] std::string name_of(RecursionId id) const {
    return subject_.task.names.method(logic_.plan.recursions[id].method);
  }

  /// A measure may depend on a field of the holder only if the method does not write it.
  void require_closed(const Expr& e, Scope_ scope) const {
    Exprs allowed;
    for (std::size_t k = 0; k < m_.keys.size(); ++k) {
      if (scope == Scope_::root || m_.keys[k].is_of_root()) allowed.push_back(m_.own[k]);
      for (const Measure& child : m_.below)
        if (scope == Scope_::level) allowed.push_back(child[k]);
    }
    for (const Subject::Own& own : subject_.own)
      if (scope == Scope_::root || !subject_.is_written(*own.field))
        allowed.push_back(own.at_entry);
    if (!std::ranges::all_of(variables_of(logic_, e),
                             [&](const Expr& v) { return is_among(allowed, v); }))
      refuse(
          "a test of the invariant depends on an argument, or on a field of the receiver that the "
          "method writes");
  }

  /// By induction on the run of the invariant: a good call of a *whole* pass has made such a call on each child. Calls may return
  /// anything here, since a cyclic heap has no measures.
  void prove_finite() {
    std::vector<PassLevel> levels;
    std::set<RecursionId> whole;
    for (RecursionId id = 0; id < passes_.all.size(); ++id) {
      levels.push_back(passes_.level(id, Calls::opaque));
      note_errors(levels.back(), logic_.negated(m_.is_null(m_.own)));
      whole.insert(id);
    }
    const auto visits = [&](std::optional<RecursionId> id, const PassLevel& level,
                            std::optional<std::size_t> link) {
      Exprs cases{m_.is_null(link ? m_.below[*link] : m_.own)};
      for (const PassLevel::Call& call : level.calls)
        if (call.link == link && whole.contains(call.pass))
          cases.push_back(logic_.both(call.guard, call.is_good));
      return subject_.proves(logic_.any(cases), logic_.both(passes_.returns_good(id, level),
                                                            logic_.all(level.choices)));
    };
    const auto is_partial = [&](RecursionId id) {
      for (std::size_t link = 0; link < m_.below.size(); ++link)
        if (!visits(id, levels[id], link)) return true;
      return false;
    };
    while (std::erase_if(whole, is_partial) > 0) {
    }
    const PassLevel entry = passes_.level(std::nullopt, Calls::opaque);
    note_errors(entry, logic_.yes);
    // With a sentinel, only the visits show that no link is null.
    if ((!logic_.plan.is_tree || logic_.has_end()) && !visits(std::nullopt, entry, std::nullopt))
      refuse("no pass of the invariant visits each node");
  }

  void note_errors(const PassLevel& level, const Expr& given) {
    for (const auto& [site, guard] : level.errors)
      if (!subject_.proves(logic_.negated(guard), given)) errors_.emplace(site.kind, site.where);
  }

  /// These hold of invalid trees too.
  void add_lemmas_of_any_tree() {
    Exprs general;
    for (std::size_t k = 0; k < m_.keys.size(); ++k)
      if (m_.keys[k].kind == Key::Kind::result)
        general.push_back(subject_.is_typed(m_.own[k], m_.keys[k].type));
    for (RecursionId id = 0; id < passes_.all.size(); ++id) {
      const Pass& pass = passes_.all[id];
      const Expr is_good = passes_.is_good(id, pass.results[pass.verdict]);
      general.push_back(m_.own[pass.passes]);
      // One pass may call another on its own root.
      for (const Pass& other : passes_.all)
        if (&other != &pass)
          general.push_back(logic_.implies(m_.own[pass.passes], m_.own[other.passes]));
      if (!mentions(logic_, is_good, passes_.inputs_of(id)))
        general.push_back(logic_.implies(m_.own[pass.passes], is_good));
    }
    if (const auto& order = m_.order) {
      const Field* in_object = logic_.field_of(order->rank);
      const syntax::Type type = in_object != nullptr ? in_object->type : m_.keys[order->field].type;
      general.insert(general.end(),
                     {m_.own[order->least] <= order->rank, order->rank <= m_.own[order->greatest],
                      logic_.is_input(m_.own[order->least], type),
                      logic_.is_input(m_.own[order->greatest], type)});
    }
    std::vector<Guess> guesses;
    for (const Expr& lemma : general)
      guesses.push_back({lemma, m_.at(lemma, m_.definitions), of_children(lemma)});
    lemmas_ = logic_.all(inductive(subject_, std::move(guesses)));
    subject_.facts.add(of_children(lemmas_));
  }

  [[nodiscard]] Expr of_children(const Expr& formula) const {
    Exprs parts;
    for (const Measure& child : m_.below)
      parts.push_back(logic_.either(m_.is_null(child), m_.at(formula, child)));
    return logic_.all(parts);
  }

  /// If the calls on the children do what the guess says, then so does the call on the node.
  void prove_pass(RecursionId id) {
    const PassLevel level = passes_.level(id, Calls::exact);
    const Pass& pass = passes_.all[id];
    const Expr is_good = passes_.returns_good(id, level), choices = logic_.all(level.choices);
    const Expr guessed =
        m_.at(logic_.both(m_.own[pass.passes], logic_.all(pass.guard)), m_.definitions);
    Exprs same_results;
    for (std::size_t i = 0; i < pass.results.size(); ++i)
      same_results.push_back(logic_.same(level.results[i], m_.at(pass.results[i], m_.definitions)));
    const syntax::ExprId where = start_of(logic_.program, logic_.plan.recursions[id]);
    if (!subject_.proves(logic_.same(is_good, guessed), choices))
      refuse(fmt::format(
                 "no test of a root and its children was found that says when {} accepts a tree",
                 name_of(id)),
             where);
    if (!subject_.proves(logic_.all(same_results), logic_.both(is_good, choices)))
      refuse(fmt::format("the result of {} depends on more than its tree", name_of(id)), where);
  }

  [[nodiscard]] Expr passes_all() const {
    Exprs all;
    for (const Pass& pass : passes_.all) all.push_back(m_.own[pass.passes]);
    return logic_.all(all);
  }

  [[nodiscard]] Expr with_valid_children(const Expr& e) const {
    Rewriter rewrite(logic_);
    for (const Pass& pass : passes_.all)
      for (const Measure& child : m_.below) rewrite.put(child[pass.passes], logic_.yes);
    return rewrite(e);
  }

  void find_tests() {
    const Expr is_valid = m_.at(passes_all(), m_.definitions);
    if (!subject_.proves(of_children(passes_all()), is_valid))
      refuse("a pass of the invariant may skip a child");
    subject_.facts.add(of_children(passes_all()));
    for (const Pass& pass : passes_.all)
      for (const Expr& test :
           clauses_of(subject_, with_valid_children(m_.definitions[pass.passes]))) {
        require_closed(test, Scope_::level);
        m_.tests.push_back(test);
      }
  }

  void prove_entry() {
    const PassLevel exact = passes_.level(std::nullopt, Calls::exact);
    const Expr holds = passes_.is_all_good(std::nullopt, passes_.level(std::nullopt, Calls::good));
    const Scope scope(subject_.facts);
    subject_.facts.add(logic_.both(m_.is_typed(m_.own, Measures::Part::all),
                                   logic_.either(m_.is_null(m_.own), lemmas_)));
    if (!subject_.proves(logic_.same(passes_.has_no_error(exact), holds),
                         logic_.all(exact.choices)))
      refuse("the invariant may ignore a bad result of a pass");
    if (!subject_.proves(passes_all(), holds)) refuse("the invariant may skip one of its passes");
    Rewriter of_valid(logic_);
    for (const Pass& pass : passes_.all) of_valid.put(m_.own[pass.passes], logic_.yes);
    subject_.facts.add(passes_all());
    m_.root_tests = clauses_of(subject_, of_valid(holds));
    require_closed(logic_.all(m_.root_tests), Scope_::root);
  }

  Passes& passes_;
  Measures& m_;
  Subject& subject_;
  Logic& logic_;
  Expr lemmas_ = logic_.yes;
  std::set<std::pair<semantics::OutcomeKind, syntax::ExprId>> errors_;
};

/// Adds the facts of one level of a valid tree.
void assume_valid_level(Measures& m) {
  m.subject.facts.add(m.logic.all({m.logic.negated(m.is_null(m.own)),
                                   m.is_typed(m.own, Measures::Part::root), m.logic.all(m.tests)}));
  for (const Measure& child : m.below) m.subject.facts.add(m.is_valid(child));
}

// UNFOLD trees/separate                                      ours
//   from   T, of the heap in which each shared node is copied
//   to     T, of a tree
//   also   the plan knows that, or there is one link, or T makes all ranks differ, or T makes siblings differ and lead
//          back to their parent; the bound on nodes is not used
void prove_separation(Measures& m) {
  Logic& logic = m.logic;
  const Scope scope(m.subject.facts);
  assume_valid_level(m);
  Exprs ranks_differ, children_differ, compared, outcomes;
  const auto excludes = [&](const Measure& child, const Expr& low, const Expr& high) {
    return logic.any(
        {m.is_null(child), child[m.order->greatest] < low, high < child[m.order->least]});
  };
  const auto apart = [&](const Expr& a, const Expr& b, const Expr& outcome) {
    compared.insert(compared.end(), {a == b, b == a});
    outcomes.insert(outcomes.end(), {outcome, outcome});
  };
  for (std::size_t i = 0; i < m.below.size(); ++i) {
    const Measure& a = m.below[i];
    if (m.order) ranks_differ.push_back(excludes(a, m.order->rank, m.order->rank));
    apart(a[kSelf], m.own[kSelf], logic.no);
    for (std::size_t j = 0; j < i; ++j) {
      const Measure& b = m.below[j];
      if (m.order)
        ranks_differ.push_back(
            logic.either(m.is_null(b), excludes(a, b[m.order->least], b[m.order->greatest])));
      children_differ.push_back(logic.either(m.is_null(a), a[kSelf] != b[kSelf]));
      apart(a[kSelf], b[kSelf], logic.both(m.is_null(a), m.is_null(b)));
    }
  }
  if (m.order) m.order->is_strict = m.subject.proves(logic.all(ranks_differ));
  for (std::size_t k = kSelf + 1; k < m.keys.size() && !m.parent; ++k) {
    if (!m.keys[k].is_of_root() || !m.subject.is_node(m.keys[k].type)) continue;
    Exprs lead_back;
    for (const Measure& child : m.below)
      lead_back.push_back(logic.either(m.is_null(child), child[k] == m.own[kSelf]));
    if (m.subject.proves(logic.all(lead_back))) m.parent = k;
  }
  if (m.below.size() > 1 && !logic.plan.is_tree && !(m.order && m.order->is_strict) &&
      !(m.parent && m.subject.proves(logic.all(children_differ))))
    refuse(
        "the invariant may admit shared subtrees, since it tests neither a strict order nor the "
        "parents; if there are none, say so with --assume-tree");
  for (Expr& test : m.tests) test = replaced(logic, test, compared, outcomes);
}

/// In a search tree, the least rank lies on one edge. The solver then has fewer cases.
void simplify_extremes(Measures& m) {
  const Scope scope(m.subject.facts);
  assume_valid_level(m);
  for (const std::size_t k : {m.order->least, m.order->greatest}) {
    Exprs forms{m.order->rank};
    for (const Measure& child : m.below)
      forms.push_back(m.logic.choose(m.is_null(child), m.order->rank, child[k]));
    const auto same = std::ranges::find_if(
        forms, [&](const Expr& form) { return m.subject.proves(form == m.definitions[k]); });
    if (same != forms.end()) m.definitions[k] = *same;
  }
}

/// The context of the whole tree admits the ranks of their type, and a loop may start before it has read that of an argument.
void state_ranks_of_arguments(Measures& m) {
  const Field* rank = m.logic.field_of(m.order->rank);
  for (const Expr& argument : m.subject.arguments | std::views::drop(1))
    if (rank != nullptr && m.logic.is_reference(argument))
      m.subject.facts.add(m.logic.is_input(m.logic.content(*rank, argument), rank->type));
}

/// If the method looks a key up and also changes the tree by one, a measure says whether a tree holds each key of the entry.
void seek_keys(Measures& m, const Dimensions& dimensions) {
  Subject& subject = m.subject;
  const Slot of_keys = dimensions.of(m.keys[m.order->field].slot);
  std::set<bool> kinds;
  for (const Recursion& r : subject.task.plan.recursions) {
    const auto is_key = [&](const Variable& v) {
      return dimensions.of(slot_of(r.method, v.slot)) == of_keys;
    };
    if (!subject.code.parts.contains(start_of(subject.program, r)) ||
        std::ranges::none_of(r.parameters, is_key))
      continue;
    kinds.insert(
        subject.code_of(r.loop ? r.loop->bodies : std::vector{subject.program[r.method].body})
            .writes.empty());
  }
  for (std::size_t i = 1; kinds.size() == 2 && i < subject.arguments.size(); ++i) {
    const std::optional<Expr> rank = m.rank_of(subject.arguments[i]);
    if (!rank || dimensions.of(slot_of(subject.method, syntax::LocalSlot(i))) != of_keys) continue;
    const std::string name =
        subject.task.names.variable(subject.program[subject.method].parameters[i - 1].name);
    const std::size_t k = m.add({.kind = Key::Kind::holds, .name = name}, m.logic.no);
    Exprs places{m.order->rank == *rank};
    for (const Measure& child : m.below) places.push_back(child[k]);
    m.definitions[k] = m.logic.any(places);
    m.sought.push_back(*rank);
  }
}

}  // namespace

// UNFOLD trees/measure                                       ours
//   from   the invariant, whose passes p descend along the links of one class of nodes
//   to     measures M, tests T of a node over its children, and tests R of the whole tree
//   also   one level of induction proves: p(t, a…) is good ⇔ M(t) passes p and meets its guard
//          some pass that the invariant needs visits each link, so the tree is finite
Measured measured(Subject& subject, const Dimensions& dimensions) {
  Measured result{Measures(subject)};
  Measures& m = result.measures;
  if (const auto& keys = subject.task.plan.keys)
    for (const syntax::FieldOf& key : keys->fields) m.path({}, &subject.logic.field(key));
  Passes passes(m);
  guess_passes(passes);
  result.errors = Induction(passes).run();
  if (m.order) state_ranks_of_arguments(m);
  if (m.order) seek_keys(m, dimensions);
  add_lemmas(m);
  prove_separation(m);
  if (m.order) simplify_extremes(m);
  return result;
}

}  // namespace heapsum::unfold::trees
