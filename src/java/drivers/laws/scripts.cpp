// SPDX-License-Identifier: Apache-2.0
// Plans the calls that lead to each law.
#include <algorithm>

#include <fmt/format.h>

#include <heapsum/classfile/bytecode.hpp>

#include "law_planner.hpp"

namespace heapsum::drivers {

namespace {

constexpr std::size_t kCallsOfEach = 3;  // where a law takes several objects
constexpr std::size_t kMostRelatives = 4, kMostPairs = 3;
constexpr const char* kUnobservable = "no accessible calls build and observe its objects";

}  // namespace

Expression string_literal(const std::string& text) {
  return {'"' + text + '"',
          "Ljava/lang/String;",
          {{.kind = Operation::Kind::string, .member = {{}, text, {}}}}};
}

Result<classfile::MethodPlace, std::string> law_entry(Api& api, const DriverWish& wish) {
  for (const auto& [owner, m] : api.methods(*api.find(wish.owner)))
    if (m->code && wish.method == std::string(m->name).append(m->descriptor))
      return api.place(*owner, *m);
  return Failure{std::string(kUnobservable)};
}

Result<Script, std::string> LawPlanner::script() && {
  const DriverWish& wish = p_.wish_;
  const Value tested = law();
  if (!tested) return Failure{std::string(kUnobservable)};
  if (wish.calls > 0 && !p_.has_steps_ && (!p_.is_sampled() || wish.is_repeated))
    return Failure{std::string("no call changes its input")};
  if (wish.law != Law::collection && wish.law != Law::container) builder_.end_setup();
  builder_.add(Statement::Kind::condition, *tested, 0, Role::tested);
  Script script = builder_.take({});
  if (wish.law == Law::checker) script.on_throw = test_for_throw_of_checker();
  return script;
}

LawPlanner::Value LawPlanner::law() {
  switch (p_.wish_.law.value_or(Law::hash)) {
    case Law::hash: return equality("hashes");
    case Law::symmetry: return equality("symmetry");
    case Law::order: return order();
    case Law::alias: return alias();
    case Law::copy: return copy();
    case Law::collection: return collection();
    case Law::container: return container();
    case Law::checker: return checker();
  }
  return {};
}

Expression LawPlanner::law_call(const classfile::MemberName& m, const Expression& receiver,
                                const Values& arguments) {
  constexpr std::string_view kPackage = "heapsumlaws.";
  Expression call =
      p_.invocation({"heapsumlaws/" + m.owner, m.name, m.descriptor}, receiver, arguments);
  if (receiver.code.empty()) call.text.erase(call.text.find(kPackage), kPackage.size());
  return call;
}

LawPlanner::Value LawPlanner::operand(const ValueType& type) {
  p_.objects_ = 0;
  const Planner::Effort effort{0, std::min(p_.wish_.calls, kCallsOfEach)};
  return type.descriptor() == own_.descriptor() ? p_.changed_object(type.name, effort)
                                                : p_.value(Planner::instantiated(type), effort);
}

LawPlanner::Value LawPlanner::alike(const ValueType& type) {
  if (p_.wish_.values == drivers::Values::drawn)
    builder_.add(Statement::Kind::action, p_.invocation({"Trial$Draw", "echo", "()V"}, {}, {}));
  builder_.begin_part();
  p_.random_.seed(p_.wish_.seed);
  const Value built = operand(type);
  if (!built) return {};
  // The values are drawn here, and not where the object is used.
  const std::size_t slot = p_.variable(Slot::Kind::expression, type);
  builder_.add(Statement::Kind::assignment, *built, slot);
  return builder_.use(slot);
}

LawPlanner::Values LawPlanner::copies(const ValueType& type, std::size_t count) {
  const std::size_t begin = builder_.begin_part();
  const Value built = operand(type);
  const std::size_t end = builder_.begin_part();
  Values all;
  while (built && all.size() < count) {
    if (!all.empty()) builder_.add_again(begin, end);
    if (built->descriptor.size() == 1) {
      all.push_back(*built);
      continue;
    }
    const std::size_t slot =
        p_.variable(type.dimensions > 0 ? Slot::Kind::variable : Slot::Kind::expression, type);
    builder_.add(Statement::Kind::assignment, *built, slot);
    all.push_back(builder_.use(slot));
  }
  return all;
}

/// The second object may also have a superclass, a subclass, or a class that equals tests for.
LawPlanner::Value LawPlanner::equality(const char* method) {
  const Value a = alike(own_);
  std::vector<ValueType> types{own_};
  const auto add = [&](const ValueType& type) {
    if (type.name != classfile::kObject &&
        std::ranges::count(types, type.name, &ValueType::name) == 0)
      types.push_back(type);
  };
  const classfile::ClassFile& c = *p_.entry_.owner;
  if (const classfile::Method* equals = declared_method(c, kEquals);
      equals != nullptr && equals->code)
    for (const ValueType& tested : use_of(p_.api_, c, *equals, 0).tests) add(tested);
  if (c.super_name && !classfile::is_of_the_runtime(*c.super_name))
    add({std::string(*c.super_name)});
  for (const Producer& producer : p_.api_.open_producers(own_.name, p_.package_))
    add({producer.yields});
  p_.shuffle(types, 1);
  types.resize(std::min(types.size(), kMostRelatives));
  Planner::Alternatives others;
  for (const ValueType& type : types) others.emplace_back([&] { return alike(type); });
  const Value b = p_.one_of({}, others);
  if (!a || !b) return {};
  return law_call({"EqualsLaw", method, "(Ljava/lang/Object;Ljava/lang/Object;)Z"}, {}, {*a, *b});
}

LawPlanner::Value LawPlanner::comparator() {
  const classfile::ClassFile& c = *p_.entry_.owner;
  if (const std::string& name = p_.wish_.constant; !name.empty())
    return p_.static_field(c, *std::ranges::find(c.fields, name, &classfile::Field::name));
  return p_.entry_.method->flags.is_static() ? p_.call(p_.entry_, {own_.name}, {}) : alike(own_);
}

LawPlanner::Value LawPlanner::order() {
  auto type = compared_type(*p_.entry_.owner, *p_.entry_.method, p_.wish_.constant);
  if (type && type->name == classfile::kObject && p_.entry_.method->name == "compare")
    if (const ParameterUse& use = p_.parameter_use(p_.entry_, 0); !use.casts.empty())
      type = use.casts[0];
  Values operands;
  for (int n = type ? 0 : 1; n <= 3; ++n) {
    const Value one = n == 0 ? comparator() : alike(type.value_or(own_));
    if (!one) return {};
    operands.push_back(*one);
  }
  if (!type)
    return law_call({"OrderLaw", "natural", fmt::format("({0}{0}{0})Z", "Ljava/lang/Comparable;")},
                    {}, operands);
  return law_call(
      {"OrderLaw", "by", fmt::format("(L{0};{1}{1}{1})Z", kComparator, "Ljava/lang/Object;")}, {},
      operands);
}

Expression LawPlanner::entry_call(Values operands) {
  const classfile::Method& m = *p_.entry_.method;
  Expression receiver;
  if (operands.size() > m.type->parameters.size()) {
    receiver = operands[0];
    operands.erase(operands.begin());
  }
  for (std::size_t n = 0; n < operands.size(); ++n)
    if (const ValueType type = erased_type(m.type->parameters[n]);
        type.descriptor() != operands[n].descriptor && !type.is_primitive)
      operands[n] = p_.cast(type, operands[n]);
  return p_.invocation({own_.name, std::string(m.name), std::string(m.descriptor)}, receiver,
                       operands);
}

LawPlanner::Value LawPlanner::alias() {
  std::vector<std::size_t> slots;
  Values states;
  while (slots.size() < 4)
    states.push_back(
        builder_.use(slots.emplace_back(builder_.add_slot({Slot::Kind::expression, kLawState}))));
  std::vector<AliasPair> pairs = alias_pairs(p_.api_, *p_.entry_.owner, *p_.entry_.method);
  p_.shuffle(pairs, 0);
  std::vector<ScriptBuilder::Option> options;
  options.reserve(pairs.size());
  for (const AliasPair& pair : pairs)
    options.emplace_back([&] { return add_aliased_calls(pair, slots); });
  // Longer sequences leave room for only one pair in a method.
  if (!builder_.choose(options, p_.is_sampled() && p_.wish_.calls > 0 ? 1 : kMostPairs)) return {};
  return law_call({"AliasLaw", "check", fmt::format("({0}{0}{0}{0})Z", kLawState)}, {}, states);
}

/// The copies are those of AliasLaw.check, in its order.
bool LawPlanner::add_aliased_calls(const AliasPair& pair, const std::vector<std::size_t>& states) {
  const Values objects = copies(pair.type, states.size());
  const Views views = objects.empty() ? Views{} : views_of(pair.type, pair.part);
  if (views.empty()) return false;
  require_copies(objects[0], objects[1], views);
  require_copies(objects[2], objects[3], views);
  const auto second = [&](const Expression& object) {
    return pair.part ? followed_by(object, access(pair.type.name, *pair.part)) : object;
  };
  Values aliased, separate;
  for (const ValueType& type : operands_of(p_.api_, *p_.entry_.owner, *p_.entry_.method)) {
    Values both{objects[0], objects[1]};
    if (aliased.size() == pair.second)
      both = {second(objects[0]), second(objects[2])};
    else if (aliased.size() != pair.first)
      both = copies(type, 2);
    if (both.empty()) return false;
    aliased.push_back(both[0]);
    separate.push_back(both[1]);
  }
  builder_.add(Statement::Kind::action, entry_call(aliased));
  builder_.add(Statement::Kind::action, entry_call(separate));
  declare_state(pair.type, views);
  for (std::size_t n = 0; n < states.size(); ++n)
    builder_.add(Statement::Kind::assignment, state_of(objects[n], views), states[n]);
  return true;
}

LawPlanner::Value LawPlanner::copy() {
  if (p_.steps_of(own_.name).empty()) return {};
  const Values objects = copies(own_, 2);
  const Views views = objects.empty() ? Views{} : views_of(own_, {});
  if (views.empty()) return {};
  Expression made = entry_call({objects[0]});
  if (made.descriptor != own_.descriptor()) {
    made = p_.cast(own_, made);
    made.code.push_back(
        {Operation::Kind::of_class, classfile::Opcode::checkcast, {own_.name, {}, {}}});
  }
  made = p_.named(own_, made);
  require_copies(objects[0], objects[1], views);
  p_.has_steps_ = false;
  p_.in_prefix([&] {
    p_.change({own_.name, made}, {0, p_.is_sampled() ? 2U : 1U});
    return true;
  });
  declare_state(own_, views);
  return law_call({"CopyLaw", "check", fmt::format("({0}{0})Z", kLawState)}, {},
                  {state_of(objects[0], views), state_of(objects[1], views)});
}

}  // namespace heapsum::drivers
