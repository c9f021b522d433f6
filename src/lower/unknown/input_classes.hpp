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

  void enter(const MethodPlace& entry) { entry_ = entry; }
  /// Adds the classes of all that these methods read.
  void settle(const std::set<const classfile::Method*>& lowered);
  /// Returns a method that takes an element of the source type `of`, and gives it back. If a signature of the input names that
  /// type, the method assumes that the element has it. Otherwise the type may come from an unchecked cast.
  Member as_declared(const std::string& of);
  /// Once nothing more is reached: the bodies of those methods.
  void add_methods();
  /// Returns a method that assumes Facts::tested_values of its argument, and gives it back; none if nothing is known.
  std::optional<Member> as_stored(const MethodPlace& in, classfile::Pc pc);

 private:
  void add(const assumptions::InputClasses& all);
  void add(const assumptions::InputTypes& types);
  bool reach(const std::string& name);
  void add_inherited();
  void add_captured();

  Parts parts_;
  std::optional<MethodPlace> entry_{};  // until its parameters are added
  std::set<std::string> declared_{}, clients_{};
  std::set<const assumptions::InputClasses*> added_{};
  std::set<const classfile::Field*> captured_{};
  std::multimap<std::string, assumptions::InputTypes> waiting_{};  // for their client
  std::size_t classes_seen_ = 0;
  std::map<std::string, std::string> assuming_{};  // method names, by type
};

}  // namespace heapsum::lower
