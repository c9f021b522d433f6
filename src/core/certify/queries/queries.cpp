// SPDX-License-Identifier: Apache-2.0
#include "queries/queries.hpp"

#include <algorithm>

#include "queries/linear_integers.hpp"

namespace heapsum::certify {
namespace {

/// The other checks of the path go on after this.
struct NoAnswer : Undecided {
  NoAnswer() : Undecided("Z3 gave no answer within its limit") {}
};

}  // namespace

Queries::Queries(Vocabulary& words, const Options& options, Counts& counts)
    : words_(words), options_(options), counts_(counts) {
  if (options.certificate != nullptr)
    script_ = std::make_unique<Script>(words, prefixes_, *options.certificate, options.subject);
}

void Queries::check_limits() const {
  if (options_.budget.is_over() || (options_.max_work && counts_.work >= *options_.max_work))
    throw Undecided("a limit stopped the run");
}

/// Z3 counts no steps while it takes in a term, and needs time and memory in the square of how deeply its cases nest.
void Queries::charge_terms(std::span<const Term> formulas) {
  constexpr std::uint32_t kCasesOfWork = 2;
  const TermTable& terms = words_.terms;
  const auto charge = [&](Term t) {
    std::uint32_t nested = 0;
    for (const Term operand : terms[t].operands)
      nested = std::max(nested, nested_cases_.at(operand));
    nested_cases_.emplace(t, terms[t].kind == Kind::cases ? nested + 1 : nested);
    counts_.work += 1 + nested / kCasesOfWork;
  };
  for (const Term formula : formulas)
    post_order(
        terms, formula, [&](Term t) { return nested_cases_.contains(t); }, charge);
}

bool Queries::has_sum(std::span<const Term> formulas) {
  const TermTable& terms = words_.terms;
  const auto is_done = [&](Term t) { return has_sum_.contains(t); };
  const auto is_marked = [&](Term t) { return has_sum_.at(t); };
  for (const Term formula : formulas)
    post_order(terms, formula, is_done, [&](Term t) {
      has_sum_.emplace(t, is_sum(terms[t]) || std::ranges::any_of(terms[t].operands, is_marked));
    });
  return std::ranges::any_of(formulas, is_marked);
}

guard::Answer Queries::check(Numbers numbers, Depths depths, std::span<const Term> formulas) {
  check_limits();
  auto& kept = sessions_[{numbers, depths}];
  // Only a session that has answered is put back.
  auto session = std::exchange(kept, nullptr);
  if (!session)
    session = std::make_unique<Z3Session>(words_, numbers, depths, options_.budget,
                                          options_.work_of_query);
  const guard::Answer answer = session->check(formulas);
  if (options_.max_work) counts_.work += session->take_work();
  if (answer == guard::Answer::unknown)
    check_limits();
  else
    kept = std::move(session);
  return answer;
}

guard::Answer Queries::check_in_integers(Depths depths, std::span<const Term> formulas) {
  const guard::Answer ordered = check(Numbers::ordered, depths, formulas);
  if (ordered == guard::Answer::unsat || !has_sum(formulas)) return ordered;
  return check(Numbers::linear, depths, formulas);
}

/// A query that this does not refute is asked twice, so it is given up where those are frequent or hard.
bool Queries::is_refuted_without_depths(std::span<const Term> formulas) {
  constexpr std::uint64_t kFewestDepths = 200, kFirstLosses = 16, kWinsOfLoss = 16;
  if (words_.depths.size() < kFewestDepths ||
      opaque_losses_ >= kFirstLosses + opaque_wins_ / kWinsOfLoss)
    return false;
  const guard::Answer answer = check_in_integers(Depths::opaque, formulas);
  ++(answer == guard::Answer::unsat ? opaque_wins_ : opaque_losses_);
  if (answer == guard::Answer::unknown) opaque_losses_ += kFirstLosses;
  return answer == guard::Answer::unsat;
}

std::optional<semantics::InputHeap> Queries::solve(std::span<const Term> formulas) {
  if (options_.max_work) charge_terms(formulas);
  try {
    if (is_refuted_without_depths(formulas) ||
        check_in_integers(Depths::exact, formulas) == guard::Answer::unsat)
      return std::nullopt;
    const guard::Answer answer = check(Numbers::exact, Depths::exact, formulas);
    if (answer == guard::Answer::unknown) throw NoAnswer();
    if (answer == guard::Answer::unsat) return std::nullopt;
    return sessions_.at({Numbers::exact, Depths::exact})->input();
  } catch (const z3::exception& e) {
    check_limits();
    throw Undecided(std::string("Z3 failed: ") + e.msg());
  }
}

std::optional<semantics::InputHeap> Queries::input_of(Prefix p) {
  return solve(prefixes_.formulas(p));
}

std::optional<semantics::InputHeap> Queries::counterexample(Prefix p, Term claim,
                                                            const Flaw& otherwise) {
  if (claim == kTrue || !asked_.insert(Prefixes::key(p, claim)).second) return std::nullopt;
  std::vector<Term> formulas = prefixes_.formulas(p);
  formulas.push_back(words_.terms.negation(claim));
  const auto write = [&] {
    if (script_)
      script_->write_lemma(p, claim,
                           "path " + std::to_string(otherwise.path) + ", sat if " +
                               std::string(sentence(otherwise.kind)));
  };
  // The query on a path's stated terms repeats these claims, but a path with a flaw gets no such query.
  const bool is_stated =
      otherwise.kind == Flaw::Kind::result || otherwise.kind == Flaw::Kind::final_heap;
  if (!is_stated) write();
  std::optional<semantics::InputHeap> input;
  try {
    input = solve(formulas);
    if (!input) ++counts_.refuted;
  } catch (const NoAnswer& why) {
    ++counts_.open[why.what()];
  }
  if (is_stated && input) write();
  return input;
}

}  // namespace heapsum::certify
