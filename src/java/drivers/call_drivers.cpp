// SPDX-License-Identifier: Apache-2.0
#include <heapsum/drivers/call_drivers.hpp>

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/classfile/write.hpp>

#include "driver_classes.hpp"
#include "planner.hpp"
#include "recipes.hpp"

namespace heapsum::drivers {

using classfile::Opcode;

namespace {

constexpr std::string_view kArrayOfElements = "[Ljava/lang/Comparable;";

std::string key_of(const Callable& c) {
  return fmt::format("{}.{}{} {};", c.name.owner, c.name.name, c.name.descriptor,
                     fmt::join(c.operands, ""));
}

/// The store has all drivers, so the key must have all that decides the code.
std::string class_for(const std::string& owner, const std::string& key) {
  const std::string package = driver_package(owner);
  return fmt::format("{}{}{}{:016x}", package, package.empty() ? "" : "/", kDriver,
                     std::hash<std::string>{}(key));
}

std::string menu_descriptor(const Callable& c) {
  return fmt::format("({}I){}", fmt::join(c.operands, ""), c.result);
}

/// Returns `put` of a map, or `add`.
classfile::MemberName adder_of(Api& api, const std::string& collection) {
  if (api.hierarchy().is_below(collection, "java/util/Map"))
    return {collection, "put", "(Ljava/lang/Object;Ljava/lang/Object;)Ljava/lang/Object;"};
  return {collection, "add", "(Ljava/lang/Object;)Z"};
}

std::size_t parts_of_element(const classfile::MemberName& adder) {
  return adder.name == "put" ? 2 : 1;
}

void fill_array(classfile::Assembler& to, const Callable& c) {
  const std::string descriptor = c.result.substr(1);
  const classfile::FieldType element = classfile::parse_field_descriptor(descriptor).value();
  const auto length = static_cast<std::uint16_t>(c.operands.size());
  to.op(Opcode::sipush, classfile::Immediate{length});
  add_new_array(to, element);
  for (std::uint16_t n = 0; n < length; ++n) {
    to.op(Opcode::dup);
    to.op(Opcode::sipush, classfile::Immediate{n});
    to.load(element, static_cast<std::uint16_t>(n * element.slots()));
    to.op(element_store(descriptor));
  }
}

void fill_collection(classfile::Assembler& to, const classfile::MemberName& adder,
                     const classfile::MethodDescriptor& type) {
  to.op(Opcode::new_, to.pool().class_of(adder.owner));
  to.op(Opcode::dup);
  to.call(Opcode::invokespecial, adder.owner, "<init>", "()V");
  for (std::size_t n = 0; n < type.parameters.size();) {
    to.op(Opcode::dup);
    for (const std::size_t end = n + parts_of_element(adder); n < end; ++n)
      to.load(type.parameters[n], static_cast<std::uint16_t>(n));
    to.op(Opcode::invokevirtual, to.pool().method(adder));
    to.op(Opcode::pop);
  }
}

void add_menu_item(Api& api, classfile::Assembler& to, const Callable& c, const std::string& name) {
  const std::string descriptor = menu_descriptor(c);
  classfile::MethodDescriptor type = *classfile::parse_method_descriptor(descriptor);
  type.parameters.pop_back();
  if (c.opcode == Opcode::invokespecial) {
    to.op(Opcode::new_, to.pool().class_of(c.name.owner));
    to.op(Opcode::dup);
  }
  if (!c.is_container()) to.load_all(type, 0);
  if (c.opcode == Opcode::anewarray)
    fill_array(to, c);
  else if (c.opcode == Opcode::new_)
    fill_collection(to, adder_of(api, c.name.owner), type);
  else if (c.is_field())
    to.op(c.opcode, to.pool().field(c.name));
  else if (api.hierarchy().find(c.name.owner).is_interface())
    to.op(c.opcode, to.pool().interface_method(c.name));
  else
    to.op(c.opcode, to.pool().method(c.name));
  to.give_back(type.returns);
  to.end_method(classfile::flag::kStatic, name, descriptor);
}

void push_default(classfile::Assembler& to, const classfile::FieldType& type) {
  constexpr std::array kZeros{Opcode::iconst_0, Opcode::lconst_0, Opcode::fconst_0,
                              Opcode::dconst_0};
  if (type.is_reference()) return to.op(Opcode::aconst_null);
  to.op(kZeros.at(classfile::family_of(type)), classfile::Immediate{0});
}

ValueType described_type(const std::string& descriptor) {
  return erased_type(*classfile::parse_field_descriptor(descriptor));
}

}  // namespace

class TracePlanner {
 public:
  TracePlanner(Planner& planner, ElementClass elements) : p_(planner), elements_(elements) {}

