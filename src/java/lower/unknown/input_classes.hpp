// SPDX-License-Identifier: Apache-2.0
// Gives the program the input classes of the entry's parameters and of the fields that it reads
// (heapsum/assumptions/input_classes.hpp). Only their declarations are added: their methods are still lowered on demand.
#pragma once

#include <heapsum/assumptions/input_classes.hpp>

#include "lambda_inputs.hpp"
#include "mentioned.hpp"
#include "program/fitting.hpp"

namespace heapsum::lower {

class InputClasses : Part {
 public:
  struct Parts {
    const Kept& kept;
    Fitting& fitting;
    Stubs& stubs;
    Implementations& implementations;
    const LambdaInputs& lambdas;
    Mentioned& mentioned;
  };

  InputClasses(const Part& part, const Parts& parts) : Part(part), parts_(parts) {}

  /// What happens if the input needs more own classes than the most that it may have.
  enum class Excess : std::uint8_t { ends_lowering, is_left_out };
  /// Either number may be exceeded, but not both.
  struct Most {
    std::uint64_t classes, instructions = 0;
  };
  void limit(Most most, Excess excess) { limit_ = {most, excess}; }
  [[nodiscard]] bool has_ended_lowering() const { return has_ended_lowering_; }
  /// Returns whether the input may have all these classes too. If it may not, there is a doubt.
  bool admit(const std::set<std::string>& names);
  /// Returns the candidates that the input has to be asked about. A program with more of them than the limit allows has only
  /// those that a symbolic reference may be, so that the others do not use up the limit.
  std::set<std::string> candidates();
  /// The program starts in this method, on an object of the class `of`.
  void enter(const MethodPlace& entry, const std::string& of);
  /// Adds the classes of all that these methods read.
  void settle(const std::set<const classfile::Method*>& lowered);
  /// Once nothing more is reached: adds a doubt for each field and class in which these methods may notice an unmodelled object.
  void add_doubts(const std::set<const classfile::Method*>& lowered);
  /// Returns a method that assumes the source type `of` of the instruction's result, and gives that back. There is none if a raw
  /// type or an unchecked cast of the program may have put another object there.
  std::optional<Member> as_declared(const MethodPlace& in, classfile::Pc pc, const std::string& of);
  /// Returns a method that assumes Facts::tested_values of its argument, and gives it back; none if nothing is known.
  std::optional<Member> as_stored(const MethodPlace& in, classfile::Pc pc);

 private:
  void add(const assumptions::InputClasses& all);
  void add(const assumptions::InputTypes& types);
  bool reach(const std::string& name);
  void add_inherited();
  void add_captured();

  Parts parts_;
  std::optional<std::pair<Most, Excess>> limit_{};
  bool has_ended_lowering_ = false;
  std::set<std::string> admitted_{};  // own classes that only an input has brought in
  std::uint64_t admitted_instructions_ = 0;
  const classfile::Method* entry_ = nullptr;
  std::string receiver_{};
  assumptions::InputClasses of_entry_{};
  std::set<std::string> declared_{}, clients_{};
  std::set<const assumptions::InputClasses*> added_{};
  std::set<const classfile::Field*> captured_{};
  std::multimap<std::string_view, const assumptions::InputTypes*> waiting_{};  // for their client
  std::vector<std::string> own_classes_{};
  std::size_t classes_seen_ = 0;
};

}  // namespace heapsum::lower
