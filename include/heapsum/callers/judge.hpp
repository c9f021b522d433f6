// SPDX-License-Identifier: Apache-2.0
// Judges whether calls are those of a careful caller. A failure or a difference counts only after that, wherever a command
// promises such a caller (docs/decisions/0032-one-caller.md).
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include <heapsum/callers/api.hpp>
#include <heapsum/callers/calls.hpp>

namespace heapsum::callers {

enum class Rule : std::uint8_t {
  moves,      // next follows a true hasNext, or stands where hasNext would be true
  iterators,  // remove and set have an element, and a write ends the use of other iterators
  nodes,      // no field of the structure is written, and no node of its own is constructed
  null,       // only a @Nullable parameter gets null, or one without which no object can be built
  handles     // only a method that reads its owner gets another instance's handle (arguments.hpp)
};

struct Caller {
  std::set<Rule> rules{Rule::moves, Rule::iterators, Rule::nodes, Rule::null};
  std::string structure{};  // the class whose nodes are meant
  /// Runs the same calls with the test inserted before the move that has this index, and returns whether the test is true.
  /// Without it, a move needs a test among the calls.
  std::function<bool(std::size_t move, const Call& test)> would_be_true{};
};

struct Breach {
  Rule rule{};
  std::size_t call = 0;  // the index of the one that breaks it
};

/// Returns the first rule of the caller that the calls break.
std::optional<Breach> breach(Api& api, const Calls& calls, const Caller& caller);

/// Some operand is null or contains null, whether or not the rules allow that.
bool passes_null(const Calls& calls);
/// The calls end with a plain loop over an iterator that a method has returned, and one call of that loop has this name.
bool ends_in_plain_loop(classfile::Hierarchy& classes, const Calls& calls, std::string_view name);

}  // namespace heapsum::callers
