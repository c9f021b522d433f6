// SPDX-License-Identifier: Apache-2.0
// Compares loop_writes with the assignments and calls that the text of a loop has.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <vector>

#include "translate/expression.hpp"

namespace heapsum::jml {

struct LoopFrame {
  std::set<std::string>
      kept{};  // variables that the loop assigns and the frame omits: they must keep their values
  std::string why_not{};  // a write that may be outside the frame; empty: there is none
};

/// Whether a loop may assign the local variables and parameters that its frame omits.
enum class Locals : std::uint8_t { listed, free };

/// `code` has the tokens of the loop and of the JML in it, `listed` those of the locations, with commas.
LoopFrame loop_frame(const Tokens& code, const Tokens& listed, Locals locals,
                     const Context& context);

}  // namespace heapsum::jml
