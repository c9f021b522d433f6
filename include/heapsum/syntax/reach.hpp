// SPDX-License-Identifier: Apache-2.0
// The call graph of a checked program: the code that an expression may run. Dispatch is by class hierarchy analysis.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <vector>

#include <heapsum/syntax/fields.hpp>

namespace heapsum::syntax {

/// Returns the expression and all inside it. Each comes after the one that contains it.
std::vector<ExprId> subexpressions(const Program& program, ExprId whole);

/// Returns the methods that the call may run.
std::set<MethodId> targets_of(const Program& program, const Invoke& call);

/// The code that an analysis does not look at. An unset test leaves nothing out.
struct CodeFilter {
  std::function<bool(ExprId)> is_opaque{};  // the expression counts, but nothing inside it
  std::function<bool(const Invoke&, MethodId)> is_left_out{};  // this callee of the call
};

/// It computes on demand and remembers, so one thread may use it, and only while no method of the program gets a body.
class CallGraph {
 public:
  explicit CallGraph(const Program& program, CodeFilter filter = {})
      : program_(program), filter_(std::move(filter)) {}

  /// Returns the subexpressions that the filter leaves, in their order.
  [[nodiscard]] std::vector<ExprId> parts(ExprId whole) const;
  /// Returns the methods that those call themselves.
  [[nodiscard]] std::set<MethodId> called_in(ExprId whole) const;
  [[nodiscard]] const std::set<MethodId>& callees(MethodId m) const;
  /// Returns the methods that the expression may call, directly or not.
  [[nodiscard]] std::set<MethodId> reached(ExprId from) const;
  /// Returns the parts of the expression, and those of each method that it reaches.
  [[nodiscard]] std::vector<ExprId> code(ExprId from) const;
  [[nodiscard]] FieldUse effects(ExprId from) const { return field_use(program_, code(from)); }
  [[nodiscard]] bool is_recursive(MethodId m) const;
  enum class Met : std::uint8_t { first, on_cycle };
  /// A depth-first search. It visits each method that `first` leads to, and then once more at least one of each cycle of calls.
  void search(MethodId first, const std::function<void(MethodId, Met)>& visit) const;
  [[nodiscard]] bool leads_to_recursion(MethodId first) const;

 private:
  const Program& program_;
  CodeFilter filter_;
  mutable std::map<MethodId, std::set<MethodId>> callees_;
};

}  // namespace heapsum::syntax
