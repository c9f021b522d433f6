// SPDX-License-Identifier: Apache-2.0
#include "summaries/learn/learner.hpp"

#include <algorithm>

#include "summaries/learn/points.hpp"
#include "summaries/prefix.hpp"

namespace heapsum::unfold::trees {
namespace {

z3::expr_vector vector_of(z3::context& context, const Exprs& all) {
  z3::expr_vector vector(context);
  for (const Expr& e : all) vector.push_back(e);
  return vector;
}

/// The atoms of one use. The model evaluates many of them at once, as the bits of a number.
class Instance {
 public:
  Instance(const Logic& logic, Exprs atoms) : logic_(logic), atoms_(std::move(atoms)) {
    for (std::size_t first = 0; first < atoms_.size(); first += kBits) {
      Exprs bits;
      for (std::size_t i = first; i < std::min(first + kBits, atoms_.size()); ++i)
        bits.emplace_back(
            z3::ite(atoms_[i], logic.number(std::int64_t{1} << (i - first)), logic.number(0)));
      words_.emplace_back(z3::sum(vector_of(logic.context(), bits)));
    }
  }

  [[nodiscard]] Expr formula(const Lemma& lemma) const {
    Exprs literals;
    for (const auto& [atom, value] : lemma)
      literals.push_back(value ? atoms_[atom] : logic_.negated(atoms_[atom]));
    return logic_.any(literals);
  }

  [[nodiscard]] Point point_in(const z3::model& model) const {
    Point point;
    for (std::size_t i = 0; i < words_.size(); ++i)
      point |= Point(model.eval(words_[i], true).get_numeral_uint64()) << (i * kBits);
    return point;
  }

 private:
  static constexpr std::size_t kBits = 60;

  const Logic& logic_;
  Exprs atoms_, words_;
};

class Learner {
 public:
  Learner(Subject& subject, const std::vector<Clause>& clauses, const Predicates& predicates,
          const std::vector<Atoms>& atoms, std::size_t width)
      : subject_(subject),
        logic_(subject.logic),
        clauses_(clauses),
        predicates_(predicates),
        atoms_(atoms),
        width_(width),
        guesses_(predicates.size()),
        states_(clauses.size()) {}

  void guess_each_atom() {
    for (std::size_t p = 0; p < predicates_.size(); ++p)
      for (std::size_t atom = 0; atom < std::min(atoms_[p].all.size(), kMostAtoms); ++atom) {
        guesses_[p].alive.push_back(lemmas_.size());
        lemmas_.push_back({p, {{atom, true}}});
      }
  }

  Result<Solution, Clause::Obligation> run(Lemmas wanted) {
    for (bool is_stable = false; !std::exchange(is_stable, true);)
      for (std::size_t c = 0; c < clauses_.size(); ++c) {
        if (open_claims(c).empty()) continue;
        is_stable = false;
        if (const auto failed = settle(c)) return Failure{*failed};
        if (states_[c].dead && stands(*states_[c].dead)) bury_neighbours(c);
      }
    return solution_of(wanted == Lemmas::needed ? needed() : alive());
  }

 private:
  /// Lemmas have numbers, in the order in which they were guessed. A dropped one never returns.
  using Claim = std::size_t;
  static constexpr Claim kNoFailure = ~Claim{0};
  using Core = std::vector<Claim>;

  struct Guessed {
    std::size_t predicate;
    Lemma lemma;
    bool is_alive = true;
  };
  struct Guess {
    std::vector<Point> reached{};
    std::vector<Claim> alive{};
  };
  struct State {
    std::map<Claim, Core> shown{};      // each with the lemmas that its proof used
    std::optional<Core> dead{};         // these exclude the whole path
    std::vector<Instance> instances{};  // of the uses, and then of the head
  };

  [[nodiscard]] bool stands(const Core& core) const {
    return std::ranges::all_of(core, [&](Claim claim) { return lemmas_[claim].is_alive; });
  }

  [[nodiscard]] std::vector<Claim> open_claims(std::size_t c) const {
    const State& state = states_[c];
    if (state.dead && stands(*state.dead)) return {};
    std::vector<Claim> claims =
        clauses_[c].head ? guesses_[clauses_[c].head->predicate].alive : std::vector<Claim>{};
    if (!clauses_[c].obligations.empty()) claims.push_back(kNoFailure);
    std::erase_if(claims, [&](Claim claim) {
      const auto core = state.shown.find(claim);
      return core != state.shown.end() && stands(core->second);
    });
    return claims;
  }

