// SPDX-License-Identifier: Apache-2.0
// The relations between a sequence's elements and the arguments and results of a method, and the positions that they define.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "evaluator/evaluator.hpp"
#include "layout.hpp"

namespace heapsum::prover {

struct Typed {
  Value value;
  syntax::Type type;
};

/// Both are one object, have one exact value, or are a box in this heap and its value.
Term is_same_value(Container& c, const Logs& heap, Typed a, Typed b);

/// The position of an element that passes a test. It is the length of the sequence if none does.
struct Found {
  Term position;
  std::string compared_by{};  // "==" or "equals", if the elements are objects
};

class Searches {
 public:
  enum class From : std::uint8_t { front, back };
  enum class Order : std::uint8_t { none, rising, falling };
  enum class Among : std::uint8_t { before_equals, after_equals };

  Searches(Container& c, const Layout& layout, Evaluator& evaluator, const Logs& initialized)
      : c_(c), layout_(layout), evaluator_(evaluator), initialized_(initialized) {}

  /// Returns an occurrence of the value for each way to compare it.
  std::vector<Found> occurrences(Typed sought, From from);
  /// Returns the order in which the invariant keeps the elements, if they are whole numbers.
  Order order();
  /// Returns the position at which a whole number keeps that order.
  Term place_of(Term number, Among among);

 private:
  [[nodiscard]] Term is_index(Term index) const;
  Term position_of(Term passes, From from);
  Term precedes(Term a, Term b);
  std::optional<Term> by_equals(Typed sought);

  Container& c_;
  Terms& t_ = c_.t;
  const Layout& layout_;
  Evaluator& evaluator_;
  const Logs& initialized_;
  const Term j_ = c_.any_index();
  const Value element_ = layout_.element(j_);
};

inline bool is_whole_number(syntax::Type type) { return type.is_number() && !type.is_floating(); }

}  // namespace heapsum::prover
