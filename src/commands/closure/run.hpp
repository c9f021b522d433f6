// SPDX-License-Identifier: Apache-2.0
// One path of one call: a state of the machine, and what the search knows beside it.
#pragma once

#include <algorithm>
#include <array>
#include <map>
#include <optional>
#include <vector>

#include <heapsum/semantics/numbers.hpp>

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

/// A character, a number or an element in a text. The notation says how it is written: "c", "d", "s", or a format.
struct Piece {
  Value value;
  std::string notation;
};
using Pieces = std::vector<Piece>;

/// The old version runs first, and leaves here what the new one has to match.
struct Pairing {
  struct Callback {
    Location on;
    std::vector<Value> arguments;
    Value result;
    std::size_t printed;  // the pieces before it
  };
  struct Printed {
    Location stream;
    Pieces text;
  };
  struct Difference {
    std::string what;  // it continues the name of a member to a sentence
    Formula when = guard::yes();
    bool is_of_identity = false;  // two elements are equal, so no replay can tell them apart
  };

  std::map<Location, Location> twins{};  // of the objects that the caller has
  bool is_in_new_version = false;
  bool has_old_written = false;
  std::vector<Callback> callbacks{};
  std::size_t repeated = 0;                       // of the callbacks, by the new version
  std::array<std::vector<Printed>, 2> printed{};  // by the old and the new version
  semantics::Outcome new_end{};                   // the value of a throw is the exception
  Location old_exception{};
  std::optional<Difference> difference{};
  std::vector<Value> drawn{};  // the operands that stand for any value, in their order

  [[nodiscard]] std::size_t printed_so_far() const {
    std::size_t all = 0;
    for (const Printed& one : printed.at(is_in_new_version ? 1 : 0)) all += one.text.size();
    return all;
  }
  [[nodiscard]] Location twin_of(Location l) const { return twins.contains(l) ? twins.at(l) : l; }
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
    std::optional<Pieces> pieces{};      // in a pair, unless they were forgotten
  };

  semantics::Config config;
  std::vector<Element> elements{};
  Relations relations{};  // of the elements
  std::vector<NumberTerm> counters{};
  std::vector<NumberTerm> uncertain{};  // the symbols in cells that may be blank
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
  bool is_unbounded = false;             // the call has no operand that the bounds limit
  bool has_free_result = false;          // a callback or a Random has returned any value
  bool has_null_result = false;          // of a callback
  std::vector<ExprId> new_writes{};      // that have led to no state within the bound yet
  std::map<Location, Value> shuffled{};  // hash tables, with their counts of changes at that time
  Pairing pair{};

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
  Location add_element(ClassId of, guard::Terms& terms) {
    elements.push_back({add_opaque(of), any_number(terms)});
    relations.add();
    return elements.back().at;
  }
  /// Returns a value that the caller chooses.
  Value any_value(syntax::Type type, guard::Terms& terms) {
    if (type.is_number()) return any_number(terms, semantics::number_type(type.kind));
    if (!type.is_reference()) return any_truth(terms);
    return Reference(add_element(type.of, terms));
  }
  /// Returns the number of elements if the object is not one.
  [[nodiscard]] std::size_t element_at(Location l) const {
    return static_cast<std::size_t>(std::ranges::find(elements, l, &Element::at) -
                                    elements.begin());
  }
  void give_up(Rule rule, std::string why) { obstacle = {rule, {}, std::move(why)}; }
};

/// Returns the run before a test, restricted to the values for which that test takes its path.
inline Run with_knowledge_of(const Run& asked, Run before) {
  before.config.path = asked.config.path;
  before.relations = asked.relations;
  before.symbols = asked.symbols;
  return before;
}

}  // namespace heapsum::closure
