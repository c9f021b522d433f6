// SPDX-License-Identifier: Apache-2.0
// The part of an SMT-LIB summary that depends on the program's declarations alone. Fields are defined so that every model is
// a well-typed input heap, without quantifiers.
#pragma once

#include <heapsum/report/graph.hpp>
#include <heapsum/syntax/ast.hpp>

#include "summary_file.hpp"

namespace heapsum::report::smt {

/// A function of an object, of an array and an index, or of nothing.
struct Function {
  std::string name;  // unquoted
  std::string sort;
  std::string parameters{}, arguments{};

  [[nodiscard]] std::string call(const std::string& prefix) const;
  [[nodiscard]] std::string definition(const std::string& prefix, const std::string& body) const;
};

struct Signature {
  explicit Signature(const syntax::Program& program);

  std::vector<Passage> heap;  // declarations that all entries of the program share
  std::string entry;          // the prefix of all other names
  std::string inputs;         // declarations of `this` and the parameters
  std::vector<Function> fields;
  Function result;
  std::string no_result;
  std::size_t first_constant;  // among the objects of a path
};

}  // namespace heapsum::report::smt
