// SPDX-License-Identifier: Apache-2.0
#include "aliases/ways.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

Why Ways::list(const Debt& debt, const Closure* like, std::vector<Way>& ways) const {
  const std::ptrdiff_t first = std::ssize(ways);
  Why why = debt.why;
  switch (debt.form) {
    case Debt::Form::read: why |= list_writes(debt, ways); break;
    case Debt::Form::identity: why |= list_aliases(debt, ways); break;
    case Debt::Form::deep: return why | list_aliases(debt, ways);
    case Debt::Form::select:
      for (Way one = 0; one < ws_.view.terms[debt.term].cases->size(); ++one) ways.push_back(one);
      break;
    case Debt::Form::fact: ways.insert(ways.end(), {1, 0}); break;
    case Debt::Form::consequence: ways.push_back(1); break;
    case Debt::Form::none:
    case Debt::Form::conflict: HS_CHECK(false);
  }
  const auto liked =
      like == nullptr ? ways.end() : std::find_if(ways.begin() + first, ways.end(), [&](Way way) {
        return is_way_of(*like, debt, way);
      });
  if (liked != ways.end()) std::rotate(ways.begin() + first, liked, liked + 1);
  std::reverse(ways.begin() + first, ways.end());
  return why;
}

/// The first way passes all writes that it can.
Why Ways::list_writes(const Debt& debt, std::vector<Way>& ways) const {
  Why why = 0;
  const TermId x = c_.find(debt.term, why);
  const std::size_t first = ways.size();
  ways.push_back(debt.last);
  for (WriteId w = debt.from; (w = c_.next_hit(x, w, debt.last, why)) != debt.last;
       w = ws_.view.before(w)) {
    if (Why same = 0; c_.find(ws_.view.write(w).place.base, same) == x) {
      ways[first] = w;
      return why | same;
    }
    ways.push_back(w);
  }
  return why;
}

Why Ways::list_aliases(const Debt& debt, std::vector<Way>& ways) const {
  Why why = 0;
  for (TermId y = 0; y <= debt.term; ++y) {
    if (!ws_.kinds.overlap(ws_.view.terms[y].kinds, ws_.view.terms[debt.term].kinds)) continue;
    if (debt.from > 0 && overflow_.deepest_if_fresh(y) < debt.from) continue;
    if (!c_.is_representative(y)) {
      why |= ws_.why[y].link;
    } else if (y == debt.term || !c_.are_apart(y, debt.term, why)) {
      ways.push_back(y);
    }
  }
  return why;
}

bool Ways::is_way_of(const Closure& like, const Debt& debt, Way way) const {
  if (debt.form == Debt::Form::select) return like.nodes[debt.term].position == way;
  if (debt.form == Debt::Form::identity) return way != debt.term && like.find(debt.term) == way;
  return debt.form == Debt::Form::read && way != debt.last &&
         like.find(debt.term) == like.find(ws_.view.write(way).place.base);
}

bool Ways::take(const Debt& debt, Way way, Why level) {
  ws_.work += 2;
  switch (debt.form) {
    case Debt::Form::read: return meet(debt, way, level);
    case Debt::Form::select: {
      const Way one = way;
      return c_.choose(debt.term, one, level);
    }
    case Debt::Form::identity:
    case Debt::Form::deep: return c_.assume({Fact::Form::is, debt.term, way}, level);
    case Debt::Form::fact:
    case Debt::Form::consequence:
      return c_.assume(way == 1 ? debt.fact : ws_.view.negation(debt.fact), level);
    case Debt::Form::none:
    case Debt::Form::conflict: break;
  }
  HS_CHECK(false);
}

bool Ways::meet(const Debt& debt, WriteId hit, Why level) {
  const bool is_reference = debt.cause != kNullTerm;
  if (hit != debt.last) {
    const guard::Write& write = ws_.view.write(hit);
    if (!c_.merge(debt.term, write.place.base, level)) return false;
    if (is_reference && !c_.resolve(debt.cause, std::get<TermId>(write.value),
                                    level | ws_.why[debt.cause].position))
      return false;
  }
  for (WriteId w = debt.from; w > hit; w = ws_.view.before(w), ++ws_.work)
    if (!c_.separate(debt.term, ws_.view.write(w).place.base, level)) return false;
  if (hit != debt.last || !is_reference) return true;
  ws_.set(c_.nodes[debt.cause].position, hit);
  ws_.add(ws_.why[debt.cause].position, level);
  return c_.advance(debt.cause);
}

}  // namespace heapsum::solver::aliases
