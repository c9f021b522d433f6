// SPDX-License-Identifier: Apache-2.0
// The statements that follow the defects of a check: each method's verdict, what it rests on, and the totals.
#pragma once

#include <heapsum/findings/check.hpp>
#include <heapsum/report/statements.hpp>

namespace heapsum::report {

/// The steps by which a long report on Java is shortened. Each includes those before it.
enum class Brevity : std::uint8_t {
  none,
  distinct_reasons,
  one_counterexample,  // unless there are bugs; each other defect takes one line
  few_reasons,         // of a method that fails anyway
  no_counterexample,
  line_for_each_kind
};

inline bool wants_whole(const CheckStyle& style) {
  return style.is_whole || style.verbose || style.trace;
}

Statements conclusion_of(const CheckFindings& findings, const CheckStyle& style, Brevity brevity);

}  // namespace heapsum::report
