// SPDX-License-Identifier: Apache-2.0
// A layout is an abstraction function: it reads a sequence from an object in any heap. The invariant alone chooses it, so all
// methods of a class get the same ones. That choice is not trusted, since each statement names its layout.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "container.hpp"

namespace heapsum::prover {

/// The new sequence as a function of the old one.
struct Edit {
  enum class Kind : std::uint8_t { none, insert, erase, replace, reverse, clear };

  Kind kind = Kind::none;
  Term at = kZero;
  std::function<Term(Value stored)> is_new{};  // the element is the one to insert

  [[nodiscard]] Term length_after(Terms& t, Term length) const;
  /// Returns the old index of an element that is not new.
  [[nodiscard]] Term source_of(Terms& t, Term index, Term length) const;
};

struct Layout {
  struct Capacity {
    std::function<Term(const Logs& heap, Value object)> most;
    std::string name;
  };
  /// Returns conditions of which each holds if the object in this heap lacks the edited sequence. So one refutation is a proof.
  using Mismatches =
      std::function<std::vector<Term>(const Layout&, const Logs& heap, Value object, const Edit&)>;

  std::string name;  // it continues "the elements are"
  syntax::Type type;
  std::vector<ColumnId> columns;  // all that it reads
  Term length;                    // in the input, as are the elements
  std::function<Value(Term index)> element;
  Mismatches mismatches;
  std::vector<Capacity> capacities{};  // the invariant keeps the length within each

  /// The stored value is the element that the edited sequence has at the index.
  [[nodiscard]] Term is_expected(Terms& t, const Edit& edit, Term index, Value stored) const;
};

/// Takes the number of walks that the invariant has made.
std::vector<Layout> layouts_of_lists(Container& c, std::size_t walks, syntax::FieldOf key);
std::vector<Layout> layouts_of_arrays(Container& c);

}  // namespace heapsum::prover
