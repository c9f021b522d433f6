// SPDX-License-Identifier: Apache-2.0
// A text as a list of characters, numbers and elements. Equal lists are equal texts, but unequal ones may be too.
#pragma once

#include "run.hpp"

namespace heapsum::closure {

/// Returns the characters of a string or builder that is not opaque; none for any other object.
std::optional<Pieces> units_of(World& world, const Run& run, Location text);
/// Returns the text of String.valueOf, for a value that runs no code and is no char; none if it was forgotten.
std::optional<Pieces> pieces_of(World& world, const Run& run, const Value& value);
/// Returns the text of a builder or joiner after it has got one more part.
std::optional<Pieces> with_piece(World& world, const Run& run, Location builder,
                                 const Pieces& part);
/// Returns the result of String.format; none if that may fail or runs code. A piece without a notation was forgotten.
std::optional<Pieces> formatted_pieces(World& world, const Run& run, Location format,
                                       Location arguments);
Pieces characters_of(std::string_view ascii);
inline Pieces one_piece(const Value& value, const char* notation) { return {{value, notation}}; }

}  // namespace heapsum::closure
