// SPDX-License-Identifier: Apache-2.0
#include "planner.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/callers/arguments.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>

namespace heapsum::drivers {

using classfile::ClassFile;
using classfile::Method;
using classfile::Opcode;

namespace {

/// Returns the method that checks the JML contract around a call if the class has one, and otherwise the method itself.
const Method& with_contract(const ClassFile& c, const Method& m) {
  const std::string name = m.name == "<init>" ? std::string(jml::kNewContract)
                                              : std::string(m.name) + std::string(jml::kContract);
  const auto at = std::ranges::find_if(c.methods, [&](const Method& other) {
    return other.name == name && other.type->parameters == m.type->parameters &&
           !other.flags.is_bridge();
  });
  return at == c.methods.end() ? m : *at;
}

}  // namespace

std::string driver_package(const std::string& owner) {
  return classfile::is_of_the_runtime(owner) ? "" : package_of(owner);
}

Planner::Planner(Api& api, FieldUses& uses, SizeParameters& sizes, const DriverWish& wish)
    : api_(api),
      uses_(uses),
      sizes_(sizes),
      wish_(wish),
      package_(driver_package(wish.owner)),
      random_(std::accumulate(wish.method.begin(), wish.method.end(), wish.seed,
                              [](std::uint32_t all, unsigned char c) { return 31 * all + c; })) {}

const FieldUse& Planner::use_of_entry() {
  static const FieldUse none;
  return none;
}

/// Only `scan` keeps the rule. Its laws choose their own calls, except for that of the checker.
bool Planner::needs_own_handle(const Member& callee, const Object& on, const ValueType& type) {
  if (wish_.is_test || wish_.is_careful || (wish_.law && wish_.law != Law::checker) ||
      api_.access() == Access::package || on.value.code.empty() ||
      callee.method->flags.is_static() || type.is_primitive)
    return false;
  const std::string method = fmt::format("{}{}", callee.method->name, callee.method->descriptor);
  return (callers::is_handle(api_, on.type, type.name) &&
          !callers::reads_owner(api_, on.type, method, type.name)) ||
         std::ranges::any_of(type.arguments, [&](const ValueType& element) {
           return needs_own_handle(callee, on, element);
         });
}

Planner::Value Planner::call(const Member& callee, const Object& on, Effort effort) {
  std::vector<Expression> arguments;
  const TypeBindings bindings = bindings_in(api_, {on.type}, *callee.owner);
  for (const ValueType& type : parameter_types(*callee.owner, *callee.method, bindings)) {
    const std::optional<Object> outer = keeper_;
    if (needs_own_handle(callee, on, type)) keeper_ = on;
    Value given = argument(callee, arguments.size(), instantiated(type), effort);
    keeper_ = outer;
    if (!given) {
      lacking_ = written(type);
      return {};
    }
    arguments.push_back(*std::move(given));
  }
  if (!is_tested(effort)) require_lengths(callee, arguments);
  note_arguments(callee, on, arguments, effort);
  const Method& m = with_contract(*callee.owner, *callee.method);
  // The class that declares an inherited method need not be accessible.
  const std::string owner =
      api_.is_named(callee.owner->name, package_) ? std::string(callee.owner->name) : on.type;
  return invocation({owner, std::string(m.name), std::string(m.descriptor)},
                    m.flags.is_static() ? Expression{} : on.value, arguments);
}

Planner::Value Planner::argument(const Member& callee, std::size_t n, const ValueType& type,
                                 Effort effort) {
  const Method& m = *callee.method;
  if (type.is_primitive && type.dimensions == 0) {
    Expression number = parameter(type.name);
    if (type.name == "I" && !is_in_loop_ && !is_tested(effort) &&
        api_.access() != Access::package && (sizes_.of(*callee.owner, m) >> n)[0])
      builder_.add(Statement::Kind::size, number);
    return number;
  }
  if (!type.is_primitive && !api_.is_named(type.name, package_)) return {};
  Alternatives alternatives = other_arguments(callee, n, type, effort);
  alternatives.emplace(alternatives.begin(),
                       [&] { return fitting_value(callee, n, type, effort); });
  // The type of each alternative tells whether it needs a cast. A variable has the type of the parameter.
  const bool is_cast_early = wish_.has_type_arguments && type.dimensions == 0 &&
                             !is_collection(type) &&
                             !api_.hierarchy().is_below(type.name, "java/lang/Appendable");
  for (auto& alternative : alternatives)
    if (is_cast_early)
      alternative = [&, plain = alternative] {
        const Value one = plain();
        return one ? Value(with_needed_cast(callee, n, type, *one)) : one;
      };
  Value given = one_of(type, alternatives);
  if (given && is_tested(effort)) given = watched(type, *given);
  if (is_cast_early) return given;
  if (given && wish_.has_type_arguments && alternatives.size() == 1)
    return with_needed_cast(callee, n, type, *given);
  const bool is_exact =
      alternatives.size() == 1 && (type.dimensions > 0 || type.name == classfile::kString);
  const bool may_be_spread = m.flags.is_varargs() && n + 1 == m.type->parameters.size();
  if (given && !is_exact && (may_be_spread || !overloads_of(callee).empty()))
    return cast(type, *given);
  return given;
}

Planner::Alternatives Planner::other_arguments(const Member& callee, std::size_t n,
                                               const ValueType& type, Effort effort) {
  const Method& m = *callee.method;
  std::vector<ValueType> types;
  if (is_entry(m) && type.name == classfile::kObject && type.dimensions == 0) {
    const ParameterUse& use = parameter_use(callee, n);
    if (m.name == "equals") types.push_back({wish_.owner});
    if (is_sampled() && !type.is_variable &&
        !callee.owner->signature.value_or("").starts_with('<') &&
        (use.casts.empty() || !use.tests.empty() || m.name == "equals"))
      types.insert(types.end(),
                   {{"java/lang/String"}, {"java/lang/Long"}, {"java/util/List"}, {"I", 1, true}});
  }
  if (wish_.is_test && effort.depth < 2 && type.dimensions == 0 && !type.is_variable) {
    for (const ValueType& tested : parameter_use(callee, n).tests)
      if (type.name == classfile::kObject ||
          (tested.dimensions == 0 && api_.hierarchy().is_below(tested.name, type.name)))
        types.push_back(tested);
    if (type.name == "java/lang/Number")
      types.insert(types.end(), {{"java/lang/Long"},
                                 {"java/lang/Double"},
                                 {"java/math/BigInteger"},
                                 {"java/math/BigDecimal"}});
  }
  Alternatives all = compared_values(callee, type);
  for (const ValueType& other : types)
    all.emplace_back([this, other, effort] { return value(other, effort); });
  const bool is_tried = wish_.has_null && !is_in_loop_ && effort.depth < 2;
  if (is_tried || is_nullable(m, n) || is_required_link(callee, n))
    all.emplace_back([type] {
      return Expression{"null", type.descriptor(), {{Operation::Kind::plain, Opcode::aconst_null}}};
    });
  return all;
}

Expression Planner::invocation(const classfile::MemberName& m, const Expression& receiver,
                               const std::vector<Expression>& arguments) {
  const bool is_interface = api_.hierarchy().find(m.owner).is_interface();
  Expression all{receiver.text + "." + m.name, m.descriptor.substr(m.descriptor.find(')') + 1),
                 receiver.code};
  Opcode opcode = is_interface ? Opcode::invokeinterface : Opcode::invokevirtual;
  if (m.name == "<init>") {
    opcode = Opcode::invokespecial;
    all = {"new " + written(m.owner) + (type_variables(m.owner).empty() ? "" : "<>"),
           ValueType{m.owner}.descriptor(),
           {{Operation::Kind::of_class, Opcode::new_, m}, {Operation::Kind::plain, Opcode::dup}}};
  } else if (receiver.code.empty()) {
    opcode = Opcode::invokestatic;
    all.text.insert(0, written(m.owner));
  }
  std::vector<std::string> texts;
  for (const Expression& argument : arguments) {
    texts.push_back(argument_text(m, texts.size(), argument));
    all.append(argument);
  }
  all.text += fmt::format("({})", fmt::join(texts, ", "));
  all.code.push_back(
      {is_interface ? Operation::Kind::interface_call : Operation::Kind::call, opcode, m});
  return all;
}

Expression Planner::static_field(const ClassFile& c, const classfile::Field& f) {
  const classfile::MemberName field{std::string(c.name), std::string(f.name),
                                    std::string(f.descriptor)};
  return {written(field.owner) + "." + field.name,
          field.descriptor,
          {{Operation::Kind::field, Opcode::getstatic, field}}};
}

/// The value has the type already. The cast chooses among overloads, or keeps javac from inferring type arguments.
Expression Planner::cast(const ValueType& type, Expression value) {
  if (const std::string prefix = "(" + written(type) + ") "; !value.text.starts_with(prefix))
    value.text.insert(0, prefix);
  return value;
}

Expression Planner::unambiguous(const Member& callee, const Expression& argument) {
  const classfile::FieldType& type = callee.method->type->parameters[0];
  if (wish_.has_type_arguments) return with_needed_cast(callee, 0, erased_type(type), argument);
  return type.is_reference() && !overloads_of(callee).empty() ? cast(erased_type(type), argument)
                                                              : argument;
}

std::size_t Planner::variable(Slot::Kind kind, const ValueType& type) {
  return builder_.add_slot({kind, type.descriptor(), written(type)});
}

Expression Planner::named(const ValueType& type, Expression value) {
  const std::size_t slot = variable(Slot::Kind::variable, type);
  builder_.add(Statement::Kind::assignment, std::move(value), slot);
  return builder_.use(slot);
}

}  // namespace heapsum::drivers
