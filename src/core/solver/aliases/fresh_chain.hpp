// SPDX-License-Identifier: Apache-2.0
// A walk that has followed every reference it found cannot find a new one once it has met an alias. So beyond the bound it is
// on a cycle, and finds no null. These lemmas show that in one pass, where splits would try each pair of tail and cycle.
//
//   new value    t.f differs from all earlier values of f  ⇒  t differs from the base of each earlier read of f
//   followed     t differs from those bases, and each earlier term is one of them  ⇒  fresh(t)
//
// A fresh term is a new value, so the two alternate up the chain of bases. A recursion over a tree reads different fields, and
// has a lemma that goes the same way for any field:
//
//   fresh base   fresh(x.f), and f was read earlier of each older class that x may join  ⇒  fresh(x)
#pragma once

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

/// True if these lemmas make a term before the read `t` fresh and deeper than k. Then the closure has no input.
bool has_too_long_chain(Workspace& ws, const Closure& c, TermId t);

/// What the last lemma says of a representative wherever it is fresh.
struct FreshBases {
  bool is_too_deep = false;
  std::uint32_t splits = 0;  // bases whose aliases it has tried, as a split does
  Why why = 0;               // it is too deep
};
FreshBases fresh_bases(Workspace& ws, const Closure& c, TermId t);

}  // namespace heapsum::solver::aliases