  std::optional<Script> script(const std::vector<TracedCall>& calls) {
    std::set<std::size_t> used;
    for (const TracedCall& call : calls)
      for (const Operand& operand : call.operands)
        if (operand.kind == Operand::Kind::result) used.insert(operand.call);
    for (std::size_t n = 0; n < calls.size(); ++n) {
      Planner::Value call = expression(calls[n]);
      if (!call) return {};
      if (n + 1 == calls.size()) {
        p_.builder_.end_setup();
        if (calls[n].is_asserted) call = asserted(*call);
      } else if (calls[n].throws) {
        call->text = fmt::format("try {{ {}; }} catch (Throwable ignored) {{}}", call->text);
        call->may_throw = true;
      }
      if (calls[n].callee.is_container())
        results_[n] = p_.wish_.is_test && calls[n].callee.opcode == Opcode::anewarray
                          ? p_.named(array_type(calls[n].callee), *call)
                          : *call;
      else if (p_.wish_.is_test && n + 1 == calls.size())
        add_tested(*call, calls);
      else if (calls[n].is_true && !p_.wish_.is_test)
        p_.builder_.add(Statement::Kind::condition, *call, 0, Role::tested);
      else if (used.contains(n) || calls[n].callee.is_field())
        results_[n] = p_.named(described_type(calls[n].callee.result), *call);
      else
        p_.builder_.add(Statement::Kind::action, *call);
    }
    return p_.builder_.take({});
  }

  jvm::Draws draws{};  // the values of the operands

 private:
  using Operand = TracedCall::Operand;

  void add_tested(const Expression& call, const std::vector<TracedCall>& calls) {
    p_.builder_.add(Statement::Kind::action, call, 0, Role::tested);
    for (const Operand& one : calls.back().operands)
      if (one.kind == Operand::Kind::result && calls[one.call].callee.is_container())
        p_.builder_.add(Statement::Kind::action, results_.at(one.call), 0, Role::observer);
  }

  /// Strings are in the order of their ranks.
  void give(const Expression& operand, std::int64_t value) {
    constexpr std::int64_t kLowest = u'!' - u'a', kHighest = 0xd000;
    const auto unit = static_cast<char16_t>(u'a' + std::clamp(value, kLowest, kHighest));
    for (const Operation& o : operand.code)
      if (o.kind == Operation::Kind::slot) draws[o.number] = {value, {unit}};
  }

  Planner::Value expression(const TracedCall& call) {
    const Callable& callee = call.callee;
    std::vector<Expression> operands;
    for (const Operand& one : call.operands) {
      // The class of a compared object may be private.
      const bool is_compared = callee.name.name == "equals" &&
                               callee.name.descriptor == "(Ljava/lang/Object;)Z" &&
                               !operands.empty() && one.kind == Operand::Kind::result;
      const Planner::Value value = operand(
          one, is_compared ? ValueType{} : described_type(callee.operands[operands.size()]));
      if (!value) return {};
      operands.push_back(*value);
    }
    if (callee.opcode == Opcode::anewarray) return array(callee, operands);
    if (callee.opcode == Opcode::new_) return collection(callee, operands);
    Expression on;
    if (callee.has_receiver()) {
      on = operands.front();
      operands.erase(operands.begin());
    }
    if (!callee.is_field()) return p_.invocation(callee.name, on, operands);
    if (!callee.has_receiver()) on.text = p_.written(callee.name.owner);
    on.code.push_back({Operation::Kind::field, callee.opcode, callee.name});
    return Expression{on.text + "." + callee.name.name, callee.result, on.code};
  }

  [[nodiscard]] std::string element_class() const {
    return elements_ == ElementClass::integer ? "java/lang/Integer" : "java/lang/String";
  }

  [[nodiscard]] ValueType array_type(const Callable& maker) const {
    ValueType type = described_type(maker.result);
    if (maker.result == kArrayOfElements) type.name = element_class();
    return type;
  }

