// SPDX-License-Identifier: Apache-2.0
// A question is an expression about the end of a run, written like an `ensures` clause. It becomes methods that nothing calls,
// so the program keeps its paths. Whoever asks the question runs these methods on the states of a path.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

/// Diagnostics give this name to the text of a question.
inline constexpr std::string_view kQuestionFile = "--where";

/// All these methods have the receiver and the parameters of the method under test.
struct Question {
  std::string text;
  MethodId method;  // under test
  /// Each returns an old value, if it runs where the method under test begins.
  std::vector<MethodId> old_values;
  /// Returns a constant: true if the expression holds. Its further parameters are the result, a bool that says whether there is
  /// one, and then each old value with such a bool.
  MethodId test;
  bool takes_result = true;  // false for a void method, whose test has only the bool
};

}  // namespace heapsum::syntax