  void instantiate(std::size_t c) {
    if (!states_[c].instances.empty()) return;
    std::vector<Use> uses = clauses_[c].uses;
    if (clauses_[c].head) uses.push_back(*clauses_[c].head);
    for (const Use& use : uses) {
      Exprs atoms = atoms_[use.predicate].all;
      if (atoms.size() > kMostAtoms) atoms.erase(atoms.begin() + kMostAtoms, atoms.end());
      states_[c].instances.emplace_back(logic_, instances(atoms, predicates_[use.predicate], use));
    }
  }

  [[nodiscard]] Expr breach(std::size_t c, const std::vector<Claim>& claims) const {
    Exprs cases, broken;
    for (const Claim claim : claims)
      if (claim != kNoFailure)
        broken.push_back(logic_.negated(states_[c].instances.back().formula(lemmas_[claim].lemma)));
    if (claims.back() == kNoFailure)
      for (const Clause::Obligation& obligation : clauses_[c].obligations)
        cases.push_back(obligation.fails);
    cases.push_back(logic_.both(clauses_[c].assumed, logic_.any(broken)));
    return logic_.any(cases);
  }

  /// Returns a constant under which the solver has the formula.
  Expr switch_for(const Expr& formula) {
    if (switches_used_ == switches_.size())
      switches_.push_back(logic_.fresh(logic_.yes.get_sort()));
    subject_.facts.add(logic_.implies(switches_[switches_used_], formula));
    return switches_[switches_used_++];
  }

  /// Works on one clause until it has no open claim. Returns an obligation that fails.
  std::optional<Clause::Obligation> settle(std::size_t c) {
    const Clause& clause = clauses_[c];
    instantiate(c);
    told_.become(clause.facts);
    const Scope scope(subject_.facts);
    switches_used_ = 0;
    std::map<Claim, Expr> given;
    for (std::vector<Claim> claims; !(claims = open_claims(c)).empty();) {
      Exprs assumptions;
      std::vector<Claim> assumed;
      for (const Use& use : clause.uses)
        for (const Claim claim : guesses_[use.predicate].alive) {
          if (std::ranges::count(assumed, claim) > 0) continue;
          if (!given.contains(claim)) given.emplace(claim, switch_for(at_all_uses(c, claim)));
          assumptions.push_back(given.at(claim));
          assumed.push_back(claim);
        }
      assumptions.push_back(switch_for(breach(c, claims)));
      const Answer answer = subject_.check(assumptions);
      if (answer == Answer::unknown)
        throw Unproved{Unproved::Kind::limit, "the solver did not answer one of its queries"};
      if (answer == Answer::unsat) {
        note_proof(c, claims, assumptions, assumed);
      } else if (const auto failed = learn_from(c, subject_.facts.model())) {
        return failed;
      }
      subject_.facts.add(!assumptions.back());
    }
    return std::nullopt;
  }

  /// The lemmas that exclude a path often exclude its beginning, and so all the paths that share it.
  void bury_neighbours(std::size_t c) {
    const Clause& dead = clauses_[c];
    const Core core = *states_[c].dead;
    Exprs lemmas;
    for (const Claim claim : core) lemmas.push_back(at_all_uses(c, claim));
    const auto is_same = [](const Use& a, const Use& b) {
      return a.predicate == b.predicate && std::ranges::equal(a.arguments, b.arguments, is);
    };
    std::size_t excluded = dead.facts.size();
    for (std::size_t next = c + 1; next < clauses_.size(); ++next) {
      if (!std::ranges::equal(dead.uses, clauses_[next].uses, is_same)) return;
      if (const std::size_t shared = common_length(dead.facts, clauses_[next].facts);
          shared < excluded) {
        if (open_claims(next).empty()) continue;
        told_.become(
            {dead.facts.begin(), dead.facts.begin() + static_cast<std::ptrdiff_t>(shared)});
        if (subject_.check(lemmas) != Answer::unsat) return;
        excluded = shared;
      }
      states_[next].dead = core;
    }
  }

  [[nodiscard]] Expr at_all_uses(std::size_t c, Claim claim) const {
    Exprs all;
    for (std::size_t u = 0; u < clauses_[c].uses.size(); ++u)
      if (clauses_[c].uses[u].predicate == lemmas_[claim].predicate)
        all.push_back(states_[c].instances[u].formula(lemmas_[claim].lemma));
    return logic_.all(all);
  }

  void note_proof(std::size_t c, const std::vector<Claim>& claims, const Exprs& assumptions,
                  const std::vector<Claim>& assumed) {
    const Exprs used = subject_.facts.core();
    Core core;
    for (std::size_t i = 0; i < assumed.size(); ++i)
      if (is_among(used, assumptions[i])) core.push_back(assumed[i]);
    for (const Claim claim : claims) states_[c].shown[claim] = core;
    if (!is_among(used, assumptions.back())) states_[c].dead = core;
  }

