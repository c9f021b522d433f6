// SPDX-License-Identifier: Apache-2.0
#include "loop_prover.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

#include "formulas/substitution.hpp"
#include "sentences.hpp"

namespace heapsum::prover {

/// One try of one closed form.
class LoopProver::Attempt {
 public:
  enum class End : std::uint8_t { proved, guess_again, no_guess, makes_symbols };

  Attempt(LoopProver& prover, const LoopToProve& task, ClosedForm& form)
      : prover_(prover), task_(task), form_(form) {}

  End run() {
    const State& entry = task_.loop.entry;
    if (const End base = compare(entry, form_.at(kZero)); base != End::proved) return base;
    if (form_.free_columns().empty() && !add_history()) return End::makes_symbols;
    head_ = form_.at(n_).state;
    const Time begin = m_.now();
    back_ = task_.iterate(head_);
    if (back_.is_dead) return End::proved;
    if (carries_new_symbol(head_, back_, begin, m_)) return End::makes_symbols;
    const GuessedState next = form_.at(t_.sum(n_, t_.number(1)));
    if (!admits_kinds(head_, back_, next, m_))
      return form_.widen_kinds(head_, back_) ? End::guess_again : End::no_guess;
    find_invariants();
    return compare(back_, next);
  }

  /// Makes the invariants facts, which they are once the closed form is proved.
  std::vector<std::string> conclude() {
    std::vector<std::string> sentences = sentences_of(form_, task_.names, task_.name_of_field);
    for (Invariant& one : invariants_) {
      if (!one.guess.text.empty() && !std::ranges::contains(sentences, one.guess.text))
        sentences.push_back(one.guess.text);
      one.rule.anchor = n_;
      p_.solver.add(std::move(one.rule));
    }
    invariants_.clear();
    if (task_.role != LoopToProve::Role::of_assumed_invariant || went_on_ == kNoTerm)
      return sentences;
    prover_.clauses_.append_range(clauses_in(went_on_, j_, p_));
    for (const ClosedForm::Part& part : form_.parts())
      if (part.form == ClosedForm::Part::Form::cursor)
        prover_.visited_.push_back({reached_, n_, j_, form_.value_at(part, j_)});
    return sentences;
  }

  // PROVE prove/termination                                    ours
  //   from   a history that excludes the last iteration number, or a number that each iteration moves in one direction
  //   to     a loop that ends
  //   also   the number is a variable or a difference of two, and is compared after it has wrapped
  bool ends() {
    if (back_.is_dead) return true;
    std::vector<std::pair<Term, Term>> numbers;
    bool has_free = !form_.free_columns().empty();
    for (const ClosedForm::Part& part : form_.parts()) {
      has_free |= part.form == ClosedForm::Part::Form::free;
      if (!part.place.is_reference && !part.place.sort.is_bool)
        numbers.emplace_back(part.place.in(head_, m_).term, part.place.in(back_, m_).term);
    }
    const Term goes_on = m_.paths.reached(back_);
    if (went_on_ != kNoTerm &&
        p_.solver.refutes(t_.both(goes_on, t_.at_most(t_.number(kEndless), n_))))
      return true;
    const auto falls = [&](Term before, Term after) {
      return p_.solver.refutes(t_.both(goes_on, t_.at_most(before, after)));
    };
    for (const auto& [before, after] : numbers)
      if (falls(before, after) || falls(after, before)) return true;
    const auto gap_closes = [&](const auto& both) {
      const auto& [a, b] = both;
      return a != b && falls(t_.minus(a.first, b.first), t_.minus(a.second, b.second));
    };
    return has_free &&
           std::ranges::any_of(std::views::cartesian_product(numbers, numbers), gap_closes);
  }

  /// Returns the state of a run that never leaves the loop.
  [[nodiscard]] State endless() const {
    State s = back_;
    m_.paths.assume(s, t_.at_most(t_.number(kEndless), n_));
    return s;
  }

