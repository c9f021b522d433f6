// SPDX-License-Identifier: Apache-2.0
// An optional pass of a command. A developer can leave one out to measure its worth; CONTRIBUTING.md has the table of passes.
#pragma once

#include <string_view>

namespace heapsum::task {

struct Pass {
  std::string_view name;  // "command:pass", as ./dev gate --without takes it

  /// Returns false if the environment variable HEAPSUM_WITHOUT names this pass. If that variable is set, the answer also goes to
  /// standard error. Ask only where the pass has work to do, because the gate repeats just the rows that asked.
  [[nodiscard]] bool runs() const;
};

}  // namespace heapsum::task
