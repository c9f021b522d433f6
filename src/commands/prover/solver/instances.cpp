// SPDX-License-Identifier: Apache-2.0
#include "instances.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <unordered_map>
#include <unordered_set>

#include <fmt/format.h>

#include "model_values.hpp"

namespace heapsum::prover {

// PROVE prove/instances                                      ours
//   from   a model of the formula and of some instances
//   to     the same query with the instances that the model violates, of the earliest generation that has any
//   also   the terms of an instance trigger the next generation, whether or not it was added
class Instances::Query {
 public:
  Query(Instances& owner, std::span<const Rule* const> premises, Depth depth)
      : o_(owner), z3_(*owner.z3_), candidates_(std::to_underlying(depth)) {
    for (const Rule& rule : o_.rules_) offer(rule);
    for (const Rule* rule : premises) offer(*rule);
  }

  std::optional<Model> model_of(Term formula) {
    solver_.add(!z3_.is_allocated(z3_.object(0)));
    assume(formula, 0);
    z3::expr_vector with_bound(z3_.context());
    with_bound.push_back(z3_.translated(o_.bound_));
    if (auto model = refined(with_bound)) return model;
    if (!o_.needs_bound_ && !solver_.unsat_core().empty())
      o_.needs_bound_ = z3_.has_model(solver_, z3::expr_vector(z3_.context()));
    return {};
  }

 private:
  static constexpr std::size_t kMostInstances = 600, kMostCandidates = 4000;

  struct Candidate {
    const Rule* rule;
    Term value;
    Term instance = kNoTerm;
    bool is_added = false;
  };

  void offer(const Rule& rule) {
    if (rule.anchor == kNoTerm)
      activate(rule, 0);
    else
      anchored_[rule.anchor].push_back(&rule);
  }

  void activate(const Rule& rule, std::size_t generation) {
    for (const Rule::Trigger& trigger : rule.triggers) {
      triggers_[trigger.symbol].emplace_back(&rule, &trigger);
      for (const auto& [application, since] : applications_[trigger.symbol])
        suggest(rule, trigger.values(o_.t_[application]), std::max(since, generation));
    }
    suggest(rule, rule.points, generation);
    for (const Term mentioned : rule.mentions) meet(mentioned, generation);
  }

  void suggest(const Rule& rule, const std::vector<Term>& values, std::size_t generation) {
    for (const Term value : values)
      if (generation < candidates_.size() && suggested_.emplace(&rule, value).second)
        candidates_.at(generation).push_back({&rule, value});
  }

  /// Visits the terms of the formula and of their facts.
  void meet(Term formula, std::size_t generation) {
    for (std::vector waiting{formula}; !waiting.empty();) {
      const Term term = waiting.back();
      waiting.pop_back();
      if (!met_.insert(term).second) continue;
      const Node node = o_.t_[term];
      waiting.append_range(node.operands);
      for (const Fact& fact : o_.t_.facts_of(term)) waiting.push_back(fact.formula);
      if (node.op != Op::apply) continue;
      const Symbol symbol(static_cast<std::size_t>(node.constant));
      applications_[symbol].emplace_back(term, generation);
      for (const auto& [rule, trigger] : triggers_[symbol])
        suggest(*rule, trigger->values(node), generation);
      if (const auto rules = anchored_.extract(term))
        for (const Rule* rule : rules.mapped()) activate(*rule, generation);
    }
  }

  void assume(Term formula, std::size_t generation) {
    z3_.add_facts({formula}, solver_);
    solver_.add(z3_.translated(formula));
    meet(formula, generation);
  }

  std::optional<Model> refined(const z3::expr_vector& assumed) {
    for (const std::size_t before = added_; z3_.has_model(solver_, assumed);) {
      const auto values = std::make_shared<ModelValues>(o_.t_, z3_, solver_.get_model());
      const bool is_final = added_ - before > kMostInstances || !add_violated(*values);
      o_.meter_.spend_in_solver(values->size());
      if (is_final) return [values](Term formula) { return values->of(formula) != 0; };
    }
    return {};
  }

  /// Of the candidates that have one value in the model, it tries only the first.
  bool add_violated(ModelValues& model) {
    std::set<std::pair<const Rule*, Wide>> tried;
    for (std::size_t generation = 0; generation < candidates_.size(); ++generation) {
      std::vector<Term> violated, satisfied;
      for (Candidate& c : candidates_.at(generation)) {
        if (c.is_added || !tried.emplace(c.rule, model.of(c.value)).second) continue;
        if (c.instance == kNoTerm) c.instance = c.rule->instance(c.value);
        c.is_added = model.of(c.instance) == 0;
        (c.is_added ? violated : satisfied).push_back(c.instance);
      }
      for (const Term instance : violated) assume(instance, generation + 1);
      added_ += violated.size();
      if (!violated.empty()) return true;
      for (const Term instance : satisfied)
        if (suggested_.size() < kMostCandidates) meet(instance, generation + 1);
    }
    return false;
  }

  Instances& o_;
  ReferenceTranslation& z3_;
  z3::solver solver_ = z3_.new_solver();
  std::unordered_map<Term, std::vector<const Rule*>> anchored_;
  std::unordered_map<Symbol, std::vector<std::pair<const Rule*, const Rule::Trigger*>>> triggers_;
  std::unordered_map<Symbol, std::vector<std::pair<Term, std::size_t>>> applications_;
  std::unordered_set<Term> met_{kNoTerm};
  std::set<std::pair<const Rule*, Term>> suggested_;
  std::vector<std::vector<Candidate>> candidates_;  // by generation
  std::size_t added_ = 0;
};

Instances::Instances(Terms& terms, Meter& meter)
    : t_(terms), meter_(meter), z3_(std::make_unique<ReferenceTranslation>(terms, meter)) {}

Instances::~Instances() = default;

std::optional<Instances::Model> Instances::model_of(Term formula,
                                                    std::span<const Rule* const> premises,
                                                    Depth depth) {
  if (formula == kFalse) return {};
  try {
    return Query(*this, premises, depth).model_of(formula);
  } catch (const z3::exception& e) {
    throw GiveUp{fmt::format("the solver failed: {}", e.msg())};
  }
}

}  // namespace heapsum::prover
