// SPDX-License-Identifier: Apache-2.0
#include "estimate_words.hpp"

#include <cmath>

#include <fmt/format.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {
namespace {

/// Rounds to two digits.
std::string approximately(long double value) {
  constexpr int kLongestPlain = 6;
  const std::string rounded = fmt::format("{:.1e}", value);
  const int exponent = std::stoi(rounded.substr(4));
  if (exponent < 1) return fmt::format("≈{:.2g}", value);
  if (exponent < kLongestPlain)
    return "≈" + grouped(static_cast<std::uint64_t>(std::llround(std::stod(rounded))));
  return fmt::format("≈{}e{}", rounded.substr(0, 3), exponent);
}

std::string marked(const PathEstimate& estimate, long double value) {
  return estimate.is_lower_bound ? "≥" + grouped(static_cast<std::uint64_t>(value))
                                 : approximately(value);
}

}  // namespace

std::string estimate_text(const Comparison& c, const ComparisonRow& row) {
  const PathEstimate* estimate = estimate_of(c, row);
  return estimate == nullptr ? "" : marked(*estimate, estimate->paths());
}

std::string estimated_ratio_text(const Comparison& c, const ComparisonRow& row) {
  const PathEstimate* estimate = estimate_of(c, row);
  const auto base = static_cast<long double>(paths_of_summary(c, row.k).value_or(0));
  return estimate == nullptr || base == 0 ? "" : marked(*estimate, estimate->paths() / base);
}

std::string estimate_error_text(const Comparison& c, const ComparisonRow& row) {
  const PathEstimate* estimate = estimate_of(c, row);
  if (estimate == nullptr || !estimate->relative_error) return "";
  return fmt::format("{:.0f} %", 100 * *estimate->relative_error);
}

}  // namespace heapsum::report
