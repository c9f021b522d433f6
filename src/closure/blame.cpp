// SPDX-License-Identifier: Apache-2.0
#include "blame.hpp"

#include <span>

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

}  // namespace

bool has_blameless_arguments(World& world, const Run& run, const Move& call,
                             const report::Cause& cause) {
  const bool is_in_jdk = cause.stack.empty() || classfile::is_of_the_runtime(cause.stack[0].owner);
  if (cause.is_by_throw && (!is_in_jdk || classfile::is_of_the_runtime(call.member->owner->name)))
    return false;
  const std::size_t first = call.member->callable.has_receiver() ? 1 : 0;
  if (cause.thrown == "java/lang/NullPointerException")
    return std::ranges::none_of(std::span(call.operands).subspan(first), &From::has_null);
  if (cause.thrown == "java/lang/ClassCastException")
    return std::ranges::none_of(call.member->method->type->parameters,
                                &classfile::FieldType::is_reference);
  // Without a number among the arguments, only documentation or an array of the caller's excuses an index.
  const auto is_made = [](From from) { return from.kind == From::Kind::made; };
  return cause.thrown.ends_with("IndexOutOfBoundsException") && !run.integers.empty() &&
         std::ranges::none_of(call.operands, is_made) &&
         std::ranges::none_of(run.integers,
                              [&](NumberTerm n) { return may_be_wild(world, run, n); });
}

}  // namespace heapsum::closure
