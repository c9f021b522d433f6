// SPDX-License-Identifier: Apache-2.0
// What lowering says about the program beside it: what it could not lower, which expressions are branches of the
// bytecode, and which facts it assumed.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/assumptions/facts.hpp>
#include <heapsum/lower/lower.hpp>

namespace heapsum::lower {

class Remarks {
 public:
  /// The expression is a branch of the bytecode.
  void decides(syntax::ExprId at) { decisions_.insert(at); }
  void unsupported(std::string what, std::string where);

  [[nodiscard]] const std::set<syntax::ExprId>& decisions() const { return decisions_; }
  std::vector<Unsupported> take_unsupported() { return std::move(unsupported_); }

  void assume(const assumptions::Fact& fact);
  void trust(assumptions::Trust what, const std::string& subject = {}) {
    used.trusted[what].insert(subject);
  }

  assumptions::Used used{};
  std::map<syntax::ExprId, classfile::Pc> instructions{};  // as in JavaNames
  std::set<syntax::ExprId> casts_to_further_bounds{};      // likewise
  std::set<std::string> doubts{};  // on inputs that are left out without a ground

 private:
  std::set<syntax::ExprId> decisions_{};
  std::vector<Unsupported> unsupported_{};
};

}  // namespace heapsum::lower
