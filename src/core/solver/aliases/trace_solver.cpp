// SPDX-License-Identifier: Apache-2.0
// The queries of guard::TraceOracle as goals for the portfolio.
#include <heapsum/solver/traces.hpp>

#include <bit>

#include "aliases/excess_terms.hpp"
#include "aliases/larger_input.hpp"
#include "aliases/survey.hpp"
#include "grace.hpp"

namespace heapsum::solver::aliases {
namespace {

using guard::Answer;
using guard::Literal;
using guard::Path;
using guard::Trace;

class TraceSolver final : public Solver, public guard::TraceOracle {
 public:
  TraceSolver(guard::Terms& terms, const ChainOptions& options)
      : terms_(terms), options_(options), ws_(terms), exploring_(ws_, terms, options) {}

  guard::Verdict ask(const Path& path, Formula goal) override {
    return stages_->chain->ask(path, goal);
  }
  void about(std::uint32_t place) override { stages_->chain->about(place); }
  std::vector<bool> refutes(const Path& path, std::span<const Formula> goals) override {
    return stages_->chain->refutes(path, goals);
  }
  TraceOracle* traces() override { return this; }
  [[nodiscard]] const Stats& stats() const override {
    stats_ = exploring_.chain->stats() + exploring_.portfolio.stats();
    stats_.counted_work += ws_.work / kWorkOfUnit;
    return stats_;
  }

  guard::TraceView& view() override { return ws_.view; }
  TermId representative(Trace& trace, TermId t) override { return memo_of(trace).root->find(t); }
  KindSet kinds(Trace& trace, TermId t) override {
    const Closure& root = *memo_of(trace).root;
    return root[root.find(t)].kinds;
  }
  bool are_apart(Trace& trace, TermId a, TermId b) override {
    const Closure& root = *memo_of(trace).root;
    const TermId x = root.find(a), y = root.find(b);
    Why why = 0;
    return x != y && root.are_apart(x, y, why);
  }
  WriteId next_hit(Trace& trace, TermId t, WriteId w) override {
    const Closure& root = *memo_of(trace).root;
    Why why = 0;
    const TermId x = root.find(t);
    for (; (w = root.next_hit(x, w, kAtEntry, why)) != kAtEntry; w = ws_.view.before(w))
      if (const TermId y = root.find(ws_.view.base_of(w)); y == x || !root.are_distinct(x, y))
        break;
    return w;
  }
  const guard::TraceView::Read* last_read(Trace& trace, TermId t, guard::FieldId field) override {
    const Closure& root = *memo_of(trace).root;
    if (root[t].has_members == 0) return ws_.view.last_read(field, t);
    return ws_.view.last_read(field, t, [&](TermId base) { return root.find(base) == t; });
  }
  bool contradicts(Trace& trace, std::span<const Fact> facts) override {
    Memo& memo = memo_of(trace);
    if (facts.size() == 1 && facts[0].form == Fact::Form::same) {
      const TermId x = memo.root->find(facts[0].a), y = memo.root->find(facts[0].b);
      if (Why why = 0; x != y && memo.root->differ_in_content(x, y, why)) return true;
    }
    return portfolio().refutes(memo, {facts});
  }

  std::array<Branch, 2> decide(Trace trace, const Path& path, Formula f) override {
    Memo& memo = memo_of(trace);
    const std::optional<Fact> fact = ws_.view.fact_of(f);
    if (const Shares shares = fact ? surveyed_sides(memo, *fact) : Shares{}; !shares.empty())
      return branches_of(std::move(trace), path, f, shares);
    std::array<Half, 2> sides{Half{f, path}, Half{!f, path}};
    for (Half& side : sides) {
      if (fact) {
        side.fact = side.formula == f ? *fact : ws_.view.negation(*fact);
        continue;
      }
      // Aliases only add constraints, so a side that fails with each read as a value of its own needs no closure.
      guard::Verdict alone = ask(path, side.formula);
      if (!alone.may_hold()) return only(side.formula != f, {Answer::sat, std::move(trace), path});
      side.is_in_doubt = alone.answer == Answer::unknown;
      side.path = path.with(side.formula, std::move(alone.model));
    }
    for (Half& side : sides) side.trace.newest = guard::linked(Literal{side.formula}, trace.newest);
    if (Half* side = forced_side(memo, sides)) {
      std::get<Literal>(side->trace.newest->entry).role = Literal::Role::forced;
      if (side->found.model) forget_goal(own(side->found.model));
      Branch one = branch(*side, std::move(trace.memo), Answer::sat);
      if (side->fact) look_for_cycle(one, *side->fact);
      return only(side->formula == f, std::move(one));
    }
    portfolio().before_fork(memo);
    std::shared_ptr<void> copy = std::make_shared<Memo>(memo);
    return {branch(sides[0], std::move(copy), sides[0].answer()),
            branch(sides[1], std::move(trace.memo), sides[1].answer())};
  }

