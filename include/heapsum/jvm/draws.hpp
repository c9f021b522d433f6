// SPDX-License-Identifier: Apache-2.0
// The values that one run of a driver takes for its choices, numbers and strings.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <string>
#include <vector>

namespace heapsum::jvm {

struct Draw {
  std::int64_t bits = 0;          // of a choice or a primitive value
  std::vector<char16_t> units{};  // of a string
  bool is_new_string = false;     // it is not the object of its literal
  bool operator==(const Draw&) const = default;
};

/// The result of a call, as far as a test can assert it.
struct Seen {
  /// A primitive value or its box has the letter of its descriptor instead of one of these.
  static constexpr char kNothing = 'V', kNull = 'N', kString = 'L', kObject = 'O';
  static constexpr char kText = 'T', kArray = '[';  // the value is the result of toString
  char kind = kNothing;
  Draw value{};
  bool operator==(const Seen&) const = default;
};

/// By the number of the driver's parameter. A parameter that is missing is 0 or the empty string.
using Draws = std::map<std::size_t, Draw>;

/// Class files by their internal names. The first has the method `main`.
using DriverClasses = std::map<std::string, std::string>;

}  // namespace heapsum::jvm
