// SPDX-License-Identifier: Apache-2.0
#include "range_tests.hpp"

#include <algorithm>
#include <optional>
#include <set>
#include <utility>
#include <vector>

#include <heapsum/analysis/calls.hpp>
#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/analysis/flow.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::blame {

namespace {

using classfile::Instruction;
using classfile::Opcode;

constexpr int kDeepestTest = 3;

/// The method, or one of the program that it calls, has a throw statement.
bool can_throw(classfile::Hierarchy& hierarchy, const classfile::MethodRef& ref, int depth = 1) {
  const auto callee = analysis::direct_target(hierarchy, ref);
  return callee && std::ranges::any_of(callee->method->code->instructions, [&](const auto& i) {
           return i.opcode == Opcode::athrow ||
                  (depth < kDeepestTest && classfile::is_call(i.opcode) &&
                   can_throw(hierarchy, called(*callee->owner->file, i), depth + 1));
         });
}

/// Follows the paths of a method on which one parameter is beyond every number that the method compares it with.
class ExtremeRun {
 public:
  struct Extreme {
    std::size_t parameter;
    int sign;       // -1: it is smaller, 1: it is larger
    int depth = 0;  // of calls
  };

  ExtremeRun(classfile::Hierarchy& hierarchy, const classfile::ClassFile& c,
             const classfile::Method& m, Extreme extreme)
      : hierarchy_(hierarchy),
        file_(c),
        code_(*m.code),
        extreme_(extreme),
        values_(c, m),
        control_(c, m) {}

  /// Returns the result of a call of a boolean method, if the parameter decides it.
  [[nodiscard]] std::optional<int> result_of(const Instruction& call) const {
    if (!classfile::is_call(call.opcode) || extreme_.depth == kDeepestTest ||
        !called(file_, call).descriptor.ends_with(")Z"))
      return {};
    const std::vector<analysis::ValueOrigin> arguments = values_.arguments(call);
    const auto at = std::ranges::find_if(arguments, [&](const auto& o) { return is_extreme(o); });
    const auto callee = analysis::direct_target(hierarchy_, called(file_, call));
    if (at == arguments.end() || !callee) return {};
    const auto number = static_cast<std::size_t>(at - arguments.begin());
    return ExtremeRun(hierarchy_, *callee->owner->file, *callee->method,
                      {number, extreme_.sign, extreme_.depth + 1})
        .result();
  }