  Expression array(const Callable& maker, const std::vector<Expression>& elements) {
    return p_.array_of(array_type(maker), elements, elements.size());
  }

  Expression collection(const Callable& maker, const std::vector<Expression>& parts) {
    const classfile::MemberName adder = adder_of(p_.api_, maker.name.owner);
    ValueType type{adder.owner};
    for (std::size_t n = 0; n < std::min(parts.size(), parts_of_element(adder)); ++n)
      type.arguments.push_back(described_type(parts[n].descriptor));
    Expression all = p_.named(type, p_.invocation({adder.owner, "<init>", "()V"}, {}, {}));
    const auto step = static_cast<std::ptrdiff_t>(parts_of_element(adder));
    for (auto at = parts.begin(); at != parts.end(); at += step)
      p_.builder_.add(Statement::Kind::action, p_.invocation(adder, all, {at, at + step}));
    return all;
  }

  Planner::Value operand(const Operand& one, ValueType type) {
    if (one.kind == Operand::Kind::null)
      return Expression{"null", type.descriptor(), {{Operation::Kind::plain, Opcode::aconst_null}}};
    if (one.kind == Operand::Kind::result) return as(type, results_.at(one.call));
    if (type.name == "java/lang/Comparable") type.name = element_class();
    Planner::Value any = p_.value(type, {.depth = 1});
    if (any) give(*any, one.value);
    return any;
  }

  Expression as(const ValueType& type, Expression object) {
    if (type.dimensions > 0 ||
        p_.api_.hierarchy().is_below(described_type(object.descriptor).name, type.name))
      return object;
    object.code.push_back({Operation::Kind::of_class, Opcode::checkcast, {type.name, {}, {}}});
    return {fmt::format("({})", p_.cast(type, object).text), type.descriptor(), object.code};
  }