 private:
  /// A loop that has more iterations than any walk has nodes counts as endless.
  static constexpr Wide kEndless = kMostSteps / 2;

  struct Invariant {
    LoopGuess guess;
    Rule rule{};
  };

  [[nodiscard]] std::vector<const Rule*> premises() const {
    return invariants_ | std::views::transform([](const Invariant& one) { return &one.rule; }) |
           std::ranges::to<std::vector>();
  }

  End compare(const State& real, const GuessedState& guessed) {
    const Differences found = differences(real, guessed, m_);
    const auto model = p_.solver.model_of(t_.both(m_.paths.reached(real), found.any), premises());
    if (!model) return End::proved;
    return form_.replace_refuted(real, guessed, found, *model) ? End::guess_again : End::no_guess;
  }

  // PROVE prove/history                                        ours
  //   from   the path condition of an iteration from S(j) back to the head
  //   to     the rule that it holds for each j < N, wherever the loop is reached
  //   also   a free variable has its next value at j + 1
  bool add_history() {
    const State start = form_.at(j_).state;
    const Time begin = m_.now();
    const State back = task_.loop.trial(start);
    if (!back.is_dead && carries_new_symbol(start, back, begin, m_)) return false;
    went_on_ = m_.paths.reached(back);
    Term step = went_on_;
    std::vector<Term> mentions;
    for (const ClosedForm::Part& part : form_.parts()) {
      mentions.append_range(part.course.mentions);
      if (part.form != ClosedForm::Part::Form::free || back.is_dead) continue;
      step = t_.both(step, t_.equal(form_.value_at(part, t_.sum(j_, t_.number(1))),
                                    part.place.in(back, m_).term));
      t_.add_fact(
          n_,
          {t_.implies(reached_, t_.equal(t_.apply(part.symbol, {kZero}), part.place.first.term))});
    }
    Rule rule = p_.rule_of(j_, step, [&t = t_, reached = reached_, n = n_](Term j) {
      return t.both(reached, t.less(j, n));
    });
    t_.add_fact(n_, {rule.instance(t_.sum(n_, t_.number(-1)))});
    rule.anchor = n_;
    rule.points = turning_points();
    // The history of an asserted invariant only bounds N. All that it could say of the nodes is known of the input.
    if (task_.role >= LoopToProve::Role::of_asserted_invariant) rule.triggers.clear();
    for (const ClosedForm::Part& part : form_.parts())
      if (part.course.steps != kNoTerm)
        rule.points.push_back(t_.floor(part.course.steps, part.step));
    rule.mentions = std::move(mentions);
    p_.solver.add(std::move(rule));
    return true;
  }

  /// Returns the iterations near which a test of a number changes its result.
  std::vector<Term> turning_points() {
    std::vector<Term> all{kZero};
    for (const Term term : subterms(t_, went_on_, t_[j_].time)) {
      const Node test = t_[term];
      if (test.op != Op::equal && test.op != Op::at_most) continue;
      auto [moving, fixed, unused] = test.operands;
      if (occurs_in(t_, j_, fixed)) std::swap(moving, fixed);
      // A number reaches the end of its type only if no other test has ended the loop.
      const bool is_end_of_type = t_.is_constant(fixed) && (t_[fixed].constant >= INT32_MAX ||
                                                            t_[fixed].constant <= INT32_MIN);
      if (occurs_in(t_, j_, fixed) || t_[moving].op == Op::apply || t_[moving].sort.is_reference ||
          is_end_of_type)
        continue;
      for (const Term point : p_.solutions(moving, j_, fixed))
        for (const Term near : {point, t_.sum(point, t_.number(1))})
          if (!std::ranges::contains(all, near)) all.push_back(near);
    }
    return all;
  }