  std::optional<Clause::Obligation> learn_from(std::size_t c, const z3::model& model) {
    const Clause& clause = clauses_[c];
    std::vector<Point> points;
    points.reserve(clause.uses.size());
    for (std::size_t u = 0; u < clause.uses.size(); ++u)
      points.push_back(states_[c].instances[u].point_in(model));
    for (std::size_t width = 0; width <= width_; ++width)
      for (std::size_t u = points.size(); u-- > 0;) {
        Guess& guess = guesses_[clause.uses[u].predicate];
        if (auto lemma = separating(points[u], guess.reached, width)) {
          guess.alive.push_back(lemmas_.size());
          lemmas_.push_back({clause.uses[u].predicate, *std::move(lemma)});
          return std::nullopt;
        }
      }
    for (const Clause::Obligation& obligation : clause.obligations)
      if (is_true_in(model, obligation.fails)) return obligation;
    if (!clause.head)
      throw Unproved{Unproved::Kind::limit, "the solver did not answer one of its queries"};
    Guess& guess = guesses_[clause.head->predicate];
    guess.reached.push_back(states_[c].instances.back().point_in(model));
    for (const Claim claim : guess.alive)
      lemmas_[claim].is_alive = holds_at(lemmas_[claim].lemma, guess.reached.back());
    std::erase_if(guess.alive, [&](Claim claim) { return !lemmas_[claim].is_alive; });
    return std::nullopt;
  }

  [[nodiscard]] std::set<Claim> alive() const {
    std::set<Claim> all;
    for (const Guess& guess : guesses_) all.insert_range(guess.alive);
    return all;
  }

  [[nodiscard]] std::set<Claim> needed() const {
    std::set<Claim> found;
    for (std::vector<Claim> open{kNoFailure}; !open.empty();) {
      const Claim claim = open.back();
      open.pop_back();
      for (std::size_t c = 0; c < clauses_.size(); ++c) {
        const Clause& clause = clauses_[c];
        if (claim == kNoFailure
                ? clause.obligations.empty()
                : !clause.head || clause.head->predicate != lemmas_[claim].predicate)
          continue;
        const State& state = states_[c];
        for (const Claim used :
             state.dead&& stands(*state.dead) ? *state.dead : state.shown.at(claim))
          if (found.insert(used).second) open.push_back(used);
      }
    }
    return found;
  }

  [[nodiscard]] Solution solution_of(const std::set<Claim>& found) const {
    Solution solution(predicates_.size());
    for (const Claim claim : found) {
      const auto& [predicate, lemma, is_alive] = lemmas_[claim];
      Exprs literals;
      for (const auto& [atom, value] : lemma)
        literals.push_back(value ? atoms_[predicate].all[atom]
                                 : logic_.negated(atoms_[predicate].all[atom]));
      solution[predicate].push_back(logic_.any(literals));
    }
    return solution;
  }

  Subject& subject_;
  Logic& logic_;
  const std::vector<Clause>& clauses_;
  const Predicates& predicates_;
  const std::vector<Atoms>& atoms_;
  std::size_t width_;
  std::vector<Guessed> lemmas_;
  std::vector<Guess> guesses_;
  std::vector<State> states_;
  Prefix told_{subject_.facts};
  Exprs switches_;
  std::size_t switches_used_ = 0;
};

}  // namespace

Exprs instances(const Exprs& formulas, const Predicate& predicate, const Use& use) {
  if (formulas.empty()) return {};
  z3::context& context = formulas[0].ctx();
  // Z3 substitutes in one term, so the formulas are the operands of one.
  Exprs operands = formulas;
  operands.emplace_back(context.bool_val(true));
  z3::expr all = z3::mk_and(vector_of(context, operands));
  operands = operands_of(all.substitute(vector_of(context, values_of(predicate.places)),
                                        vector_of(context, use.arguments)));
  operands.pop_back();
  HS_CHECK(operands.size() == formulas.size());
  return operands;
}

// UNFOLD trees/learn                                         ours
//   from   clauses with unknown predicates
//   to     for each predicate, disjunctions of up to three atoms
//   also   they count only after a separate function has checked each clause under them
Result<Solution, Clause::Obligation> learned(Subject& subject, const std::vector<Clause>& clauses,
                                             const Predicates& predicates,
                                             const std::vector<Atoms>& atoms, std::size_t width,
                                             Lemmas wanted) {
  return Learner(subject, clauses, predicates, atoms, width).run(wanted);
}

Solution surviving(Subject& subject, const std::vector<Clause>& clauses,
                   const Predicates& predicates, const std::vector<Atoms>& atoms) {
  Learner learner(subject, clauses, predicates, atoms, 0);
  learner.guess_each_atom();
  return learner.run(Lemmas::all).value();
}

}  // namespace heapsum::unfold::trees