  std::vector<Side> classify(Trace trace, const Path& path, const Classification& by) override {
    Memo& memo = memo_of(trace);
    if (memo.is_contradictory) return {};
    const Shares shares = survey().classify(memo, by.term, by.parts);
    std::vector<Side> sides;
    sides.reserve(shares.size());
    for (const Share& share : shares) {
      Side& side = sides.emplace_back(Side{share.part, shares.size() == 1, {.path = path}});
      take_share(side.branch, trace, shares, share);
      side.branch.trace.newest = guard::linked(
          literal_of(by.atom, shares), guard::linked(by.definition(share.part), trace.newest));
    }
    return sides;
  }

  KindSet kinds_within_bounds(Trace& trace, TermId t) override {
    Memo& memo = memo_of(trace);
    const TermId x = memo.root->find(t);
    const KindSet known = (*memo.root)[x].kinds;
    if (memo.is_contradictory || ws_.kinds[known].size() == 1) return known;
    const KindSet surveyed = ws_.kinds.meet(known, survey().kinds(memo, x));
    return surveyed != kNoKind ? surveyed : known;
  }

  Answer admits(Trace& trace, std::span<const Fact> facts) override {
    Memo& memo = memo_of(trace);
    const Outcome found = portfolio().solve(memo, {facts});
    if (found.model && (facts.empty() || stages_ != &exploring_)) memo.witness = found.model;
    return answer_of(found);
  }

  Answer exceeds_bounds(Trace& trace) override {
    Memo& memo = memo_of(trace);
    const TermId t = ws_.view.term_count() - 1;
    std::array facts{Fact{Fact::Form::is, t, t},
                     Fact{Fact::Form::among, t, ws_.view.terms[t].place.access->all.fresh}};
    Answer answer = Answer::unsat;
    const std::uint32_t k = ws_.view.signature.k;
    if (portfolio().search().may_exceed_k(*memo.root, t))
      answer = answer_of(
          portfolio().solve(memo, {.facts = facts, .beyond = Goal::Beyond::k, .term = t, .k = k}));
    const KindSet fresh = facts[1].b;
    for (const guard::Signature::Scope scope : ws_.view.signature.scopes) {
      facts[1].b = ws_.kinds.inputs_of_class(fresh, scope.of);
      if (answer == Answer::unsat && facts[1].b != kNoKind && scope.most < t)
        answer = answer_of(portfolio().solve(
            memo, {.facts = facts, .beyond = Goal::Beyond::scope, .term = t, .scope = scope}));
    }
    return answer;
  }

  Answer admits_larger(Trace trace, std::optional<guard::Signature::Scope> scope) override {
    const std::vector<TermId> candidates = excess_terms_.of(*memo_of(trace).root, scope);
    if (candidates.empty()) return Answer::unsat;
    restate_forced_tests(ws_.view, trace);
    Memo& memo = memo_of(trace);
    if (memo.is_contradictory || portfolio().refutes(memo, {})) return Answer::unsat;
    return answer_of(larger_input(ws_, portfolio().search(), *memo.root, {candidates, scope}));
  }

  std::optional<Numbers> numbers(Trace& trace) override {
    const Outcome found = portfolio().solve(memo_of(trace), {});
    if (!found.model) return std::nullopt;
    return portfolio().search().numbers().images.substituted(*found.model);
  }

  void set_reporting(bool is_reporting) override {
    if (is_reporting == (stages_ != &exploring_)) return;
    if (!is_reporting) {
      grace_.pause();
    } else if (const auto budget = grace_.resume()) {
      ChainOptions options = options_;
      options.limits.budget = *budget;
      reporting_ = std::make_unique<Stages>(ws_, terms_, options);
    }
    stages_ = is_reporting ? reporting_.get() : &exploring_;
    std::swap(ws_.work, other_work_);
  }

 private:
  struct Stages {
    Stages(Workspace& ws, guard::Terms& terms, const ChainOptions& options)
        : chain(make_chain(terms, options)), portfolio(ws, terms, options), survey(ws, portfolio) {}
    std::unique_ptr<Solver>
        chain;  // for the tests as they stand, with each read as a value of its own
    Portfolio portfolio;
    Survey survey;
  };
  /// One side of a test.
  struct Half {
    Formula formula;
    Path path;
    std::optional<Fact> fact{};
    Trace trace{};
    bool is_in_doubt = false;
    Outcome found{};
    std::vector<Case> cases{};  // that admit only this side

