// SPDX-License-Identifier: Apache-2.0
// The classes of --elements lawful, from src/java/models/elements. Lowering, replays and generated tests all run this one code.
#pragma once

#include <string_view>

namespace heapsum::models {

struct LawfulClass {
  std::string_view name;  // internal
  std::string_view bytes, source;
};

/// cmake/compile_models.cmake generates the definitions.
extern const LawfulClass kLawfulElement, kLawfulComparator;

inline bool is_lawful(std::string_view internal_name) {
  return internal_name == kLawfulElement.name || internal_name == kLawfulComparator.name;
}

}  // namespace heapsum::models
