// SPDX-License-Identifier: Apache-2.0
// The part of a program that one method can call, as a program of its own. A slice costs time in proportion to its own size and
// the number of classes, so all methods of a large class can be checked in linear time.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::syntax {

class Slices {
 public:
  /// `parsed` comes from parse, and check_types accepts it.
  explicit Slices(Program parsed);

  /// Returns the checked slice that starts in `C.m`, with its contracts as code. Returns nothing if the program has attributes
  /// that a slice would lose, or if the slice has an error: `load` then says which. `source` is the program's: it is large, so callers reuse it.
  [[nodiscard]] std::optional<Program> from(const std::string& of_class, const std::string& method,
                                            Source source) const;

 private:
  class Copier;

  Program rest_;  // without source, methods and expressions
  std::vector<Method> methods_;
  std::vector<Expr> exprs_;
  std::map<ExprId, std::string> written_;
  std::vector<ClassId> owners_;                           // by method
  std::map<std::string, std::vector<MethodId>> by_name_;  // any of them may be what a call runs
};

}  // namespace heapsum::syntax
