// SPDX-License-Identifier: Apache-2.0
// The variables of the source that held the operands of a test. A path names its long terms after them.
#pragma once

#include <array>
#include <string>

#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::report {

/// A variable of the source, for a short name.
struct Holder {
  std::string stem;
  std::size_t event = 0;  // the test at which it held the value
};

struct HeldValue {
  const std::string* variable = nullptr;  // null: the operand is not a variable
  semantics::Value value{};
};

std::array<HeldValue, 2> held_values(const syntax::Program& program, const guard::Terms& terms,
                                     const semantics::Event& test);

bool has_many_operands(const guard::Terms& terms, guard::NumberTerm whole);

/// Returns the letters of the variable's name in the source, or nothing if the variable is generated.
std::string stem_of(const FrontEnd& source, const std::string& variable);

}  // namespace heapsum::report
