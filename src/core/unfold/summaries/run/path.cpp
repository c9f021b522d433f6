// SPDX-License-Identifier: Apache-2.0
#include "summaries/run/path.hpp"

namespace heapsum::unfold::trees {

Exprs values_of(const Places& places) {
  Exprs all;
  for (const Place& place : places) all.insert(all.end(), place.values.begin(), place.values.end());
  return all;
}

void Path::explore(Subject& subject, std::vector<Clause>& clauses,
                   const std::function<void(Path&)>& code) {
  constexpr std::size_t kMostClauses = 4'000;
  Exploration all{subject, clauses};
  do {
    if (clauses.size() > kMostClauses || subject.facts.is_stopped())
      throw Unproved{Unproved::Kind::limit, "the method has too many paths"};
    Path path(all);
    try {
      code(path);
    } catch (const End&) {
    }
    path.end_clause(std::nullopt);
    while (!all.decisions.empty() && !all.decisions.back().has_other_side) all.decisions.pop_back();
    if (!all.decisions.empty()) all.decisions.back() = {false, false};
  } while (!all.decisions.empty());
}

void Path::end() { throw End{}; }

Expr Path::fresh(const Expr& like) {
  const unsigned sort = like.get_sort().id();
  Exprs& pool = all_.constants[sort];
  if (used_[sort] == pool.size()) pool.push_back(logic_.fresh(like.get_sort()));
  return pool[used_[sort]++];
}

Expr Path::known(const Expr& condition) {
  if (is(condition, logic_.yes) || is(condition, logic_.no)) return condition;
  if (const auto value = values_.find(condition); value != values_.end())
    return logic_.truth(value->second);
  const Z3_decl_kind kind = kind_of(condition);
  if (kind != Z3_OP_AND && kind != Z3_OP_OR && kind != Z3_OP_NOT && kind != Z3_OP_ITE)
    return condition;
  if (const auto cached = known_.find(condition); cached != known_.end()) return cached->second;
  Exprs parts = operands_of(condition);
  for (Expr& part : parts) part = known(part);
  Expr rest = kind == Z3_OP_AND   ? logic_.all(parts)
              : kind == Z3_OP_OR  ? logic_.any(parts)
              : kind == Z3_OP_NOT ? logic_.negated(parts[0])
                                  : logic_.choose(parts[0], parts[1], parts[2]);
  if (const auto value = values_.find(rest); value != values_.end())
    rest = logic_.truth(value->second);
  return known_.emplace(condition, rest).first->second;
}

void Path::note(const Expr& formula, bool value) {
  if (kind_of(formula) == Z3_OP_NOT) return note(formula.arg(0), !value);
  if (kind_of(formula) == (value ? Z3_OP_AND : Z3_OP_OR))
    for (const Expr& part : operands_of(formula)) note(part, value);
  values_.emplace(formula, value);
}

bool Path::may_hold(const Expr& condition) {
  all_.told.become(facts_);
  return all_.subject.check({condition}) != Answer::unsat;
}

bool Path::decide(const Expr& condition) {
  const Expr open = known(condition);
  if (is(open, logic_.yes) || is(open, logic_.no)) return is(open, logic_.yes);
  if (decided_ == all_.decisions.size()) {
    const bool side = may_hold(open);
    all_.decisions.push_back({side, side && may_hold(logic_.negated(open))});
  }
  const bool side = all_.decisions[decided_++].side;
  facts_.push_back(side ? open : logic_.negated(open));
  note(open, side);
  note(condition, side);
  known_.clear();
  return side;
}

Expr Path::chosen(Expr e) {
  while (kind_of(e) == Z3_OP_ITE) e = e.arg(decide(e.arg(0)) ? 1 : 2);
  return e;
}

void Path::define(const Expr& fact) {
  if (is(fact, logic_.yes)) return;
  facts_.push_back(fact);
  if (kind_of(fact) != Z3_OP_NOT) return;
  note(fact, true);
  known_.clear();
}

void Path::assume(const Expr& fact) {
  end_clause(std::nullopt);
  define(fact);
}

void Path::assume(Use use) {
  end_clause(std::nullopt);
  uses_.push_back(std::move(use));
}

void Path::suppose(const Expr& condition) { supposed_.push_back(condition); }

void Path::fail_if(const Expr& condition, std::string what) {
  const Expr fails = logic_.both(logic_.all(supposed_), known(condition));
  if (!is(fails, logic_.no)) obligations_.push_back({fails, std::move(what), at});
}

void Path::claim(std::size_t number, const Expr& condition) {
  const Expr fails = logic_.both(logic_.all(supposed_), known(logic_.negated(condition)));
  if (!is(fails, logic_.no)) breaches_.emplace_back(number, fails);
}

/// An earlier path has the clauses that end among the repeated decisions.
void Path::end_clause(std::optional<Use> head) {
  if (decided_ >= repeated_ && (head || !obligations_.empty() || !breaches_.empty()))
    all_.clauses.push_back(
        {facts_, uses_, obligations_, logic_.all(supposed_), std::move(head), breaches_});
  obligations_.clear();
  breaches_.clear();
  for (const Expr& condition : std::exchange(supposed_, {})) define(condition);
}

}  // namespace heapsum::unfold::trees
