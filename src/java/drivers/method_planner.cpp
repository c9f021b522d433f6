// SPDX-License-Identifier: Apache-2.0
#include "method_planner.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>

#include "accessors.hpp"

namespace heapsum::drivers {

namespace {

bool has_outer_object(const classfile::ClassFile& c) {
  return std::ranges::any_of(c.inner_classes, [&](const classfile::InnerClass& nested) {
    return nested.inner == c.name && !nested.flags.is_static();
  });
}

}  // namespace

Result<classfile::MethodPlace, std::string> callable_entry(Api& api, const DriverWish& wish) {
  const std::string package = driver_package(wish.owner);
  const std::size_t bracket = wish.method.find('(');
  const auto place =
      api.hierarchy().method(wish.owner, wish.method.substr(0, bracket),
                             wish.method.substr(std::min(bracket, wish.method.size())));
  if (!place || place->method->flags.is_private() || place->method->name == "<clinit>" ||
      !api.is_named(wish.owner, package) ||
      (!place->method->flags.is_public() && package_of(place->owner->name) != package))
    return Failure{std::string("no code outside its class can call it")};
  if (place->method->name != "<init>") return *place;
  if (place->owner->file->flags.is_abstract())
    return Failure{std::string("only a subclass can call it")};
  if (has_outer_object(*place->owner->file))
    return Failure{std::string("it is the constructor of an inner class")};
  return *place;
}

Result<Script, std::string> MethodPlanner::script() && {
  const Effort effort{0, wish_.calls};
  Object on{wish_.owner};
  std::optional<std::size_t> receiver;
  if (!entry_.method->flags.is_static() && entry_.method->name != "<init>") {
    const Value built = object(wish_.owner, effort);
    if (!built && !api_.open_producers(wish_.owner, package_).empty())
      return Failure{fmt::format("no accessible calls build an object of {} that runs it",
                                 written(wish_.owner))};
    if (!built)
      return Failure{fmt::format("{} has no accessible constructor", written(wish_.owner))};
    on.value = *built;
    receiver = built->code[0].number;
  }
  change(on, effort);
  if (receiver) remember(on);
  objects_ = 0;
  const Value last = call(entry_, on, effort);
  if (!last) return Failure{"no accessible calls build its argument of type " + lacking_};
  if (wish_.calls > 0 && !has_steps_ && (!is_sampled() || wish_.is_repeated))
    return Failure{std::string("no call changes its input")};
  if (receiver) require_element(on, *entry_.method);
  if (!add_invariants(on, Role::setup))
    return Failure{std::string("no calls lead to its outer object")};
  builder_.end_setup();
  add_last_call(*last, on);
  add_invariants(on, Role::observer);
  Script script = builder_.take(receiver);
  if (reads_objects() && wish_.values == Values::given)
    script.accessors = accessor_table(api_, read_types_, package_,
                                      [this](const std::string& name) { return written(name); });
  return script;
}

bool MethodPlanner::is_entry(const classfile::Method& m) const { return &m == entry_.method; }

bool MethodPlanner::overrides_entry(const Producer& p) {
  const classfile::Method& m = *entry_.method;
  const auto runs = api_.hierarchy().method(p.yields, m.name, m.descriptor);
  return p.yields != wish_.owner && runs && runs->method != &m && m.name != "<init>" &&
         !(wish_.is_test && is_visibility_bridge(*runs->owner->file, *runs->method));
}

const FieldUse& MethodPlanner::use_of_entry() { return uses_.of(*entry_.owner, *entry_.method); }

bool MethodPlanner::returns_view() {
  const auto& result = entry_.method->type->returns;
  return result && !hidden_methods(erased_type(*result)).empty();
}

bool MethodPlanner::has_outside_callers() const {
  return is_public(*entry_.owner) && entry_.method->flags.is_public();
}

void MethodPlanner::note_arguments(const Member& callee, const Object& on,
                                   const std::vector<Expression>& arguments, Effort effort) {
  if (is_tested(effort) && !arguments.empty()) key_ = arguments[0];
  if (effort.depth == 1 && on.type == wish_.owner && !on.value.code.empty() && !arguments.empty())
    note_key(callee, arguments[0]);
}

}  // namespace heapsum::drivers