    [[nodiscard]] Goal goal() const {
      return fact ? Goal{.facts = {&*fact, 1}} : Goal{.with_test = &trace};
    }
    [[nodiscard]] Answer answer() const { return is_in_doubt ? Answer::unknown : answer_of(found); }
  };

  Portfolio& portfolio() { return stages_->portfolio; }
  Survey& survey() { return stages_->survey; }

  Memo& memo_of(Trace& trace) {
    ws_.view.follow(trace);
    auto* memo = static_cast<Memo*>(trace.memo.get());
    return trace.memo.use_count() == 1 && memo->root->is_current() ? *memo : renewed_memo(trace);
  }

  [[gnu::noinline]] Memo& renewed_memo(Trace& trace) {
    if (!trace.memo) {
      const auto all = ClosurePtr::make(ws_);
      Memo first{all, all};
      first.cases.push({ClosurePtr::make(*all, ws_.bytes_of_cases)});
      trace.memo = std::make_shared<Memo>(std::move(first));
    }
    if (trace.memo.use_count() > 1)
      trace.memo = std::make_shared<Memo>(*static_cast<Memo*>(trace.memo.get()));
    Memo& memo = *static_cast<Memo*>(trace.memo.get());
    while (!bring_up(memo.root)) memo.is_contradictory = true;
    return memo;
  }

  static bool is_on_kinds(const Fact& f) { return f.form == Fact::Form::among || f.b == kNullTerm; }

  /// Part 0 is where the fact holds. Returns no side unless a survey decides it.
  Shares surveyed_sides(Memo& memo, const Fact& fact) {
    if (!is_on_kinds(fact) || memo.is_contradictory ||
        (memo.survey.forks_left == 0 && memo.survey.term != fact.a))
      return {};
    const KindSet all = ws_.view.terms[fact.a].kinds,
                  named = fact.form == Fact::Form::among ? fact.b : kOnlyNull,
                  others = ws_.kinds.minus(all, named);
    return survey().divide(
        memo, fact.a,
        fact.form == Fact::Form::apart ? std::array{others, named} : std::array{named, others});
  }

  static Literal literal_of(Formula f, const Shares& shares) {
    return {f, shares.size() == 1 ? Literal::Role::forced : Literal::Role::test};
  }

  /// Gives the side its answer and its notes. The last one takes the trace's own.
  static void take_share(Branch& side, Trace& trace, const Shares& shares, const Share& share) {
    side.answer = shares.size() == 1 ? Answer::sat : share.answer;
    side.trace.memo = &share == &shares.back()
                          ? std::move(trace.memo)
                          : std::make_shared<Memo>(*static_cast<Memo*>(trace.memo.get()));
    Memo& memo = *static_cast<Memo*>(side.trace.memo.get());
    if (share.witness) memo.witness = share.witness;
    if (!share.cases.empty()) memo.cases = share.cases;
  }

  std::array<Branch, 2> branches_of(Trace trace, const Path& path, Formula f,
                                    const Shares& shares) {
    std::array sides{Branch{.path = path}, Branch{.path = path}};
    for (const Share& share : shares) {
      const Formula own = share.part == 0 ? f : !f;
      take_share(sides[share.part], trace, shares, share);
      sides[share.part].trace.newest = guard::linked(literal_of(own, shares), trace.newest);
      if (shares.size() == 1) look_for_cycle(sides[share.part], *ws_.view.fact_of(own));
    }
    return sides;
  }

  void look_for_cycle(Branch& only, const Fact& forced) {
    if (forced.form == Fact::Form::apart && forced.b == kNullTerm && only.answer == Answer::sat &&
        is_far_beyond_k(forced.a))
      state_forced_alias(only.trace, forced.a);
  }

  /// True at 4, 8, 16 … fields beyond k. A walk that gets there is on a cycle, and a long one pays for few tries.
  /// Behind a write the depth is a poor estimate, and a known object need not have known fields.
  [[nodiscard]] bool is_far_beyond_k(TermId t) const {
    const std::uint32_t depth = ws_.view.of_term[t].deepest, k = ws_.view.signature.k;
    return ws_.view.terms[t].place.after == kAtEntry && depth > k && depth - k >= 4 &&
           std::has_single_bit(depth - k);
  }