  /// Houdini [houdini]. A guess is dropped if some model breaks it, and the others hold once no model is left.
  void find_invariants() {
    const auto is_free = [](const auto& part) { return part.form == ClosedForm::Part::Form::free; };
    if (form_.free_columns().empty() && std::ranges::none_of(form_.parts(), is_free)) return;
    for (LoopGuess& guess : guesses_for(task_.loop, form_, prover_.clauses_, task_.names, p_))
      invariants_.push_back({std::move(guess)});
    drop_broken(task_.loop.entry, false);
    for (auto& [guess, rule] : invariants_) {
      const Term claim = t_.implies(reached_, guess.holds(head_));
      rule = guess.variable == kNoTerm
                 ? Rule{.instance = [claim](Term) { return claim; }, .points = {kZero}}
                 : p_.rule_of(guess.variable, claim, [](Term) { return kTrue; });
    }
    drop_broken(back_, true);
  }

  void drop_broken(const State& s, bool assumes_them) {
    std::map<Term, Term> arbitrary;
    std::vector<Term> claims;
    for (const auto& [guess, rule] : invariants_) {
      claims.push_back(guess.holds(s));
      if (guess.variable == kNoTerm) continue;
      const auto [at, is_new] = arbitrary.try_emplace(guess.variable);
      if (is_new) at->second = t_.fresh(t_[guess.variable].sort, m_.tick());
      claims.back() = Substitution(t_, {*at})(claims.back());
    }
    while (!claims.empty()) {
      const Term all = std::ranges::fold_left(claims, kTrue, std::bind_front(&Terms::both, &t_));
      const auto model = p_.solver.model_of(t_.both(m_.paths.reached(s), t_.no(all)),
                                            assumes_them ? premises() : std::vector<const Rule*>{},
                                            Instances::Depth::shallow);
      if (!model) return;
      const std::size_t before = claims.size();
      for (auto n = std::ssize(claims); n-- > 0;)
        if (!(*model)(claims[static_cast<std::size_t>(n)])) {
          claims.erase(claims.begin() + n);
          invariants_.erase(invariants_.begin() + n);
        }
      if (claims.size() == before) throw GiveUp{"a model does not fit its query"};
    }
  }

  LoopProver& prover_;
  const LoopToProve& task_;
  ClosedForm& form_;
  Positions& p_ = prover_.p_;
  Memory& m_ = p_.m;
  Terms& t_ = p_.t;
  const Term reached_ = m_.paths.reached(task_.loop.entry);
  const Term n_ = t_.fresh({false, {0, kMostSteps}}, m_.tick());
  const Term j_ = t_.fresh({false, {0, kMostSteps}}, m_.tick());
  Term went_on_ = kNoTerm;  // of the iteration j, if the loop has a history
  State head_, back_;
  std::vector<Invariant> invariants_;
};

ProvedLoop LoopProver::prove(const LoopToProve& task) {
  constexpr int kMostAttempts = 16;
  ClosedForm form(task.loop, p_);
  for (int n = 0; n < kMostAttempts; ++n) {
    Attempt attempt(*this, task, form);
    const Attempt::End end = attempt.run();
    if (end == Attempt::End::proved) {
      ProvedLoop proved{.sentences = attempt.conclude()};
      // An assumed invariant that does not end admits no input.
      if (!task.may_be_endless && task.role != LoopToProve::Role::of_assumed_invariant &&
          !attempt.ends())
        proved.obstacle = "may not end";
      if (task.may_be_endless) proved.endless = attempt.endless();
      return proved;
    }
    task.undo();
    if (end == Attempt::End::makes_symbols) return {"makes an object in each iteration"};
    if (end == Attempt::End::no_guess) break;
  }
  return {"has a state that is not a known function of the iteration"};
}

Term LoopProver::was_checked(Term node) {
  Terms& t = p_.t;
  Term some = kFalse;
  for (const Visited& cursor : visited_)
    for (const Term iteration : p_.solutions(cursor.node, cursor.variable, node)) {
      Substitution at(t, {{cursor.variable, iteration}});
      const Term went_on = t.both(at.fits(), t.less(iteration, cursor.iterations));
      some =
          t.either(some, t.both(t.both(cursor.reached, went_on), t.equal(at(cursor.node), node)));
    }
  return some;
}

}  // namespace heapsum::prover
