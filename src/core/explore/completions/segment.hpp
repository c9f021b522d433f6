// SPDX-License-Identifier: Apache-2.0
// What a part of a way through an invariant has seen of the input, to be held against what a path has seen of it. Both are given as
// states of a lazy policy at the entry (Machine::start_again), and are matched by where they found things.
#pragma once

#include <cstdint>
#include <vector>

#include <heapsum/semantics/machine.hpp>

#include "completions/shape.hpp"

namespace heapsum::explore {

class Segment {
 public:
  Segment(const semantics::Machine& machine, const semantics::Config& input);

  /// Could one input have the references of both? False only where it could not.
  [[nodiscard]] bool has_shape_of(const semantics::Config& other) const;
  /// What the segment asks of the numbers and bools that the other has read, in the other's symbols; false where the shapes differ.
  [[nodiscard]] guard::Formula condition_on(const semantics::Config& other,
                                            guard::Terms& terms) const;
  /// Adds the fields on which has_shape_of depends.
  void add_fields(ReadFields& read) const;

 private:
  /// What a field or a parameter holds. Objects are numbered as they are met, so a holder comes before its fields.
  struct Seen {
    enum class Kind : std::uint8_t { null, not_null, object, boolean, number };
    std::size_t holder, slot;
    Kind kind = Kind::null;
    std::size_t what = 0;  // the number of the object, or of the symbol
  };
  static constexpr std::size_t kParameters = ~std::size_t{0};  // as a holder

  /// `on_symbol(seen, value)` is told of each number and bool that both have read.
  template <typename OnSymbol>
  bool matches(const semantics::Config& other, const OnSymbol& on_symbol) const;

  std::size_t given_;                          // objects that are there from the start
  std::vector<semantics::ClassId> classes_{};  // of the objects
  std::vector<Seen> seen_{};
  std::vector<guard::Formula> conjuncts_{};  // those on numbers and bools
};

}  // namespace heapsum::explore
