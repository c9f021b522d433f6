// SPDX-License-Identifier: Apache-2.0
#include "aliases/branches.hpp"

#include <algorithm>

#include "aliases/fresh_chain.hpp"

namespace heapsum::solver::aliases {
namespace {

/// True if one guard negates the other, or if they give one integer different values.
bool exclude_each_other(const guard::Terms& terms, Formula a, Formula b) {
  if (a == !b) return true;
  if (a == b || a.negated() || b.negated()) return false;
  const guard::FormulaNode x = terms.node(a), y = terms.node(b);
  return x.kind == guard::FormulaKind::equal && y.kind == x.kind && x.right == y.right &&
         x.left.is_literal() && y.left.is_literal() && !x.left.is_float() && x.left != y.left;
}

}  // namespace

Why Branches::list(const Split& split, std::vector<Branch>& branches) const {
  using enum Split::Kind;
  const std::ptrdiff_t begin = std::ssize(branches);
  Why why = split.why;
  switch (split.kind) {
    case read_over_write: why |= list_writes(split, branches); break;
    case alias: why |= list_aliases(split, branches); break;
    case depth: return why | list_aliases(split, branches);  // a later term can be deeper
    case select: why |= list_cases(split.term, branches); break;
    case atom: branches.insert(branches.end(), {1, 0}); break;
    case implied: branches.push_back(1); break;
    case none:
    case conflict:
    case out_of_work: HS_CHECK(false);
  }
  const auto liked = like_ == nullptr
                         ? branches.end()
                         : std::find_if(branches.begin() + begin, branches.end(),
                                        [&](Branch branch) { return is_liked(split, branch); });
  if (liked != branches.end()) std::rotate(branches.begin() + begin, liked, liked + 1);
  std::reverse(branches.begin() + begin, branches.end());
  return why;
}

std::optional<Branch> Branches::first(const Split& split) const {
  if (split.kind == Split::Kind::depth && can_be_deep(split.term, split)) return split.term;
  if (split.kind != Split::Kind::read_over_write || split.last != kAtEntry) return std::nullopt;
  const auto is_written = [&](const Closure& c) {
    return c[c.find(split.term)].has.intersects(ws_.bases(split.from));
  };
  if (is_written(c_) || (like_ != nullptr && is_written(*like_))) return std::nullopt;
  return kAtEntry;
}

/// The first branch passes all writes that it can, since keeping objects apart constrains nothing else.
Why Branches::list_writes(const Split& split, std::vector<Branch>& branches) const {
  Why why = 0;
  const TermId x = c_.find(split.term, why);
  const std::size_t begin = branches.size();
  branches.push_back(split.last);
  for (WriteId w = split.from; (w = c_.next_hit(x, w, split.last, why)) != split.last;
       w = ws_.view.before(w)) {
    if (Why same = 0; c_.find(ws_.view.base_of(w), same) == x) {
      branches[begin] = w;
      return why | same;
    }
    if (!cannot_meet(split, w, why)) branches.push_back(w);
  }
  return why;
}

/// True if the write has another base than the read, or a value that the read is known not to yield.
bool Branches::cannot_meet(const Split& split, WriteId w, Why& why) const {
  const auto differ = [&](TermId a, TermId b, Why links) {
    const TermId x = c_.find(a, links), y = c_.find(b, links);
    if (x == y || !c_.differ_in_content(x, y, links)) return false;
    why |= links;
    return true;
  };
  return differ(split.term, ws_.view.base_of(w), 0) ||
         (split.cause != kNullTerm && differ(split.cause, std::get<TermId>(ws_.view.write(w).value),
                                             ws_.why[split.cause].position));
}

/// An access at a symbolic index makes a select for each element, so the case of one mostly decides its neighbours. Each other case
/// would cost a check of the numbers.
Why Branches::list_cases(TermId select, std::vector<Branch>& branches) const {
  constexpr std::ptrdiff_t kNeighbours = 32;
  const auto end = std::ranges::lower_bound(ws_.view.selects, select),
             begin = end - std::min(kNeighbours, end - ws_.view.selects.begin());
  Why why = 0;
  const auto& cases = *ws_.view.terms[select].cases;
  // A case that fixes the index decides all its other selects, so it comes first.
  const bool is_reversed =
      cases[0].guard.negated() && ws_.indices.first_with_index(select) != kNullTerm;
  for (Branch i = 0; i < cases.size(); ++i) {
    const Branch one = is_reversed ? static_cast<Branch>(cases.size()) - 1 - i : i;
    const auto excludes = [&](TermId other) {
      const std::uint32_t chosen = c_[other].position;
      return chosen != kAbsent && exclude_each_other(ws_.formulas, cases[one].guard,
                                                     (*ws_.view.terms[other].cases)[chosen].guard);
    };
    if (const auto other = std::find_if(begin, end, excludes); other != end) {
      why |= ws_.why[*other].position;
    } else {
      branches.push_back(one);
    }
  }
  return why;
}

Why Branches::list_aliases(const Split& split, std::vector<Branch>& branches) const {
  Why why = 0;
  for (TermId y = 0; y <= split.term; ++y) {
    if (!ws_.kinds.overlap(ws_.view.terms[y].kinds, ws_.view.terms[split.term].kinds)) continue;
    if (!can_be_deep(y, split)) continue;
    if (!c_.is_representative(y)) {
      why |= ws_.why[y].link;
    } else if (y == split.term || !c_.differ_in_content(y, split.term, why)) {
      branches.push_back(y);
    }
  }
  return why;
}

/// A split for a scope asks for no depth, and then none has been computed.
bool Branches::can_be_deep(TermId y, const Split& split) const {
  return split.from == 0 || overflow_.deepest_if_fresh(y) >= split.from;
}

bool Branches::is_liked(const Split& split, Branch branch) const {
  if (split.kind == Split::Kind::select) return (*like_)[split.term].position == branch;
  if (split.kind == Split::Kind::alias)
    return branch != split.term && like_->find(split.term) == branch;
  return split.kind == Split::Kind::read_over_write && branch != split.last &&
         like_->find(split.term) == like_->find(ws_.view.base_of(branch));
}

bool Branches::take(const Split& split, Branch branch, Why level) {
  using enum Split::Kind;
  ws_.work += 2;
  switch (split.kind) {
    case read_over_write: return meet(split, branch, level);
    case select: return c_.choose(split.term, branch, level);
    case alias: {
      const FreshBases bases = fresh_bases(ws_, c_, branch);
      alias_splits_ += bases.splits;
      if (bases.is_too_deep) return ws_.fail(level | bases.why);
      [[fallthrough]];
    }
    case depth: return c_.assume({Fact::Form::is, split.term, branch}, level);
    case atom:
    case implied: return c_.assume(branch == 1 ? split.fact : ws_.view.negation(split.fact), level);
    case none:
    case conflict:
    case out_of_work: break;
  }
  HS_CHECK(false);
}

/// The read misses the writes after `hit`, and meets that one unless it is the end of the split's range.
bool Branches::meet(const Split& split, WriteId hit, Why level) {
  const bool is_reference = split.cause != kNullTerm;
  if (hit == split.last)
    return c_.miss(split.term, split.from, hit, level) &&
           (!is_reference || c_.advance_to(split.cause, hit, level));
  // The value comes first: the path has often tested it, and merging the bases can merge two whole lists.
  const guard::Write& write = ws_.view.write(hit);
  if (is_reference && !c_.resolve(split.cause, std::get<TermId>(write.value),
                                  level | ws_.why[split.cause].position))
    return false;
  return c_.merge(split.term, write.place.base, level) &&
         c_.miss_until(split.term, split.from, hit, level);
}

}  // namespace heapsum::solver::aliases
