// SPDX-License-Identifier: Apache-2.0
#include "relations.hpp"

#include <algorithm>
#include <tuple>

namespace heapsum::closure {

namespace {

Relation converse(Relation r) {
  return static_cast<Relation>((r & kLevel) | (r & kLess) << 4 | (r & kGreater) >> 4);
}

bool is_part(Relation r, Relation of) { return (r & other_than(of)) == 0; }

/// Returns the relations of x to z that remain if x has `a` to y, and y has `b` to z.
Relation composed(Relation a, Relation b) {
  if (a == kSame || b == kSame) return a == kSame ? b : a;
  Relation all = kAnyRelation;
  for (const Relation strict : {kLess, kGreater}) {
    const Relation weak = strict | kLevel;
    if (is_part(a | b, weak)) all &= is_part(a, strict) || is_part(b, strict) ? strict : weak;
  }
  for (const Relation alike : {kLevel, kEqual}) {
    if (is_part(a | b, alike)) all &= alike;
    if ((is_part(a, alike) && (b & alike) == 0) || (is_part(b, alike) && (a & alike) == 0))
      all &= other_than(alike);
  }
  return all;
}

}  // namespace

std::size_t Relations::add() {
  pairs_.resize(pairs_.size() + size_, kAnyRelation);
  return size_++;
}

Relation Relations::between(std::size_t a, std::size_t b) const {
  if (a == b) return kSame;
  return a > b ? pairs_[place(a, b)] : converse(pairs_[place(b, a)]);
}

bool Relations::narrow(std::size_t a, std::size_t b, Relation to) {
  std::vector<std::tuple<std::size_t, std::size_t, Relation>> pending;
  const auto require = [&](std::size_t x, std::size_t y, Relation r) {
    if (!is_part(between(x, y), r)) pending.emplace_back(x, y, r);
  };
  for (require(a, b, to); !pending.empty();) {
    const auto [x, y, allowed] = pending.back();
    pending.pop_back();
    const Relation now = between(x, y) & allowed;
    if (now == 0) return false;
    if (now == between(x, y)) continue;
    pairs_[place(std::max(x, y), std::min(x, y))] = x > y ? now : converse(now);
    for (std::size_t z = 0; z < size_; ++z) {
      require(x, z, composed(now, between(y, z)));
      require(z, y, composed(between(z, x), now));
    }
  }
  return true;
}

Relations Relations::among(const std::vector<std::size_t>& values) const {
  Relations some;
  some.size_ = values.size();
  for (std::size_t a = 0; a < values.size(); ++a)
    for (std::size_t b = 0; b < a; ++b)
      some.pairs_.push_back(std::max(values[a], values[b]) < size_ ? between(values[a], values[b])
                                                                   : kAnyRelation);
  return some;
}

bool Relations::implies(const Relations& other) const {
  return std::ranges::equal(pairs_, other.pairs_, is_part);
}

}  // namespace heapsum::closure
