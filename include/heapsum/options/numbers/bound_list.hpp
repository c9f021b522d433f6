// SPDX-License-Identifier: Apache-2.0
// Bounds as `compare` takes them: a number, a range, a list.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>

namespace heapsum::options {

/// No program comes near it.
inline constexpr std::uint32_t kGreatestBound = 1'000'000'000;

/// The value of --k that lifts the bound.
inline constexpr std::string_view kNoBound = "none";

/// "3", "1..6", "1,2,4", "1..3,6": each bound once, the least first. The error says what is wrong
/// and with which part. If `unbounded` is given, the part "none" stands for it.
Result<std::vector<std::uint32_t>, std::string> read_bound_list(
    const std::string& text, std::optional<std::uint32_t> unbounded = {});

}  // namespace heapsum::options
