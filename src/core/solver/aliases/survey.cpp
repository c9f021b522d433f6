// SPDX-License-Identifier: Apache-2.0
#include "aliases/survey.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

bool Survey::visit(Memo& memo, TermId t) {
  SurveyNotes& notes = memo.survey;
  if (notes.forks_left == 0 || memo.is_contradictory ||
      ws_.view.of_term[t].deepest <= ws_.view.signature.k)
    return false;
  seen_.clear();  // an allocation that failed may have left some
  if (!portfolio_.survey(memo, t, seen_)) {
    notes.forks_left = 0;
    return false;
  }
  notes.term = t;
  notes.kinds = kNoKind;
  for (const Case& c : seen_) notes.kinds = ws_.kinds.join(notes.kinds, c.kinds(t));
  return true;
}

KindSet Survey::kinds(Memo& memo, TermId t) {
  if (memo.survey.term == t) return memo.survey.kinds;
  if (!visit(memo, t)) return kNoKind;
  memo.cases.push_all(seen_);
  return memo.survey.kinds;
}

std::optional<TermId> Survey::oldest_alias(Memo& memo, TermId t) {
  if (!visit(memo, t)) return std::nullopt;
  const Closure& root = *memo.root;
  const TermId y = seen_[0].closure->find(t);
  const auto agrees = [&](const Case& c) { return c.closure->find(t) == y; };
  const bool is_alias = y == t || (!ws_.kinds.overlap(root[root.find(y)].kinds, kOnlyNull) &&
                                   std::ranges::all_of(seen_, agrees));
  const bool is_oldest = is_alias && portfolio_.sweep().forces_no_older_alias(seen_[0], t);
  memo.cases.push_all(seen_);
  return is_oldest ? std::optional(y) : std::nullopt;
}

std::optional<std::size_t> Survey::only_part(KindSet kinds, std::span<const KindSet> parts) {
  for (std::size_t i = 0; i < parts.size(); ++i)
    if (ws_.kinds.meet(kinds, parts[i]) == kinds) return i;
  return std::nullopt;
}

Shares Survey::divide(Memo& memo, TermId t, std::span<const KindSet> parts) {
  SurveyNotes& notes = memo.survey;
  std::optional<std::size_t> forced =
      notes.term == t ? only_part(notes.kinds, parts) : std::nullopt;
  if (forced) return notes.renew(), Shares{{*forced}};
  if (!visit(memo, t)) return {};
  forced = only_part(notes.kinds, parts);
  Shares shares = forced ? Shares(1, Share{*forced}) : divide_seen(memo, parts);
  if (forced || shares.empty()) memo.cases.push_all(seen_);
  seen_.clear();
  if (shares.size() == 1) notes.renew();
  if (shares.size() > 1 && !memo.has_few_cases) --notes.forks_left;
  return shares;
}

Shares Survey::divide_seen(const Memo& memo, std::span<const KindSet> parts) {
  Shares shares;
  KindSet left = memo.survey.kinds;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (!ws_.kinds.overlap(left, parts[i])) continue;
    left = ws_.kinds.minus(left, parts[i]);
    const Fact fact{Fact::Form::among, memo.survey.term, parts[i]};
    // The path has an input, so the last side has one if no other does.
    if (left == kNoKind && shares.empty()) return {{.part = i, .cases = seen_among(fact)}};
    if (std::optional<Share> share = share_of(memo, fact))
      shares.emplace_back(*std::move(share)).part = i;
  }
  return shares;
}

CaseList Survey::seen_among(Fact fact) {
  CaseList cases;
  for (std::size_t i = seen_.size(); i-- > 0;)
    if (ws_.kinds.overlap(seen_[i].kinds(fact.a), fact.b)) cases.push(seen_[i]);
  return cases;
}

/// Returns nothing if no case admits the fact.
std::optional<Share> Survey::share_of(const Memo& memo, Fact fact) {
  const Goal goal{.facts = {&fact, 1}, .needs_model = false};
  for (CaseList cases = seen_among(fact); !cases.empty(); cases.pop()) {
    const Outcome found = portfolio_.in_case(cases.front(), goal);
    if (found.form == Outcome::Form::nothing) continue;
    if (found.form == Outcome::Form::model)
      return Share{.witness = cases.front().closure, .cases = std::move(cases)};
    Memo own = memo;
    own.cases = std::move(cases);
    Outcome last = portfolio_.solve(own, {goal.facts});
    if (last.form == Outcome::Form::nothing) break;
    return Share{
        .answer = answer_of(last), .witness = std::move(last.model), .cases = std::move(own.cases)};
  }
  return std::nullopt;
}

Shares Survey::classify(Memo& memo, TermId t, std::span<const KindSet> parts) {
  Shares shares = divide(memo, t, parts);
  if (!shares.empty()) return shares;
  for (std::size_t i = 0; i < parts.size(); ++i) {
    if (i + 1 == parts.size() && shares.empty()) return {{i}};
    const std::array fact{Fact{Fact::Form::among, t, parts[i]}};
    Outcome found = portfolio_.at_once(memo, {fact});
    if (!found.is_decided()) {
      std::vector<Case> passed;
      found = portfolio_.in_turns(memo, {fact}, passed);
      memo.cases.push_all(passed);
      if (found.form == Outcome::Form::nothing) memo.survey.renew();
    }
    if (found.form != Outcome::Form::nothing)
      shares.push_back({i, answer_of(found), std::move(found.model)});
  }
  if (shares.size() > 1) portfolio_.before_fork(memo);
  return shares;
}

}  // namespace heapsum::solver::aliases
