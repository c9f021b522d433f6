// SPDX-License-Identifier: Apache-2.0
// Follows a concrete run of an invariant, and finds the test on which it fails.
//
// That is the last test of the innermost activation from which the bad result has come up. A callee's result is bad if no further
// test follows it, if it is negative, or if it is false and kept for later. The answer only steers what a report shows.
#pragma once

#include <map>
#include <optional>
#include <utility>
#include <vector>

#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/config.hpp>

namespace heapsum::check {

struct FailingTest {
  syntax::ExprId at{};
  semantics::Location node{};  // null: the test is about no node
  std::optional<bool> result{};
};

class TestWatch {
 public:
  explicit TestWatch(const report::FrontEnd& source)
      : source_(source), program_(source.program()) {}

  /// Gets each state from the evaluation of the assertion on.
  void see(const semantics::Config& c);

  /// The error that has ended the invariant, if it has not returned.
  struct Error {
    semantics::OutcomeKind kind;
    syntax::ExprId at;
  };
  [[nodiscard]] const std::optional<Error>& error() const { return error_; }
  [[nodiscard]] std::optional<FailingTest> failing() const { return failing_; }
  /// Returns the node that the innermost activation of the state works on, preferably one that the expression names.
  [[nodiscard]] semantics::Location node_at(const semantics::Config& c, syntax::ExprId at) const;

 private:
  struct Activation {
    syntax::MethodId method;
    std::size_t depth;  // of the continuation
    bool has_node;
    std::optional<FailingTest> last{}, of_bad_callee{}, of_latest_callee{};
    bool is_latest_unused = false;  // its result is false, and no branch has followed
    std::size_t depth_of_last = 0;

    /// A further test follows, so the latest callee's result is bad only if it was kept for later.
    void goes_on() {
      if (std::exchange(is_latest_unused, false) && !of_bad_callee)
        of_bad_callee = of_latest_callee;
      of_latest_callee.reset();
    }
    [[nodiscard]] std::optional<FailingTest> cause() const {
      return of_bad_callee ? of_bad_callee : of_latest_callee ? of_latest_callee : last;
    }
  };

  void evaluates(const semantics::Config& c, syntax::ExprId at);
  void returns(const semantics::Config& c, const semantics::Value& value);
  void fails(semantics::OutcomeKind kind, syntax::ExprId at);
  bool is_pass(syntax::MethodId m);

  const report::FrontEnd& source_;
  const syntax::Program& program_;
  std::vector<Activation> stack_;
  std::map<syntax::MethodId, bool> passes_;
  std::optional<FailingTest> failing_;
  std::optional<Error> error_;
  std::optional<syntax::ExprId> waiting_;  // the expression that gets the last value
  bool was_thrown_ = false;
};

}  // namespace heapsum::check
