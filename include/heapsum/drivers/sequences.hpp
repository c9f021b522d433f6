// SPDX-License-Identifier: Apache-2.0
// Call sequences: the planner's choices for one class, listed one by one. A driver of scan leaves them to its parameters and
// builds each argument; a sequence takes all arguments as inputs, so that two versions can run it on the same ones.
#pragma once

#include <cstddef>
#include <functional>
#include <string>
#include <vector>

#include <heapsum/classfile/assembler.hpp>
#include <heapsum/drivers/names.hpp>

namespace heapsum::drivers {

/// A call, or the read of a static field.
struct Step {
  classfile::MemberName member;
  classfile::Opcode opcode;  // invokespecial for a constructor
  bool is_of_interface = false;
};

struct Sequence {
  std::vector<Step>
      creation{};  // a method that needs a receiver gets the result of the step before it
  std::vector<Step> calls{};  // on the object
};

struct SequenceWish {
  std::string of;  // the internal name of the class
  std::size_t calls = 0, most = 0;
  std::function<bool(const Step&)> is_usable{};
};

/// Returns at most `most` sequences with up to `calls` calls, the shortest first.
std::vector<Sequence> call_sequences(Api& api, const SequenceWish& wish);

}  // namespace heapsum::drivers
