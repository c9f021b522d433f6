// SPDX-License-Identifier: Apache-2.0
#include "assertion_use.hpp"

#include <algorithm>
#include <ranges>
#include <span>

#include <heapsum/analysis/effects.hpp>
#include <heapsum/classfile/bytecode.hpp>

namespace heapsum::check {

namespace {

/// After the test of the flag, `assert valid()` loads `this`, calls the method and tests its result.
bool asserts_only(const classfile::MethodPlace& method,
                  const std::vector<classfile::MethodPlace>& checkers) {
  using classfile::Opcode;
  const auto calls_checker = [&](const analysis::Point& at) {
    return classfile::is_call(at.op()) &&
           std::ranges::any_of(checkers, [&](const classfile::MethodPlace& m) {
             return m.method->name == at.called().name &&
                    m.method->descriptor == at.called().descriptor;
           });
  };
  return std::ranges::all_of(
      analysis::points_of(method) | std::views::slide(6), [&](const auto& at) {
        if (at[0].op() != Opcode::getstatic || at[0].field().name != classfile::kAssertionsOff)
          return true;
        return at[2].op() == Opcode::aload && calls_checker(at[3]) && at[4].op() == Opcode::ifne &&
               at[5].op() == Opcode::new_;
      });
}

bool asks_for_assertions(const classfile::MethodPlace& method) {
  return method.method->name != "<clinit>" &&
         std::ranges::any_of(analysis::points_of(method), [](const analysis::Point& at) {
           return at.op() == classfile::Opcode::invokevirtual &&
                  at.called().name == "desiredAssertionStatus";
         });
}

}  // namespace

bool depends_on_assertions(analysis::CallGraph& code, const classfile::MethodPlace& method,
                           const std::vector<classfile::MethodPlace>& checkers) {
  const analysis::Reach how{.admits = [&](const analysis::Target& callee) {
    return code.is_own(callee.to.owner->name) &&
           !std::ranges::contains(checkers, callee.to.method, &classfile::MethodPlace::method);
  }};
  return std::ranges::any_of(
      code.reached({method}, how).found, [&](const classfile::MethodPlace& m) {
        return m.method->code &&
               (asks_for_assertions(m) || (!asserts_only(m, checkers) &&
                                           assertion_effects(code, m, analysis::kAllEdges).found));
      });
}

}  // namespace heapsum::check
