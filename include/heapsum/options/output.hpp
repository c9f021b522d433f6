// SPDX-License-Identifier: Apache-2.0
// The options on output that commands share, as data.
#pragma once

#include <cstdint>
#include <string>

namespace heapsum::options {

enum class When : std::uint8_t { automatic, always, never };

/// One copy of a command's result.
template <typename Kind>
struct Report {
  Kind kind = Kind::text;
  std::string file{};  // empty: standard output
};

}  // namespace heapsum::options
