// SPDX-License-Identifier: Apache-2.0
// Calls after which the checker of some object does not hold, or whose last one crashes.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include <heapsum/findings/check.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::check {

struct BreakingCalls {
  callers::Calls calls{};                 // unless they crash, the last is that of the checker
  std::vector<std::string> statements{};  // in Java, without semicolons
  std::string holder{};                   // the variable of the broken object, if it is known
  std::optional<report::Breakage> breakage{};
  std::optional<report::Defect> crash{};
  bool is_on_jvm = false;

  [[nodiscard]] std::size_t last_of_class() const { return calls.size() - (crash ? 1 : 2); }
  [[nodiscard]] const callers::Call& last() const { return calls.at(last_of_class()); }
};

}  // namespace heapsum::check
