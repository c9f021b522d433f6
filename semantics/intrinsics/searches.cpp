// SPDX-License-Identifier: Apache-2.0
// Intrinsics that compare and search arrays of characters. A search is a term with a case for each index. Each loop ends as
// soon as its result is known, so that known strings cost what they cost on a JVM.
#include <algorithm>
#include <utility>
#include <vector>

#include "intrinsics/sequence.hpp"
#include "policies/policy.hpp"

namespace heapsum::semantics::intrinsics {

namespace {

enum class Direction : std::uint8_t { forward, backward };

/// The part is in the whole at the index, given that it fits there.
Formula agrees(const Call& call, const Sequence& whole, std::int64_t at, const Sequence& part) {
  guard::Terms& terms = call.s.terms;
  const std::int64_t rest = whole.size() - at;
  const std::int64_t count = whole.is_open()  ? part.size()
                             : part.is_open() ? rest
                                              : std::min(rest, part.size());
  Formula all = guard::yes();
  for (std::int64_t i = 0; i < count && !all.is_false(); ++i) {
    const NumberTerm one = whole[at + i];
    const Formula same = terms.equal(one, part[i]);
    all = terms.both(all, terms.implies(part.has(i), same));
  }
  if (!whole.is_open() || !part.is_open()) return all;
  const auto beyond = std::get<Formula>(fresh(call, syntax::Type::Kind::boolean));
  return terms.both(all, terms.implies(part.has(count), beyond));
}

/// at + the length of the part ≤ the length of the whole, for an index that is not negative.
Formula fits(guard::Terms& terms, const Sequence& whole, NumberTerm at, const Sequence& part) {
  if (!at.is_literal() || !part.length().is_literal())
    return terms.less_equal(part.length(), terms.subtract(whole.length(), at));
  const std::int64_t end = at.value() + part.length().value();
  if (end > whole.size() && !whole.is_open()) return guard::no();
  return end == 0 ? guard::yes() : whole.has(end - 1);
}

struct Search {
  const Sequence& in;
  std::function<Formula(NumberTerm)>
      is_index;  // the result may be this index, which is not negative
  std::function<Formula(std::int64_t)> is_hit;
};
using Hits = std::vector<std::pair<Formula, NumberTerm>>;

/// Adds a hit anywhere beyond the size of an open sequence.
void add_far_hit(const Call& call, const Search& search,
                 const std::function<Formula(NumberTerm)>& is_ahead, Hits& hits) {
  if (!search.in.is_open()) return;
  guard::Terms& terms = call.s.terms;
  const auto far = std::get<NumberTerm>(fresh(call, syntax::Type::Kind::integer));
  Formula is_hit = terms.less(NumberTerm::literal(search.in.size()), far);
  is_hit = terms.both(is_hit, is_ahead(far));
  hits.emplace_back(terms.both(is_hit, search.is_index(far)), far);
}

/// Returns the first hit from an index on in the direction, or -1.
NumberTerm nearest(const Call& call, const Search& search, NumberTerm from, Direction direction) {
  guard::Terms& terms = call.s.terms;
  const bool is_forward = direction == Direction::forward;
  const auto is_ahead = [&](NumberTerm i) {
    return is_forward ? terms.less_equal(from, i) : terms.less_equal(i, from);
  };
  const guard::IntRange starts = bounded_range(call, from);
  Hits hits;
  if (!is_forward) add_far_hit(call, search, is_ahead, hits);
  for (std::int64_t i = is_forward ? std::max<std::int64_t>(starts.least, 0)
                                   : std::min(starts.greatest, search.in.size());
       i >= 0 && i <= search.in.size(); i += is_forward ? 1 : -1) {
    const NumberTerm index = NumberTerm::literal(i);
    Formula is_hit = search.is_index(index);
    if (!is_hit.is_false()) is_hit = terms.both(is_hit, search.is_hit(i));
    if (is_hit.is_false()) continue;
    if (hits.emplace_back(terms.both(is_ahead(index), is_hit), index).first.is_true()) break;
  }
  if (is_forward) add_far_hit(call, search, is_ahead, hits);
  NumberTerm found = NumberTerm::literal(-1);
  for (; !hits.empty(); hits.pop_back())
    found = terms.if_then_else(hits.back().first, hits.back().second, found);
  return found;
}

Formula is_index_of(guard::Terms& terms, const Sequence& in, NumberTerm i) {
  return in.is_open() || !i.is_literal() || i.value() < in.size() ? terms.less(i, in.length())
                                                                  : guard::no();
}

NumberTerm occurrence(const Call& call, Direction direction) {
  const Sequence whole(call, 0), part(call, 2);
  const Search search{whole, [&](NumberTerm i) { return fits(call.s.terms, whole, i, part); },
                      [&](std::int64_t i) { return agrees(call, whole, i, part); }};
  return nearest(call, search, call.number(1), direction);
}

NumberTerm character(const Call& call, Direction direction) {
  guard::Terms& terms = call.s.terms;
  const Sequence in(call, 0);
  const Search search{
      in, [&](NumberTerm i) { return is_index_of(terms, in, i); },
      [&](std::int64_t i) { return is_between(terms, in[i], call.number(2), call.number(3)); }};
  return nearest(call, search, call.number(1), direction);
}

/// A binary search among the rows from `first` up to `end`.
NumberTerm in_rows(const Call& call, const Sequence& table, std::int64_t first, std::int64_t end) {
  if (end - first <= 1) return table[2 * first + 1];
  const std::int64_t middle = (first + end) / 2;
  const Formula is_before = call.s.terms.less(call.number(1), table[2 * middle]);
  if (is_before.is_false()) return in_rows(call, table, middle, end);
  const NumberTerm before = in_rows(call, table, first, middle);
  if (is_before.is_true()) return before;
  return call.s.terms.if_then_else(is_before, before, in_rows(call, table, middle, end));
}

}  // namespace

Returned same_chars(const Call& call) {
  guard::Terms& terms = call.s.terms;
  const Formula identical =
      call.s.policy.tests->same(call.s, call.c, call.reference(0), call.reference(1));
  if (identical.is_true()) return identical;
  const Sequence a(call, 0), b(call, 1);
  const Sequence &known = a.length().is_literal() ? a : b, &other = a.length().is_literal() ? b : a;
  const Formula as_long = terms.equal(a.length(), b.length());
  if (as_long.is_false() || fits(terms, other, NumberTerm{}, known).is_false()) return guard::no();
  const Formula is_equal = terms.both(as_long, agrees(call, other, 0, known));
  // Identity adds nothing here, and as a disjunct it would hide from the solver that the test fixes each character.
  if (known.length().is_literal() && !other.is_open()) return is_equal;
  return terms.either(identical, is_equal);
}

Returned occurs_at(const Call& call) {
  guard::Terms& terms = call.s.terms;
  const Sequence whole(call, 0), part(call, 2);
  const NumberTerm at = call.number(1);
  const auto [least, greatest] = bounded_range(call, at);
  Formula any = guard::no();
  for (std::int64_t i = std::max<std::int64_t>(least, 0); i <= std::min(greatest, whole.size());
       ++i) {
    const NumberTerm index = NumberTerm::literal(i);
    Formula here = fits(terms, whole, index, part);
    if (!here.is_false()) here = terms.both(here, agrees(call, whole, i, part));
    any = terms.either(any, terms.both(terms.equal(at, index), here));
  }
  const Search search{whole, [&](NumberTerm i) { return fits(terms, whole, i, part); }, {}};
  Hits far;
  if (greatest > whole.size())
    add_far_hit(
        call, search, [&](NumberTerm i) { return terms.equal(i, at); }, far);
  return far.empty() ? any : terms.either(any, far[0].first);
}

Returned first_occurrence(const Call& call) { return occurrence(call, Direction::forward); }
Returned last_occurrence(const Call& call) { return occurrence(call, Direction::backward); }
Returned first_between(const Call& call) { return character(call, Direction::forward); }
Returned last_between(const Call& call) { return character(call, Direction::backward); }

Returned mismatch(const Call& call) {
  guard::Terms& terms = call.s.terms;
  const Sequence a(call, 0), b(call, 1);
  const auto is_index = [&](NumberTerm i) {
    const Formula of_a = is_index_of(terms, a, i);
    return terms.both(of_a, is_index_of(terms, b, i));
  };
  const auto differs = [&](std::int64_t i) {
    const NumberTerm of_a = a[i];
    return !terms.equal(of_a, b[i]);
  };
  return nearest(call, {a, is_index, differs}, NumberTerm{}, Direction::forward);
}

Returned look_up(const Call& call) {
  const Sequence table(call, 0);
  if (!table.length().is_literal()) return {};
  return in_rows(call, table, 0, table.size() / 2);
}

}  // namespace heapsum::semantics::intrinsics
