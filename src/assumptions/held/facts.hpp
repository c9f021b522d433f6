// SPDX-License-Identifier: Apache-2.0
// What of a group is worth assuming, as conditions on one field or on two.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include <heapsum/assumptions/facts.hpp>

#include "nest.hpp"

namespace heapsum::assumptions::held {

struct Fact {
  const classfile::Field* field;
  const classfile::Field* other;  // null: it is about one field
  std::string javalite;           // of {0} and {1}
  std::string java;
  bool is_of_identity = false;  // it says "not null", or "not the same object"
  std::uint32_t length = 0;     // that an array must have; 0: none
};

/// The group has values.
std::vector<Fact> facts_of(const Group& group);

}  // namespace heapsum::assumptions::held
