// SPDX-License-Identifier: Apache-2.0
// The table of the usual names of a container's methods. The law of containers and the proof of contents share it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <span>
#include <string_view>

#include <heapsum/contents/operation.hpp>

namespace heapsum::drivers {

enum class Effect : std::uint8_t { inserts, removes, reorders, shows_elements, counts };

struct Meaning {
  std::string_view word;   // as ContainerConvention.java knows it
  std::string_view names;  // of the methods, between spaces
  /// E is an element or key, V a value, and I an index.
  std::string_view parameters;
  /// E or V; Z is a boolean, N a number, C an array, iterator or collection, - nothing, and * anything.
  char result;
  Effect effect;
  contents::Operation operation;
};

std::span<const Meaning> meanings_of_list_or_set();
std::span<const Meaning> meanings_of_map();
std::span<const Meaning> meanings_of_both();

/// Case does not matter.
bool is_name_of(const Meaning& row, std::string_view method);

/// One of the words between the spaces passes the test.
bool any_word(std::string_view words, const auto& fits) {
  return std::ranges::any_of(words | std::views::split(' '),
                             [&](const auto& word) { return fits(std::string_view(word)); });
}

}  // namespace heapsum::drivers
