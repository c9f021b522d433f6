// SPDX-License-Identifier: Apache-2.0
// The tests of a kept invariant before and after the last call of a driver.
#include <algorithm>

#include <heapsum/base/check.hpp>
#include <heapsum/drivers/kept_invariants.hpp>

#include "method_planner.hpp"

namespace heapsum::drivers {

const classfile::Method& invariant_of(callers::Api& api, const java::KeptInvariant& kept) {
  for (const classfile::Method& m : api.find(kept.owner)->methods)
    if (m.name == kept.name && m.type->parameters.empty()) return m;
  HS_CHECK(false);
}

/// An inner object leads to its outer one by a field that javac has added.
std::optional<Expression> MethodPlanner::call_of_invariant(const java::KeptInvariant& kept,
                                                           const Object& on) {
  Expression object = on.value;
  for (std::string of = wish_.owner; !api_.hierarchy().is_below(of, kept.owner);) {
    const classfile::ClassFile* c = api_.find(of);
    if (c == nullptr) return std::nullopt;
    const auto outer = std::ranges::find_if(
        c->fields, [](const classfile::Field& f) { return f.name.starts_with("this$"); });
    if (outer == c->fields.end()) return std::nullopt;
    const std::string next(outer->type.class_name);
    object.descriptor = "L" + next + ";";
    object.code.push_back({Operation::Kind::field,
                           classfile::Opcode::getfield,
                           {of, std::string(outer->name), object.descriptor}});
    of = next;
  }
  return invocation({kept.owner, kept.name, std::string(invariant_of(api_, kept).descriptor)},
                    object, {});
}

bool MethodPlanner::add_invariants(const Object& on, Role role) {
  return std::ranges::all_of(wish_.kept, [&](const java::KeptInvariant& kept) {
    const std::optional<Expression> call = call_of_invariant(kept, on);
    if (!call) return false;
    if (call->descriptor != "Z")
      builder_.add(Statement::Kind::action, *call);
    else if (role == Role::setup)
      builder_.add(Statement::Kind::condition, *call);
    else
      builder_.add(Statement::Kind::action, asserted(*call));
    return true;
  });
}

}  // namespace heapsum::drivers
