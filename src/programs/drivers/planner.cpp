// SPDX-License-Identifier: Apache-2.0
#include "planner.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/jml/weave.hpp>

namespace heapsum::programs {

using classfile::ClassFile;
using classfile::Method;

namespace {

constexpr unsigned kDeepestObject = 3;
constexpr std::size_t kProducersTried = 10, kProducersOfInput = 4;
constexpr std::size_t kStepsOfInput = 8, kStepsOfPart = 3, kOverloadsOfStep = 2;

bool intersect(const std::set<std::string_view>& a, const std::set<std::string_view>& b) {
  return std::ranges::any_of(a, [&](std::string_view name) { return b.contains(name); });
}

/// Returns the name of the method that checks the JML contract around a call, if the class has one.
std::optional<std::string> contract_name(const ClassFile& c, const Method& m) {
  const std::string name = m.name == "<init>" ? std::string(jml::kNewContract)
                                              : std::string(m.name) + std::string(jml::kContract);
  const bool has_one = std::ranges::any_of(c.methods, [&](const Method& other) {
    return other.name == name && other.type->parameters == m.type->parameters;
  });
  return has_one ? std::optional(name) : std::nullopt;
}

bool is_assigned_by(const ClassFile& c, const classfile::Field& f) {
  return std::ranges::any_of(c.methods, [&](const Method& m) {
    return m.code && std::ranges::any_of(m.code->instructions, [&](const auto& i) {
             return i.opcode == classfile::Opcode::putfield && field_of(c, i).name == f.name;
           });
  });
}

bool is_overloaded(classfile::Hierarchy& hierarchy, const ClassFile& c, const Method& m) {
  return std::ranges::any_of(hierarchy.above_of(std::string(c.name)), [&](const auto* k) {
    return k->file != nullptr && (m.name != "<init>" || k->file == &c) &&
           std::ranges::any_of(k->file->methods, [&](const Method& other) {
             return other.name == m.name && !other.flags.is_synthetic() &&
                    other.type->parameters != m.type->parameters &&
                    other.type->parameters.size() == m.type->parameters.size();
           });
  });
}

}  // namespace

std::string driver_package(const std::string& owner) {
  return classfile::is_of_the_runtime(owner) ? "" : package_of(owner);
}

Planner::Planner(Api& api, FieldUses& uses, const DriverWish& wish)
    : api_(api), uses_(uses), wish_(wish), package_(driver_package(wish.owner)) {}

Result<Script, std::string> Planner::script() && {
  const std::size_t bracket = wish_.method.find('(');
  const auto place =
      api_.hierarchy().method(wish_.owner, wish_.method.substr(0, bracket),
                              wish_.method.substr(std::min(bracket, wish_.method.size())));
  if (!place || place->method->flags.is_private() || !api_.is_named(wish_.owner, package_))
    return Failure{std::string("no code outside its class can call it")};
  entry_ = {place->owner->file, place->method};
  const Effort effort{0, wish_.calls};
  std::optional<std::size_t> receiver;
  if (!entry_.method->flags.is_static() && entry_.method->name != "<init>") {
    receiver = object(wish_.owner, effort);
    if (!receiver)
      return Failure{fmt::format("{} has no accessible constructor", written(wish_.owner))};
  }
  const std::string on = receiver ? Script::use(*receiver) : "";
  change({wish_.owner, on}, effort);
  const Text last = call(entry_, on, effort);
  if (!last) return Failure{std::string("no accessible calls build its arguments")};
  if (wish_.calls > 0 && !has_steps_) return Failure{std::string("no call changes its input")};
  // An iterator may fail in any way once it is exhausted.
  if (receiver && entry_.method->type->parameters.empty())
    for (const auto& [name, test] : {std::pair("next", "hasNext"),
                                     {"previous", "hasPrevious"},
                                     {"nextElement", "hasMoreElements"}})
      if (entry_.method->name == name && api_.hierarchy().method(wish_.owner, test, "()Z"))
        builder_.add(Statement::Kind::condition, fmt::format("{}.{}()", on, test));
  builder_.end_setup();
  add_last_call(*last);
  return builder_.take(receiver);
}

/// The class of a returned iterator is seldom accessible, so this is where its methods run.
void Planner::add_last_call(const std::string& call) {
  const auto& result = entry_.method->type->returns;
  if (api_.access() != Access::outermost || entry_.method->name != "iterator" || !result ||
      result->class_name != "java/util/Iterator")
    return builder_.add(Statement::Kind::action, call);
  const std::size_t slot = builder_.variable(Slot::Kind::variable, "java.util.Iterator");
  builder_.add(Statement::Kind::assignment, call, slot);
  builder_.add(
      Statement::Kind::action,
      fmt::format("for (int i = 0; i < 5 && {0}.hasNext(); i++) {0}.next()", Script::use(slot)));
}

Planner::Text Planner::call(const Member& callee, const std::string& on, Effort effort) {
  const Method& m = *callee.method;
  std::vector<std::string> arguments;
  for (const ValueType& type : parameter_types(*callee.owner, m)) {
    const Text given = argument(callee, arguments.size(), type, effort);
    if (!given) return {};
    arguments.push_back(*given);
  }
  const std::string owner = written(std::string(callee.owner->name));
  const auto contract = contract_name(*callee.owner, m);
  const bool is_on_class = m.flags.is_static() || m.name == "<init>";
  const std::string name =
      m.name == "<init>" && !contract
          ? "new " + owner
          : fmt::format("{}.{}", is_on_class ? owner : on, contract.value_or(std::string(m.name)));
  return fmt::format("{}({})", name, fmt::join(arguments, ", "));
}

Planner::Text Planner::argument(const Member& callee, std::size_t n, const ValueType& type,
                                Effort effort) {
  const Method& m = *callee.method;
  if (type.is_primitive && type.dimensions == 0) return value(type, effort);
  if (!type.is_primitive && !api_.is_named(type.name, package_)) return {};
  std::vector<std::function<Text()>> alternatives{[&] { return value(type, effort); }};
  if (m.name == "equals" && &m == entry_.method && type.name == classfile::kObject)
    alternatives.emplace_back([&] { return value({wish_.owner}, effort); });
  if (is_nullable(m, n)) alternatives.emplace_back([] { return Text("null"); });
  Text given = alternatives.size() == 1 ? alternatives[0]() : one_of(type, alternatives);
  const bool is_exact =
      alternatives.size() == 1 && (type.dimensions > 0 || type.name == classfile::kString);
  const bool may_be_spread = m.flags.is_varargs() && n + 1 == m.type->parameters.size();
  if (given && !is_exact && (may_be_spread || is_overloaded(api_.hierarchy(), *callee.owner, m)))
    return fmt::format("({}) {}", written(type), *given);
  return given;
}

std::optional<std::size_t> Planner::object(const std::string& type, Effort effort) {
  if (effort.depth > kDeepestObject || !api_.is_named(type, package_)) return {};
  const std::size_t slot = builder_.variable(Slot::Kind::variable, written(type));
  const bool is_receiver = effort.depth == 0 && type == wish_.owner;
  std::vector<ScriptBuilder::Option> options;
  bool has_direct = false;  // a producer that needs no other object as its receiver
  for (const Producer& p : api_.open_producers(type, package_)) {
    if (options.size() >= (effort.depth < 2 ? kProducersTried : 2)) break;
    const bool is_indirect = p.needs_receiver();
    const auto runs =
        api_.hierarchy().method(p.yields, entry_.method->name, entry_.method->descriptor);
    if (is_receiver && p.yields != type && runs && runs->method != entry_.method) continue;
    options.emplace_back([this, &p, &has_direct, slot, effort, is_indirect] {
      if ((is_indirect && has_direct) || !produce(p, slot, effort.inner())) return false;
      has_direct |= !is_indirect;
      return true;
    });
  }
  const ClassFile* file = api_.find(type);
  const std::size_t usual =
      effort.depth == 0 ? kProducersOfInput : 1 + (effort.depth == 1 ? 1U : 0U);
  const std::size_t most = file->flags.is_enum() ? kProducersTried : usual;
  return builder_.choose(options, most) ? std::optional(slot) : std::nullopt;
}

bool Planner::produce(const Producer& producer, std::size_t slot, Effort effort) {
  const std::string owner(producer.owner->name);
  Text text;
  if (producer.method == nullptr) {
    text = fmt::format("{}.{}", written(owner), producer.field->name);
  } else if (producer.method->name == "<init>" || producer.method->flags.is_static()) {
    if (producer.owner->flags.is_enum() && producer.method->name == "valueOf") return false;
    text = call({producer.owner, producer.method}, "", effort);
  } else if (const Text on = changed_object(owner, {effort.depth, wish_.calls})) {
    text = call({producer.owner, producer.method}, *on, effort);
  }
  if (!text) return false;
  builder_.add(Statement::Kind::assignment, *text, slot);
  if (!text->starts_with("new "))
    builder_.add(Statement::Kind::condition, Script::use(slot) + " != null");
  return true;
}

/// An object under construction is offered again only to code that expects cycles: a walk over a tree need not end on one.
Planner::Text Planner::changed_object(const std::string& type, Effort effort) {
  const auto fresh = [&]() -> Text {
    const auto slot = object(type, effort);
    if (!slot) return {};
    change({type, Script::use(*slot)}, effort);
    return Script::use(*slot);
  };
  std::vector<std::function<Text()>> alternatives{fresh};
  if (api_.access() == Access::package || uses_.of(*entry_.owner, *entry_.method).expects_cycles)
    for (const Object& other : around_)
      if (other.type == type && !other.text.empty())
        alternatives.emplace_back([text = other.text] { return Text(text); });
  return alternatives.size() == 1 ? fresh() : one_of({type}, alternatives);
}

/// The first object that can be changed gets all the calls. The others get any number up to that.
void Planner::change(const Object& object, Effort effort) {
  if (effort.calls == 0 || (wish_.is_repeated && has_steps_)) return;
  std::vector<Member> steps = steps_of(object.type);
  if (object.text.empty())
    std::erase_if(
        steps, [](const Member& s) { return s.method == nullptr || !s.method->flags.is_static(); });
  if (steps.empty()) return;
  const bool is_first = !std::exchange(has_steps_, true);
  const std::size_t calls = is_first ? effort.calls : std::min<std::size_t>(effort.calls, 2);
  around_.push_back(object);
  for (std::size_t n = 0; n < calls && (is_first || !builder_.is_crowded()); ++n) {
    std::vector<ScriptBuilder::Option> options;
    if (!is_first) options.emplace_back([] { return true; });
    for (const Member& step : steps)
      options.emplace_back([&] {
        return add_step(object, step, {effort.depth + 1, calls - n - 1});
      });
    const std::size_t most = effort.depth == 0 ? kStepsOfInput : kStepsOfPart + 1;
    if (!builder_.choose(options, most) && is_first) has_steps_ = false;
  }
  around_.pop_back();
}

bool Planner::add_step(const Object& object, const Member& step, Effort effort) {
  if (step.method != nullptr) {
    is_in_loop_ = wish_.is_repeated;
    const Text text = call(step, object.text, effort);
    is_in_loop_ = false;
    if (text && wish_.is_repeated) builder_.repeat(*text);
    if (text && !wish_.is_repeated) builder_.add(Statement::Kind::action, *text);
    return text.has_value();
  }
  if (wish_.is_repeated) return false;
  const ValueType type = field_type(*step.owner, *step.field);
  const std::string field = fmt::format("{}.{}", object.text, step.field->name);
  if (is_collection(type) && is_assigned_by(*step.owner, *step.field))
    return add_element(field, type, effort);
  const Text given = value(type, effort);
  if (given) builder_.add(Statement::Kind::action, fmt::format("{} = {}", field, *given));
  return given.has_value();
}

/// Those that change what the method reads come first, then those that change what these read.
std::vector<Planner::Member> Planner::steps_of(const std::string& type) {
  const ClassFile* file = api_.find(type);
  const FieldUse& wanted = uses_.of(*entry_.owner, *entry_.method);
  std::vector<Member> all = changing_methods(*file);
  if (all.empty()) {
    all = assignable_fields(*file);
    std::erase_if(all, [&](const Member& m) { return !wanted.reads.contains(m.field->name); });
    return all;
  }
  const auto writes = [&](const Member& m, const std::set<std::string_view>& fields) {
    return intersect(uses_.of(*m.owner, *m.method).writes, fields);
  };
  const auto others =
      std::ranges::stable_partition(all, [&](const Member& m) { return writes(m, wanted.reads); });
  std::set<std::string_view> needed;
  for (auto at = all.begin(); at != others.begin(); ++at)
    for (const std::string_view name : uses_.of(*at->owner, *at->method).reads) needed.insert(name);
  if (!wanted.calls_abstract)
    all.erase(std::remove_if(others.begin(), all.end(),
                             [&](const Member& m) { return !writes(m, needed); }),
              all.end());
  std::map<std::string_view, std::size_t> overloads;
  std::vector<Member> few;
  for (const Member& m : all)
    if (++overloads[m.method->name] <= kOverloadsOfStep) few.push_back(m);
  return few;
}

std::vector<Planner::Member> Planner::changing_methods(const ClassFile& c) {
  std::vector<Member> all;
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const auto& [owner, m] : api_.methods(c))
    if (seen.emplace(m->name, m->descriptor).second && m->name != "<init>" &&
        api_.is_open(*owner, *m, package_) && !uses_.of(*owner, *m).writes.empty())
      all.push_back({owner, m});
  return all;
}

