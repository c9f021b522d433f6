// SPDX-License-Identifier: Apache-2.0
// What one instruction makes of a state. step.cpp has numbers, arrays and jumps, members.cpp fields and calls, library.cpp what is
// known of the runtime's methods. The code is verified.
#pragma once

#include <optional>
#include <utility>
#include <vector>

#include "arithmetic.hpp"
#include "state.hpp"

namespace heapsum::assumptions::held {

class Step {
 public:
  /// The states that follow are added to `next`; some may be empty.
  Step(Nest& nest, State state, std::vector<State>& next)
      : nest_(nest), s_(std::move(state)), next_(next) {}

  void instruction();
  /// Instead of an instruction: the method is called by other code.
  void begin(const MethodPlace& place);

 private:
  using Opcode = classfile::Opcode;
  using Instruction = classfile::Instruction;
  using Words = std::vector<Id>;

  [[nodiscard]] const classfile::Constant& named(const Instruction& i) const;
  void go_on(State state);
  void jump(State state, classfile::Pc to);
  void may_throw();
  /// There is an exception unless it is so.
  void check(Id a, Comparison c, Id b);
  void check_object(Id id) { check(id, Comparison::not_less, kZero); }
  Id new_array(Id length);

  void straight(const Instruction& i, Opcode op);
  void constant(const Instruction& i, Opcode op);
  void variable(const Instruction& i, Opcode op);
  void element(Opcode op);
  void shuffle(Opcode op);
  void arithmetic(Opcode op);
  void of_ints(Id a, Opcode op, Id b);
  void conversion(Opcode op);
  void object(const Instruction& i, Opcode op);
  void branch(const Instruction& i, Opcode op);

  void other_code();
  void initialise(const std::string& name);
  void field(const classfile::FieldRef& ref, Opcode op);
  void assign(Id object, Group& group, std::size_t index, Id value);
  void call(const classfile::MethodRef& ref, Opcode op);
  void call_site(const classfile::InvokeDynamic& site);
  bool is_walked_here(const MethodPlace& place, Opcode op);
  void enter(const MethodPlace& place, const Words& given);
  void leave(Opcode op);

  void other_call(const classfile::MethodRef& ref, Opcode op, const Words& given);
  std::optional<Id> function(const classfile::MethodRef& ref, const Words& given);
  bool on_collection(const classfile::MethodRef& ref, const Words& given);

  Nest& nest_;
  State s_;
  std::vector<State>& next_;
};

}  // namespace heapsum::assumptions::held
