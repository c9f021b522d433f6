// SPDX-License-Identifier: Apache-2.0
// Follows one arbitrary key q and one arbitrary value w through a tree. Nothing constrains them, so a proof holds of all entries.
//
// If keys are distinct, one sum says whether some node has the key q, and another whether some node has both q and w. If they may
// repeat, one sum counts the nodes with q. Keys count as equal if their ranks are.
#pragma once

#include <heapsum/contents/question.hpp>

#include "summaries/invariant/measures.hpp"

namespace heapsum::unfold::trees {

/// The nodes are not plainly the entries. It ends the attempt.
struct NotCovered {
  std::string reason;
};

class FollowedEntry {
 public:
  enum class Values : std::uint8_t { any, never_null };

  /// Adds the sums to the measures, and guesses of their lemmas. `never_null` also adds a test to the invariant.
  FollowedEntry(Measures& m, const contents::Entries& entries, Values of_nodes);

  /// These take the sums of a tree, or of any other set of nodes.
  [[nodiscard]] static Expr has_key(const Exprs& sums) { return Measures::is_positive(sums[0]); }
  /// If the key is there, it has this value.
  [[nodiscard]] Expr maps_to(const Exprs& sums, const Expr& to) const;

  /// These return a key or value that the code passes around as a node would hold it. A box counts as its number.
  [[nodiscard]] std::optional<Expr> as_key(const Expr& given, syntax::Type type) const;
  [[nodiscard]] std::optional<Expr> as_value(const Expr& given, syntax::Type type) const;
  /// Requires: the key is as a node holds it.
  [[nodiscard]] Expr rank_of(const Expr& held) const;

  Subject& subject;
  Logic& logic;
  const std::size_t key;  // among the keys of the measures, like the value
  const Expr key_formal, rank;
  const bool may_repeat;
  const Expr q;
  std::optional<std::size_t> value{};
  std::optional<Expr> w{};
  const Values values;

 private:
  void add_guesses(Measures& m) const;
  [[nodiscard]] std::optional<Expr> as_field(const Expr& like, const Expr& given,
                                             syntax::Type type) const;
};

/// The tests of the invariant leave the field only one value, as they do with a height or a size.
bool follows_from_invariant(const Measures& m, const syntax::FieldOf& f);

}  // namespace heapsum::unfold::trees