  /// Appends t = y for the oldest y that is not null, and equals t on every input. A walk around a cycle then meets known terms, and asks nothing.
  /// Models only rule candidates out, and an exact query confirms one, so the result does not depend on earlier queries.
  void state_forced_alias(Trace& trace, TermId t) {
    if (!memo_of(trace).root->is_representative(t)) return;
    if (const std::optional<TermId> y = survey().oldest_alias(memo_of(trace), t)) {
      if (*y != t)
        ws_.view.append(trace, Literal{append_equation(trace, t, *y), Literal::Role::forced});
      return;
    }
    ClosurePtr model = portfolio().solve(memo_of(trace), {}).model;
    for (TermId y = 1; model && y < t; ++y) {
      if (model->find(y) != model->find(t) || ws_.kinds.overlap(kinds(trace, y), kOnlyNull))
        continue;
      Trace longer = trace;
      const Formula atom = append_equation(longer, t, y);
      const std::array apart{Fact{Fact::Form::apart, t, y}};
      Outcome found = portfolio().solve(memo_of(longer), {apart});
      if (found.form == Outcome::Form::nothing) {
        ws_.view.append(longer, Literal{atom, Literal::Role::forced});
        trace = std::move(longer);
        return;
      }
      model = std::move(found.model);
      ws_.view.follow(trace);
    }
  }

  Formula append_equation(Trace& trace, TermId a, TermId b) {
    const Formula atom = terms_.symbol(guard::BoolSymbol(ws_.view.bools.size()));
    ws_.view.append(trace, guard::Symbol{.form = guard::Symbol::Form::atom,
                                         .value = atom,
                                         .fact = {Fact::Form::same, a, b}});
    return atom;
  }

  /// The view does not list a forced test, so a model of it must not count it.
  void forget_goal(Closure& model) const {
    const auto count = static_cast<std::uint32_t>(ws_.view.tests.size());
    model.checked.count = std::min(model.checked.count, count);
    model.checked.open_end = std::min(model.checked.open_end, count);
  }

  /// Case splits may still refute a test that the chain left open, but they ask it again in each case. A caller that grants
  /// only a brief effort has spent its work on the first try.
  [[nodiscard]] bool is_given_up(const Half& side) const {
    const unsigned effort = options_.limits.effort;
    return side.is_in_doubt && effort != 0 && effort <= 2 * kBriefEffort;
  }

  /// Returns the other side if one has no input.
  Half* forced_side(Memo& memo, std::array<Half, 2>& sides) {
    const auto by = [&](const auto& stage) -> Half* {
      for (const std::size_t i : {0U, 1U}) {
        if (sides[i].found.is_decided() || is_given_up(sides[i])) continue;
        ws_.indices.advise(sides[i].path.model());
        sides[i].found = stage(sides[i], sides[1 - i]);
        if (sides[i].found.form == Outcome::Form::nothing) return &sides[1 - i];
      }
      return nullptr;
    };
    const auto few_cases = [&](Half& side, Half& other) {
      Goal goal = side.goal();
      goal.needs_model = false;
      memo.cases.push_all(side.cases);
      return portfolio().by_few_cases(memo, goal, other.cases);
    };
    const auto at_once = [&](Half& side, Half&) { return portfolio().at_once(memo, side.goal()); };
    const auto in_turns = [&](Half& side, Half& other) {
      memo.cases.push_all(side.cases);
      Outcome found = portfolio().in_turns(memo, side.goal(), other.cases);
      if (found.form == Outcome::Form::nothing && side.fact && is_on_kinds(*side.fact))
        memo.survey.renew();
      return found;
    };
    Half* forced = memo.has_few_cases ? by(few_cases) : nullptr;
    if (forced == nullptr) forced = by(at_once);
    return forced != nullptr ? forced : by(in_turns);
  }

  static Branch branch(Half& side, std::shared_ptr<void> notes, Answer answer) {
    Memo& memo = *static_cast<Memo*>(notes.get());
    if (side.found.model) memo.witness = std::move(side.found.model);
    memo.cases.push_all(side.cases);
    return {memo.is_contradictory ? Answer::unsat : answer,
            {std::move(side.trace.newest), std::move(notes)},
            std::move(side.path)};
  }

  static std::array<Branch, 2> only(bool holds, Branch side) {
    Branch none{.path = side.path};
    return holds ? std::array{std::move(side), std::move(none)}
                 : std::array{std::move(none), std::move(side)};
  }

  guard::Terms& terms_;
  ChainOptions options_;
  Workspace ws_;
  ExcessTerms excess_terms_{ws_};
  Stages exploring_;
  Grace grace_{options_.limits.budget};
  std::unique_ptr<Stages> reporting_;
  Stages* stages_ = &exploring_;
  std::uint64_t other_work_ = 0;
  mutable Stats stats_;
};

}  // namespace
}  // namespace heapsum::solver::aliases

namespace heapsum::solver {

std::unique_ptr<Solver> make_trace_solver(guard::Terms& terms, const ChainOptions& options) {
  return std::make_unique<aliases::TraceSolver>(terms, options);
}

}  // namespace heapsum::solver
