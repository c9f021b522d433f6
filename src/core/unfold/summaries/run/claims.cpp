// SPDX-License-Identifier: Apache-2.0
// Adds the claims of a proof at the exits of the method.
#include "summaries/run/activation.hpp"

namespace heapsum::unfold::trees {

// UNFOLD contents/exit                                       ours
//   from   (F  H)                             the method returns r, or it throws
//   to     for each claim, the goal F ⇒ on_return(S(H), r), or F ⇒ on_throw ∧ S(H) = S(entry)
//   also   a recursion throws only before any write, so the entry states S(H) = S(entry) where it calls one that may throw
void Activation::claim_on_return(const Measure& tree, const Expr& result) {
  if (shared_.claims == nullptr) return;
  const Claims& claims = *shared_.claims;
  Rewriter now(logic_);
  now.put(claims.sums_at_exit, m_.sums_of(tree));
  if (claims.result) now.put(*claims.result, result);
  for (std::size_t i = 0; i < claims.all.size(); ++i) path_.claim(i, now(claims.all[i].on_return));
}

void Activation::claim_unchanged(const Measure& tree) {
  if (shared_.claims == nullptr) return;
  const Expr is_unchanged = m_.are_same(m_.sums_of(shared_.claims->at_entry), m_.sums_of(tree));
  for (std::size_t i = 0; i < shared_.claims->all.size(); ++i) path_.claim(i, is_unchanged);
}

void Activation::claim_on_throw() {
  for (std::size_t i = 0; shared_.claims != nullptr && i < shared_.claims->all.size(); ++i)
    path_.claim(i, shared_.claims->all[i].on_throw);
}

}  // namespace heapsum::unfold::trees
