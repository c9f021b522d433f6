// SPDX-License-Identifier: Apache-2.0
// The program's lambdas and method references as objects of the input. An interface without a stub stands for all its
// known implementations, and these are among them even if the entry does not reach the code that creates them.
#pragma once

#include "made/stubs.hpp"
#include "program/kept.hpp"

namespace heapsum::lower {

class LambdaInputs : Part {
 public:
  LambdaInputs(const Part& part, Kept& kept, Stubs& stubs)
      : Part(part), kept_(kept), stubs_(stubs) {}

  /// Reaches the classes of such lambdas. Returns whether there are new ones.
  bool add();
  /// Returns what a replay needs to create their objects.
  [[nodiscard]] const std::map<std::string, JavaNames::LambdaClass>& classes() const {
    return lambdas_;
  }
  /// Returns those classes, each with the expression that creates its objects.
  [[nodiscard]] const auto& expressions() const { return expressions_; }

 private:
  Kept& kept_;
  Stubs& stubs_;
  std::map<std::string, JavaNames::LambdaClass> lambdas_{};
  std::vector<std::pair<const Klass*, assumptions::Lambda>> expressions_{};
};

}  // namespace heapsum::lower
