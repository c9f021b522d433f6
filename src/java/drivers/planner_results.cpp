// SPDX-License-Identifier: Apache-2.0
// Plans what follows the method: calls on the object that it returns, and what a test observes.
#include <algorithm>
#include <utility>

#include <heapsum/callers/protocol.hpp>
#include <heapsum/classfile/bytecode.hpp>

#include "method_planner.hpp"
#include "recipes.hpp"

namespace heapsum::drivers {

using classfile::ClassFile;
using classfile::Method;
using classfile::Opcode;

namespace {

constexpr unsigned kDeepestResult = 3;  // entrySet().iterator().next().setValue(1)
constexpr std::size_t kCallsOnResult = 4, kMethodsOfResult = 10;

/// Building such an argument runs no code of the program, so a failure is that of the call.
bool takes_only_jdk_types(const Method& m) {
  return std::ranges::all_of(m.type->parameters, [](const classfile::FieldType& type) {
    return type.class_name.empty() || classfile::is_of_the_runtime(type.class_name);
  });
}

}  // namespace

void MethodPlanner::add_last_call(const Expression& call, const Object& on) {
  const Method& m = *entry_.method;
  const ValueType iterator{"java/util/Iterator"};
  ValueType type{m.name == "<init>" ? wish_.owner : ValueType{}.name};
  if (m.type->returns) type = result_type(*entry_.owner, m, {});
  const bool is_object = call.descriptor.starts_with('L') && api_.is_named(type.name, package_);
  const bool is_followed =
      is_object && is_sampled() && m.name != "<init>" && !hidden_methods(type).empty();
  const bool is_observed = is_object && wish_.is_test && !classfile::is_of_the_runtime(type.name);
  const bool is_iterated =
      !wish_.is_test && call.descriptor == iterator.descriptor() &&
      (is_sampled() || (api_.access() == Access::outermost && m.name == "iterator"));
  std::optional<Object> observed;
  if (is_followed || is_observed || is_iterated) {
    const Expression result = add_result(type, call);
    std::vector<ScriptBuilder::Option> options;
    if (is_iterated)
      options.emplace_back([&] {
        builder_.add(Statement::Kind::iteration, result);
        return true;
      });
    if (is_followed)
      options.emplace_back([&] {
        follow(type, result, 1);
        return true;
      });
    builder_.choose(options, options.size());
    if (wish_.is_test) builder_.add(Statement::Kind::action, result, 0, Role::observer);
    if (is_observed) observed = {type.name, result};
  } else {
    builder_.add(Statement::Kind::action, call, 0, Role::tested);
  }
  read_types_.insert(read_types_.begin(), {type, {wish_.owner}});
  if (wish_.is_test) observe_all(observed, on, is_followed);
}

/// An object of the result's class is shown although it stays as it is, since the two may share their parts.
void MethodPlanner::observe_all(const std::optional<Object>& result, const Object& on,
                                bool is_followed) {
  const Method& m = *entry_.method;
  std::vector<Object> changed;
  if (result) changed.push_back(*result);
  const auto show = [&](const Object& object, bool is_changed) {
    if (is_changed || (reads_objects() && result && result->type == object.type))
      builder_.add(Statement::Kind::action, object.value, 0, Role::observer);
    if (is_changed) changed.push_back(object);
  };
  for (const Expression& argument : watched_)
    builder_.add(Statement::Kind::action, argument, 0, Role::observer);
  if (!on.value.code.empty() && m.name != "toString")
    show(on, !m.type->returns || is_followed || !uses_.of(*entry_.owner, m).writes.empty());
  for (const Object& argument : passed_) show(argument, is_written(argument.type));
  if (wish_.values == Values::recorded) observe_paths(changed);
  for (const Object& object : changed) observe(object);
  if (wish_.values == Values::recorded) observe_elements(changed);
}

bool MethodPlanner::is_written(const std::string& type) {
  const auto& writes = use_of_entry().writes;
  const auto is_target = [&](const classfile::Field& f) { return writes.contains(f.name); };
  const auto leads_to_target = [&](const classfile::Field& f) {
    const bool is_own =
        !f.type.class_name.empty() && !classfile::is_of_the_runtime(f.type.class_name);
    const ClassFile* part = is_own ? api_.find(f.type.class_name) : nullptr;
    return is_target(f) || (part != nullptr && std::ranges::any_of(part->fields, is_target));
  };
  return std::ranges::any_of(api_.hierarchy().above_of(type), [&](const classfile::Klass* k) {
    return k->file != nullptr && std::ranges::any_of(k->file->fields, leads_to_target);
  });
}

Expression MethodPlanner::add_result(const ValueType& type, Expression call) {
  if (call.descriptor != type.descriptor()) {
    if (!wish_.has_type_arguments) call = cast(type, call);
    call.code.push_back({Operation::Kind::of_class, Opcode::checkcast, {type.name, {}, {}}});
  }
  const std::size_t slot = variable(Slot::Kind::variable, type);
  builder_.add(Statement::Kind::assignment, std::move(call), slot, Role::tested);
  return builder_.use(slot);
}

std::vector<Planner::Member> MethodPlanner::hidden_methods(const ValueType& type) {
  if (type.is_primitive || type.dimensions > 0 || type.is_variable ||
      type.name == classfile::kObject || !api_.is_named(type.name, package_))
    return {};
  std::set<std::string_view> names;
  if (callers::is_iterator(api_.hierarchy(), type.name))
    for (const Method* m : moves_of(type.name))
      names.insert({m->name, callers::test_before(m->name)});
  for (const ClassFile* c : api_.nest(classfile::top_level(std::string(entry_.owner->name))))
    if (c != entry_.owner && !is_public(*c) && c->name != type.name &&
        api_.hierarchy().is_below(std::string(c->name), type.name))
      for (const auto& [owner, m] : api_.methods(*c)) names.insert(m->name);
  std::vector<Member> all;
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const classfile::Klass* k : api_.hierarchy().above_of(type.name)) {
    if (k->file == nullptr) continue;
    for (const Method& m : k->file->methods)
      if (names.contains(m.name) && m.name != "<init>" &&
          seen.emplace(m.name, m.descriptor.substr(0, m.descriptor.find(')'))).second &&
          !m.flags.is_static() && api_.is_open(*k->file, m, package_) && takes_only_jdk_types(m) &&
          !(wish_.is_test && is_newer_than_java_8(k->name, m.name, m.descriptor)))
        all.push_back({k->file, &m});
  }
  return all;
}