/// A class without methods that change it is changed through its fields, unless a constructor chooses their values.
std::vector<Planner::Member> Planner::assignable_fields(const ClassFile& c) {
  const bool is_inside = package_of(c.name) == package_ &&
                         !(is_public(*entry_.owner) && entry_.method->flags.is_public());
  std::vector<Member> all;
  for (const classfile::Field& f : c.fields) {
    const bool is_open =
        f.flags.is_public() || (is_inside && !f.flags.is_private() && !f.flags.is_protected());
    if (!is_open || f.flags.is_static() || f.flags.is_synthetic()) continue;
    const bool is_link = f.type.class_name == c.name && !f.type.is_array();
    if (is_collection(field_type(c, f)) ||
        (!f.flags.is_final() && (is_link || !is_assigned_by(c, f))))
      all.push_back({&c, nullptr, &f});
  }
  return all;
}

std::string Planner::written(const std::string& internal_name) {
  const std::string package = package_of(internal_name);
  const std::string simple = internal_name.substr(package.empty() ? 0 : package.size() + 1);
  const bool is_imported =
      package == package_ ||
      (package == "java/lang" &&
       api_.find(package_.empty() ? simple : package_ + "/" + simple) == nullptr);
  std::string java = is_imported ? simple : classfile::java_name(internal_name);
  std::ranges::replace(java, '$', '.');
  return java;
}

std::string Planner::written(const ValueType& type) {
  std::string java = type.is_primitive ? type.name : written(type.name);
  for (unsigned n = 0; n < type.dimensions; ++n) java += "[]";
  return java;
}

}  // namespace heapsum::programs