  Planner& p_;
  ElementClass elements_;
  std::map<std::size_t, Expression> results_{};  // by call
};

bool Callable::has_receiver() const {
  return opcode == Opcode::invokevirtual || opcode == Opcode::invokeinterface ||
         opcode == Opcode::getfield;
}

callers::Calls calls_of(const std::vector<TracedCall>& trace) {
  using Kind = callers::Operand::Kind;
  callers::Calls all;
  std::vector<callers::Operand> results;  // by traced call
  for (const TracedCall& traced : trace) {
    std::vector<callers::Operand> operands;
    for (const auto& [kind, earlier, value] : traced.operands)
      if (kind == TracedCall::Operand::Kind::result)
        operands.push_back(results.at(earlier));
      else
        operands.push_back({kind == TracedCall::Operand::Kind::null ? Kind::null : Kind::literal});
    if (traced.callee.is_container()) {
      results.push_back({Kind::container, 0, std::move(operands)});
      continue;
    }
    using enum callers::Call::Outcome;
    const auto& [owner, name, descriptor] = traced.callee.name;
    results.push_back({Kind::result, all.size()});
    all.push_back({.owner = owner,
                   .name = name,
                   .descriptor = descriptor,
                   .has_receiver = traced.callee.has_receiver(),
                   .operands = std::move(operands),
                   .outcome = traced.is_true ? returns_true : returns,
                   .writes = traced.writes,
                   .statement = all.size()});
    if (traced.throws) all.back().outcome = throws;
  }
  return all;
}

std::vector<Callable> makers_of(Api& api, const classfile::ClassFile& c, const classfile::Method& m,
                                std::size_t parameter) {
  constexpr std::size_t kMostElements = 2;
  const ValueType erased = erased_type(m.type->parameters.at(parameter));
  Callable container{{{}, {}, erased.descriptor()}, Opcode::anewarray, {}, erased.descriptor()};
  std::vector<ValueType> parts;
  std::vector<Callable> all;
  if (erased.dimensions > 0) {
    --parts.emplace_back(erased).dimensions;
  } else if (const std::string name = collection_class(erased.name); !name.empty()) {
    // These keep the order of their elements, which the search chooses.
    container.name.owner = name == "java/util/HashSet"   ? "java/util/LinkedHashSet"
                           : name == "java/util/HashMap" ? "java/util/LinkedHashMap"
                                                         : name;
    container.opcode = Opcode::new_;
    const ValueType declared = parameter_types(c, m, {}).at(parameter);
    while (parts.size() < parts_of_element(adder_of(api, name)))
      parts.push_back(declared.argument(parts.size()));
  } else if (const classfile::ClassFile* of =
                 erased.is_primitive ? nullptr : api.find(erased.name)) {
    for (const classfile::Field& f : of->fields)
      if (f.flags.is_enum())
        all.push_back({{erased.name, std::string(f.name), erased.descriptor()},
                       Opcode::getstatic,
                       {},
                       erased.descriptor()});
  }
  while (!parts.empty() && all.size() <= kMostElements) {
    all.push_back(container);
    for (ValueType part : parts) {
      if (part.name == classfile::kObject) part.name = "java/lang/Comparable";
      container.operands.push_back(part.descriptor());
    }
  }
  return all;
}

std::optional<Callable> with_other_class(Callable maker) {
  if (maker.result == "[Ljava/lang/Object;")
    maker.name.descriptor = maker.result = kArrayOfElements;
  else if (maker.result == "Ljava/util/Collection;")
    maker.name.owner = "java/util/LinkedHashSet";
  else
    return {};
  return maker;
}

std::optional<Driver> menu_driver(Api& api, const std::string& owner,
                                  const std::vector<Callable>& all) {
  constexpr std::uint16_t kMostOperandWords = 255;
  std::string key = "menu ";
  for (const Callable& c : all) key += key_of(c);
  const std::string name = class_for(owner, key);
  classfile::Assembler menu(name, 0);
  for (std::size_t n = 0; n < all.size(); ++n) {
    const std::string descriptor = menu_descriptor(all[n]);
    if (!classfile::parse_method_descriptor(descriptor)) return {};
    for (const std::string& operand : all[n].operands)
      push_default(menu, *classfile::parse_field_descriptor(operand));
    menu.op(Opcode::sipush, classfile::Immediate{static_cast<std::int32_t>(n)});
    menu.call(Opcode::invokestatic, name, fmt::format("item{}", n), descriptor);
    menu.drop(classfile::parse_field_descriptor(all[n].result));
  }
  menu.give_back({});
  menu.end_method(classfile::flag::kStatic, "main", "()V");
  menu.file().methods[0].code->max_stack = kMostOperandWords;
  for (std::size_t n = 0; n < all.size(); ++n)
    add_menu_item(api, menu, all[n], fmt::format("item{}", n));
  const auto bytes = classfile::bytes_of(menu.finish()->file);
  if (!bytes) return {};
  return Driver{nullptr, {{name, *bytes}}, {}};
}

namespace {

std::optional<Driver> driver_of_trace(Api& api, DriverWish wish,
                                      const std::vector<TracedCall>& calls, ElementClass elements) {
  std::string key = fmt::format("trace {} {} ", static_cast<int>(elements), wish.is_test);
  for (const TracedCall& call : calls) {
    key +=
        fmt::format("{}{}{}{}", key_of(call.callee), call.throws, call.is_asserted, call.is_true);
    for (const auto& [kind, earlier, value] : call.operands)
      key += fmt::format(" {}:{}:{}", static_cast<int>(kind), earlier, value);
  }
  wish.has_type_arguments = elements == ElementClass::integer;
  FieldUses uses(api);
  SizeParameters sizes(api);
  Planner planner(api, uses, sizes, wish);
  TracePlanner trace(planner, elements);
  auto script = trace.script(calls);
  if (wish.is_test) wish.given = trace.draws;
  auto classes = script ? driver_classes(*script, wish, class_for(wish.owner, key)) : std::nullopt;
  if (!classes) return {};
  return Driver{std::make_shared<Script>(*std::move(script)), *std::move(classes), wish.given};
}

}  // namespace

std::optional<Driver> trace_driver(Api& api, const std::string& owner,
                                   const std::vector<TracedCall>& calls, ElementClass elements) {
  return driver_of_trace(api, {.owner = owner, .method = {}}, calls, elements);
}

std::optional<Driver> trace_test(Api& api, const std::string& owner,
                                 const std::vector<TracedCall>& calls, ElementClass elements) {
  return driver_of_trace(api,
                         {.owner = owner, .method = {}, .values = Values::given, .is_test = true},
                         calls, elements);
}

}  // namespace heapsum::drivers
