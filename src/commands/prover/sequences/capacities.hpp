// SPDX-License-Identifier: Apache-2.0
// An insertion may refuse an element for lack of space only if the class treats that space as a limit: the constructor gives what was
// asked for, and no method changes or exceeds it. That is a convention, on which all methods must agree.
#pragma once

#include <cstdint>
#include <string>
#include <utility>
#include <vector>

#include "layout.hpp"

namespace heapsum::prover {

enum class Limit : std::uint8_t { holds, gives_way };

contents::Conventions as_limit(const Layout::Capacity& capacity, Limit limit);

/// Adds the fields that no method writes, and that bound the length.
void add_fixed_capacities(Container& c, Layout& layout);

/// A constructor ends there, and has made the object.
struct NewObject {
  Term returns;
  const Logs& heap;
  Value object;
  std::vector<std::pair<std::string, Term>> numbers;  // its arguments, with their names
};

/// A limit is the number that the constructor has got. Of several numbers, that is the one whose name says so. Without any, the limit
/// must admit an element.
contents::Conventions conventions_of(const NewObject& made, const Layout& layout, Container& c);

}  // namespace heapsum::prover
