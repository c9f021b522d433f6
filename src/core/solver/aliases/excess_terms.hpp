// SPDX-License-Identifier: Apache-2.0
// The terms of a path that may be new objects beyond a bound. One pass, without a split, rules most terms out by this lemma:
//
//   open holder   fresh(t.f) ⇒ t = y for a fresh y whose field f no earlier term has read, and depth(t.f) = depth(y) + 1
//
// Otherwise t.f is that earlier read or a written value. So after an invariant has read a whole structure, no read is a candidate.
#pragma once

#include <cstdint>
#include <optional>
#include <vector>

#include "aliases/closure.hpp"

namespace heapsum::solver::aliases {

/// Returns the kinds that the term has if it is a new object, and counts towards the scope.
KindSet fresh_kinds(Workspace& ws, const Closure& c, TermId t,
                    std::optional<guard::Signature::Scope> scope = std::nullopt);

class ExcessTerms {
 public:
  explicit ExcessTerms(Workspace& ws) : ws_(ws) {}

  /// Returns the candidates for the scope, or else for k. The likeliest come first.
  std::vector<TermId> of(const Closure& c, std::optional<guard::Signature::Scope> scope);

 private:
  /// A term that may be fresh.
  struct Holder {
    std::uint32_t depth = kAbsent;  // at most; kAbsent if the term is never fresh
    std::uint32_t plain_depth = 0;  // if all its bases are fresh; 0 if they cannot be
    std::uint64_t read_fields = 0;  // those with an id under 64
  };
  /// The holders of some kinds whose field was unread when the list was last visited.
  struct OpenList {
    guard::FieldId field = kAbsent;
    KindSet kinds = kNoKind;
    std::vector<TermId> members{};
    TermId end = 0;  // it has taken in the terms before this one
  };

  Holder holder_at(const Closure& c, TermId t);
  [[nodiscard]] bool is_open(TermId y, guard::FieldId field) const;
  OpenList& open_list(guard::FieldId field, KindSet kinds);

  Workspace& ws_;
  std::vector<Holder> holders_;  // by term
  std::vector<OpenList> lists_;
};

}  // namespace heapsum::solver::aliases
