// SPDX-License-Identifier: Apache-2.0
#include "blame.hpp"

#include <span>

#include <heapsum/classfile/bytecode.hpp>

#include "numbers.hpp"

namespace heapsum::closure {

namespace {

/// An index that only the caller chooses fails with a negative or a huge value too. One that has passed a check does not.
bool may_be_wild(World& world, const Run& run, NumberTerm n) {
  constexpr std::int32_t kHuge = 1 << 30;
  guard::Terms& terms = world.terms();
  return world.may_hold(run.config.path, terms.less(n, literal_like(n, 0))) ||
         world.may_hold(run.config.path, terms.less(literal_like(n, kHuge), n));
}

/// The method branches, or leaves the failing call to another method of the program, which may.
bool has_own_test(const Move& call, const report::Cause& cause) {
  const auto is_own = [](const report::Cause::Frame& f) {
    return !classfile::is_of_the_runtime(f.owner);
  };
  const auto is_branch = [](const classfile::Instruction& i) { return !targets(i).empty(); };
  const auto& code = call.member->method->code;
  return std::ranges::count_if(cause.stack, is_own) > 1 ||
         (code && std::ranges::any_of(code->instructions, is_branch));
}

}  // namespace

bool has_blameless_arguments(World& world, const Run& run, const Move& call,
                             const report::Cause& cause, const analysis::Parameters& sources) {
  const bool is_in_jdk = cause.stack.empty() || classfile::is_of_the_runtime(cause.stack[0].owner);
  if (cause.is_by_throw && (!is_in_jdk || classfile::is_of_the_runtime(call.member->owner->name)))
    return false;
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  if (cause.thrown == "java/lang/NullPointerException")
    return std::ranges::none_of(std::span(call.operands).subspan(first), &From::has_null);
  if (cause.thrown == "java/lang/ClassCastException")
    return std::ranges::none_of(call.member->method->type->parameters,
                                &classfile::FieldType::is_reference);
  bool has_checked_one = false;
  for (const auto& [operand, number] : run.integers) {
    if (!may_be_wild(world, run, number))
      has_checked_one = true;
    else if (operand - first >= sources.size() || sources[operand - first])
      return false;
  }
  // Code that tests nothing may leave its refusals to the JDK, and documentation may excuse an overrun.
  return has_checked_one || (cause.is_by_throw && has_own_test(call, cause));
}

}  // namespace heapsum::closure
