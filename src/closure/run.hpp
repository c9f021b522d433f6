// SPDX-License-Identifier: Apache-2.0
// One path of one call: a state of the machine, and what the search knows beside it.
#pragma once

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <vector>

#include "relations.hpp"
#include "world.hpp"

namespace heapsum::closure {

/// The objects that the caller keeps: two instances and one detached handle, each of which may be null. Then follow all further
/// objects that were handed out, and that these or the static fields still reach.
using Held = std::vector<Location>;
inline constexpr std::size_t kHandle = 2, kRoots = 3;

/// The first throw of an exception.
struct Raise {
  semantics::Thrown thrown;
  semantics::Continuation stack;
  Location object;
};

struct Run {
  /// An opaque object that the caller has passed. Two of them may stand for one object.
  struct Element {
    Location at;
    NumberTerm hash;
  };

  /// The length of an opaque string or builder.
  struct Text {
    std::int32_t least = 0;
    bool is_exact = false;
    std::optional<NumberTerm> length{};  // once the code has asked for it
  };

  semantics::Config config;
  std::vector<Element> elements{};
  Relations relations{};  // of the elements
  std::vector<NumberTerm> counters{};
  std::uint32_t symbols = 0, symbols_of_state = 0;
  std::vector<Raise> raises{};
  World::Tables tables{};              // that the initializers have allocated in this run
  std::optional<Obstacle> obstacle{};  // it ends the path
  std::string looked_into{};           // the class of the opaque object that is the obstacle
  bool is_endless = false;             // the obstacle is a loop or a recursion that was cut
  std::vector<Location> lent{};        // the arrays and collections among the arguments
  std::map<std::size_t, NumberTerm> integers{};  // by the number of the operand
  Location stranger{};  // the argument of equals that stands for all foreign objects
  std::map<Location, Text> texts{};
  bool is_unbounded = false;  // the call has no operand that the bounds limit

  NumberTerm any_number(guard::Terms& terms, guard::NumberType type = guard::NumberType::int32) {
    return terms.symbol(guard::NumberSymbol(symbols++), type);
  }
  Formula any_truth(guard::Terms& terms) { return terms.symbol(guard::BoolSymbol(symbols++)); }

  /// An opaque object has no fields. It stands for any object of its type.
  Location add_opaque(ClassId of) { return config.heap.add_made({of, {semantics::Unread{}}}); }
  [[nodiscard]] bool is_opaque(Location l) const {
    if (!l.is_object() || l.is_input()) return false;
    const semantics::Fields& fields = config.heap[l].fields;
    return fields.size() > 0 && std::holds_alternative<semantics::Unread>(fields[0]);
  }
  /// Returns the number of elements if the object is not one.
  [[nodiscard]] std::size_t element_at(Location l) const {
    return static_cast<std::size_t>(std::ranges::find(elements, l, &Element::at) -
                                    elements.begin());
  }
  void give_up(Rule rule, std::string why) { obstacle = {rule, {}, std::move(why)}; }
};

}  // namespace heapsum::closure