  [[nodiscard]] bool is_branched_on(const Instruction& call) const {
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      return is_within(i.opcode, Opcode::ifeq, Opcode::ifne) &&
             values_.operand(i, 0).producer == &call;
    });
  }

  /// Before the access, the result goes into `&`, or to a method such as `require` that can throw.
  [[nodiscard]] bool is_required(const Instruction& call, const InstructionTest& is_access) const {
    const auto takes_result = [&](const Instruction& i) {
      if (i.opcode == Opcode::iand)
        return values_.operand(i, 0).producer == &call || values_.operand(i, 1).producer == &call;
      return classfile::is_call(i.opcode) &&
             std::ranges::count(values_.arguments(i), &call, &analysis::ValueOrigin::producer) >
                 0 &&
             can_throw(hierarchy_, called(file_, i));
    };
    return std::ranges::any_of(code_.instructions, [&](const Instruction& i) {
      return takes_result(i) && reaches(i, is_access);
    });
  }

  [[nodiscard]] bool reaches(const Instruction& from, const InstructionTest& is_goal) const {
    return std::ranges::any_of(steps_from(code_.index_of(from.pc)), [&](const Step& step) {
      return is_goal(code_.instructions[step.first]);
    });
  }

 private:
  /// An instruction, and the top of the stack before it if that is a known number.
  using Step = std::pair<std::size_t, std::optional<int>>;

  [[nodiscard]] bool is_extreme(const analysis::ValueOrigin& o) const {
    return o.parameter == extreme_.parameter && !o.is_scaled;
  }

  [[nodiscard]] std::optional<int> result() const {
    std::set<std::optional<int>> all;
    for (const Step& step : steps_from(0))
      if (code_.instructions[step.first].opcode == Opcode::ireturn) all.insert(top_at(step));
    return all.size() == 1 ? *all.begin() : std::nullopt;
  }

  [[nodiscard]] std::optional<int> top_at(const Step& step) const {
    if (step.second) return step.second;
    const analysis::ValueOrigin top = values_.operand(code_.instructions[step.first], 0);
    if (is_extreme(top)) return extreme_.sign;
    return top.producer != nullptr && !top.is_scaled ? result_of(*top.producer) : std::nullopt;
  }

  /// Returns the sign of the first operand minus the second.
  [[nodiscard]] std::optional<int> order_at(const Instruction& i) const {
    if (is_extreme(values_.operand(i, stack_effect(file_, i).takes - 1))) return extreme_.sign;
    return is_extreme(values_.operand(i, 0)) ? std::optional(-extreme_.sign) : std::nullopt;
  }

  [[nodiscard]] std::optional<bool> jumps(const Step& step) const {
    const Instruction& i = code_.instructions[step.first];
    if (!is_within(i.opcode, Opcode::ifeq, Opcode::if_icmple)) return {};
    const std::optional<int> sign = i.opcode <= Opcode::ifle ? top_at(step) : order_at(i);
    if (!sign) return {};
    const auto is = [&](Opcode with_zero, Opcode with_other) {
      return i.opcode == with_zero || i.opcode == with_other;
    };
    if (is(Opcode::ifeq, Opcode::if_icmpeq)) return *sign == 0;
    if (is(Opcode::ifne, Opcode::if_icmpne)) return *sign != 0;
    if (is(Opcode::iflt, Opcode::if_icmplt)) return *sign < 0;
    if (is(Opcode::ifge, Opcode::if_icmpge)) return *sign >= 0;
    return is(Opcode::ifgt, Opcode::if_icmpgt) ? *sign > 0 : *sign <= 0;
  }

  [[nodiscard]] std::optional<int> top_after(const Step& step) const {
    const Instruction& i = code_.instructions[step.first];
    if (i.opcode == Opcode::iconst_0) return 0;
    if (i.opcode == Opcode::iconst_1) return 1;
    if (i.opcode == Opcode::lcmp) return order_at(i);
    return i.opcode == Opcode::goto_ ? step.second : std::nullopt;
  }

  [[nodiscard]] std::set<Step> steps_from(std::size_t first) const {
    std::set<Step> seen;
    for (std::vector<Step> waiting{{first, {}}}; !waiting.empty();) {
      const Step step = waiting.back();
      waiting.pop_back();
      if (!seen.insert(step).second) continue;
      const std::optional<bool> is_taken = jumps(step);
      for (const std::size_t next : control_.successors(step.first))
        if (!is_taken || *is_taken == (next != step.first + 1))
          waiting.emplace_back(next, top_after(step));
    }
    return seen;
  }

  classfile::Hierarchy& hierarchy_;
  const classfile::ClassFile& file_;
  const classfile::Code& code_;
  Extreme extreme_;
  analysis::DataFlow values_;
  analysis::Flow control_;
};

}  // namespace

bool tests_both_ends(classfile::ClassPath& classes, const classfile::ClassFile& c,
                     const classfile::Method& m, std::size_t parameter,
                     const InstructionTest& is_access) {
  classfile::Hierarchy hierarchy(classes, analysis::no_built_in);
  const ExtremeRun small(hierarchy, c, m, {parameter, -1}), large(hierarchy, c, m, {parameter, 1});
  const auto is_excluded = [&](const ExtremeRun& run) {
    return std::ranges::any_of(m.code->instructions, [&](const Instruction& call) {
      if (!run.result_of(call)) return false;
      if (!run.is_branched_on(call))
        return small.result_of(call) == large.result_of(call) && run.is_required(call, is_access);
      return !run.reaches(call, is_access);
    });
  };
  return is_excluded(small) && is_excluded(large);
}

}  // namespace heapsum::blame