/// Each call may be left out.
void MethodPlanner::follow(const ValueType& type, const Expression& result, unsigned depth) {
  std::vector<Member> methods = hidden_methods(type);
  const bool is_iterator = callers::is_iterator(api_.hierarchy(), type.name);
  for (std::size_t n = 0; n < (is_iterator ? kCallsOnResult : 2) && !builder_.is_crowded(); ++n) {
    shuffle(methods, 0);
    std::vector<ScriptBuilder::Option> options{[] { return true; }};
    for (const Member& method : methods)
      options.emplace_back(
          [&] { return follow_by(method, type, result, n == 0 ? depth : kDeepestResult); });
    in_prefix([&] { return builder_.choose(options, kMethodsOfResult); });
  }
}

bool MethodPlanner::follow_by(const Member& method, const ValueType& type, const Expression& result,
                              unsigned depth) {
  const Method& m = *method.method;
  Value made;
  // These take any Object, but only an element does something.
  if ((m.name == "remove" || m.name == "contains") && m.descriptor == "(Ljava/lang/Object;)Z" &&
      is_collection(type) && !type.argument(0).is_variable)
    if (const Value element = value(type.argument(0), {kDeepestResult - 1}))
      made = invocation({type.name, std::string(m.name), std::string(m.descriptor)}, result,
                        {*element});
  if (!made) made = call(method, {type.name, result}, {kDeepestResult - 1});
  if (!made) return false;
  require_element({type.name, result}, *method.method);
  ValueType next;
  if (method.method->type->returns && depth < kDeepestResult)
    next = result_type(*method.owner, *method.method, bindings_in(api_, type, *method.owner));
  if (next.name == type.name || hidden_methods(next).empty())
    builder_.add(Statement::Kind::action, *made, 0, Role::tested);
  else
    follow(next, add_result(next, *made), depth + 1);
  return true;
}

Expression MethodPlanner::watched(const ValueType& type, Expression argument) {
  const bool is_container = type.dimensions > 0 || is_collection(type) ||
                            api_.hierarchy().is_below(type.name, "java/lang/Appendable");
  read_types_.push_back(type);
  if (!is_container && reads_objects() && argument.is_slot() &&
      !classfile::is_of_the_runtime(type.name) && !api_.find(type.name)->flags.is_enum())
    passed_.push_back({type.name, argument});
  if (!is_container || (entry_.method->type->returns && !use_of_entry().changes_container))
    return argument;
  return watched_.emplace_back(is_collection(type) ? std::move(argument)
                                                   : named(type, std::move(argument)));
}

}  // namespace heapsum::drivers
