// SPDX-License-Identifier: Apache-2.0
// Decides which cells of an array of numbers hold an element.
//
// The search leaves out a state by its size, and the report prints that size. So a state must never count more elements than the
// heaps that it stands for. After a store at an unknown index, each cell may hold the element, but only one does.
#pragma once

#include <vector>

#include "run.hpp"

namespace heapsum::closure {

enum class Content : std::uint8_t {
  blank,    // a literal, or a count, which stands for a literal that the cell had from the start
  element,  // a value that came from the caller
  either
};

/// The most elements that the size of a state can count.
inline constexpr std::size_t kMostElements = kMostNodes + 1;

/// Returns the content of each field of the array. The length is blank.
std::vector<Content> contents_of(World& world, const Run& run, const semantics::Object& array);

}  // namespace heapsum::closure
