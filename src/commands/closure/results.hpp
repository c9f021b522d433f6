// SPDX-License-Identifier: Apache-2.0
// Tells whether an object that a call returns or throws gives the caller a way into the structure.
#pragma once

#include "constants.hpp"

namespace heapsum::closure {

/// The object reaches one that the held objects or the static fields reach too, one whose code can use private members,
/// or one whose fields the class may have set as that object's own calls cannot.
/// Strings, boxes, constants and the caller's own objects do not count.
/// `others` gets the classes of the program's further objects in it, whose methods the search does not run.
bool leads_inside(World& world, const Constants& constants, const Run& run, const Held& held,
                  Location object, std::set<std::string>* others = nullptr);

bool has_written(const Heap& before, const Heap& after);

/// The structure may still write to an object that it reaches.
enum class Reach : std::uint8_t { attached, detached };

/// A caller can only read the object, and gets only values and elements from it, now and later.
bool shows_only_values(World& world, const Run& run, Location object, Reach reach);

}  // namespace heapsum::closure
