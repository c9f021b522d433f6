// SPDX-License-Identifier: Apache-2.0
// The use that a command makes of the inputs of a Java program. It decides how the inferred facts about fields are assumed.
#pragma once

#include <cstdint>

namespace heapsum::lower {

enum class InputUse : std::uint8_t {
  symbolic,    // a fact is assumed where its field is read
  enumerated,  // likewise, but only the fields that Java declares have input values
  counted      // as `enumerated`, and all facts are assumed of the whole input before the entry
};

}  // namespace heapsum::lower
