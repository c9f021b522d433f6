// SPDX-License-Identifier: Apache-2.0
// Under a limit on work, lowering on demand has an account of its own, so that it changes no search of a usual program.
#pragma once

#include <algorithm>
#include <optional>

#include <heapsum/syntax/ast.hpp>
#include <heapsum/task/work.hpp>

namespace heapsum::task {

class LoweringAccount {
 public:
  explicit LoweringAccount(std::optional<Work> most) : most_(most) {}

  /// Charges a program that was lowered, and returns whether a larger one may follow.
  bool affords_more_than(const syntax::Program& program) {
    constexpr Work kUsualExpressions = 250'000, kWorkOfExpression = 5;
    spent_ += kWorkOfExpression *
              (std::max<Work>(program.exprs.size(), kUsualExpressions) - kUsualExpressions);
    return !most_ || spent_ <= *most_;
  }

 private:
  std::optional<Work> most_;
  Work spent_ = 0;
};

}  // namespace heapsum::task
