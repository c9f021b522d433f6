// SPDX-License-Identifier: Apache-2.0
// Plans the calls by which a test shows the state of an object. They add no parameter and no choice to a script, so they may
// depend on the given values.
#include <algorithm>
#include <array>
#include <utility>

#include <heapsum/classfile/bytecode.hpp>

#include "accessors.hpp"
#include "method_planner.hpp"

namespace heapsum::drivers {

using classfile::Method;

namespace {

// Together they stay below the results that a driver can record.
constexpr std::size_t kMostObservers = 6, kMostKeys = 8, kObserversOfAllKeys = 2, kMostDrained = 7;
constexpr std::size_t kMostAccessPaths = 32;
constexpr int kLongestAccessPath = 5;

constexpr auto kLookups = std::to_array<std::string_view>({"get", "contains", "lookup", "find"});
constexpr auto kDrains = std::to_array<std::string_view>(
    {"poll", "pop", "dequeue", "extract", "remove", "deleteMin", "deleteMax", "delMin", "delMax",
     "takeLeast", "takeMin", "takeMax"});

bool has_prefix_among(const Method& m, const auto& prefixes) {
  return std::ranges::any_of(prefixes, [&](std::string_view s) { return m.name.starts_with(s); });
}

/// Returns the argument of a repeated call in one iteration. The counter is the last `i` of its text.
Expression in_iteration(Expression argument, std::size_t i) {
  argument.text.replace(argument.text.rfind('i'), 1, std::to_string(i));
  for (Operation& o : argument.code)
    if (o.kind == Operation::Kind::counter) o = {.kind = Operation::Kind::integer, .number = i};
  return argument;
}

/// Returns the values of the parameters that the expression reads; nothing if it reads a variable, or if its call did not run.
std::optional<std::vector<jvm::Draw>> draws_behind(const Expression& e, const jvm::Draws& given) {
  std::vector<jvm::Draw> all;
  for (const Operation& o : e.code) {
    if (o.kind == Operation::Kind::integer) all.push_back({static_cast<std::int64_t>(o.number)});
    if (o.kind != Operation::Kind::slot) continue;
    if (!given.contains(o.number)) return {};
    all.push_back(given.at(o.number));
  }
  return all;
}

bool returns_jdk_value(const Method& m) {
  const auto& returns = m.type->returns;
  return returns && !m.flags.is_static() && !returns->class_name.ends_with("Iterator") &&
         (returns->class_name.empty() || classfile::is_of_the_runtime(returns->class_name));
}

}  // namespace

/// The first keys of a loop are those that a cache evicts.
void MethodPlanner::note_key(const Member& callee, const Expression& argument) {
  if (!wish_.is_test) return;
  const classfile::FieldType& type = callee.method->type->parameters[0];
  if (std::ranges::count(argument.code, Operation::Kind::counter, &Operation::kind) > 0) {
    for (std::size_t i = 1; i <= 3; ++i) keys_.push_back({type, in_iteration(argument, i)});
  } else if (const auto draws = draws_behind(argument, wish_.given); draws && !draws->empty()) {
    keys_.push_back({type, argument});
  }
}

std::vector<Expression> MethodPlanner::keys_of(const classfile::FieldType& type) {
  std::vector<Expression> all;
  std::vector<std::optional<std::vector<jvm::Draw>>> values;
  const auto add = [&](const Expression& key) {
    const auto value = draws_behind(key, wish_.given);
    if (all.size() == kMostKeys || std::ranges::count(values, value) > 0) return;
    all.push_back(key);
    values.push_back(value);
  };
  const auto& tested = entry_.method->type->parameters;
  if (key_ && !tested.empty() && tested[0] == type) add(*key_);
  for (const Key& key : keys_)
    if (key.type == type) add(key.value);
  return all;
}

/// An observer returns a value of the JDK and changes nothing. It takes no argument, or a key. Those that read what the tested
/// method writes come first. If there is none, one method that changes the object has to do.
std::vector<Planner::Member> MethodPlanner::observers_of(const std::string& type) {
  std::vector<Member> pure, others;
  std::set<std::string_view> names{"hashCode", "clone", "toString", "equals", "compareTo"};
  for (const auto& [owner, m] : api_.methods(*api_.find(type))) {
    const auto& parameters = m->type->parameters;
    const bool takes_key = type == wish_.owner && m != entry_.method && owner == entry_.owner &&
                           parameters.size() == 1 && !keys_of(parameters[0]).empty();
    if (returns_jdk_value(*m) && (parameters.empty() || takes_key) &&
        (api_.is_open(*owner, *m, package_) || is_behind_bridge({owner, m})) &&
        names.insert(m->name).second)
      (uses_.of(*owner, *m).writes.empty() && m->code ? pure : others).push_back({owner, m});
  }
  const auto& written = use_of_entry().writes;
  const auto is_affected = [&](const Member& m) {
    return std::ranges::any_of(uses_.of(*m.owner, *m.method).reads,
                               [&](std::string_view field) { return written.contains(field); });
  };
  if (pure.empty() && revealing_method(type, pure)) return {};
  const std::size_t most = pure.empty() ? 1 : kMostObservers;
  if (pure.empty()) pure = std::move(others);
  if (std::ranges::any_of(pure, is_affected)) std::erase_if(pure, std::not_fn(is_affected));
  pure.resize(std::min(pure.size(), most));
  return pure;
}

/// That is the `get` of a cache that counts its uses, or the `poll` of a queue. One that may wait is of no use.
std::optional<Planner::Member> MethodPlanner::revealing_method(const std::string& type,
                                                               const std::vector<Member>& pure) {
  if (type != wish_.owner) return {};
  const bool has_lookup = std::ranges::any_of(
      pure, [](const Member& m) { return !m.method->type->parameters.empty(); });
  std::optional<Member> lookup, removal;
  for (const auto& [owner, m] : api_.methods(*api_.find(type))) {
    if (!returns_jdk_value(*m) || !m->code ||
        !(api_.is_open(*owner, *m, package_) || is_behind_bridge({owner, m})) ||
        uses_.of(*owner, *m).writes.empty() ||
        std::ranges::count(m->exceptions, "java/lang/InterruptedException") > 0)
      continue;
    const auto& parameters = m->type->parameters;
    if (parameters.empty() && has_prefix_among(*m, kDrains)) return Member{owner, m};
    if (!lookup && !has_lookup && parameters.size() == 1 && has_prefix_among(*m, kLookups) &&
        !keys_of(parameters[0]).empty())
      lookup = {owner, m};
    if (!removal && parameters.empty() && unlinks({owner, m})) removal = {owner, m};
  }
  return lookup ? lookup : removal;
}

bool MethodPlanner::unlinks(const Member& method) {
  const auto& writes = uses_.of(*method.owner, *method.method).writes;
  const FieldUse& tested = use_of_entry();
  const classfile::FieldType& result = *method.method->type->returns;
  const bool is_element =
      !result.is_array() && result.kind != classfile::TypeKind::boolean &&
      method.method->name != "toString" && method.method->name != "clone" &&
      (result.class_name.empty() || package_of(result.class_name) == "java/lang");
  return is_element && !keys_.empty() &&
         std::ranges::any_of(method.owner->fields, [&](const classfile::Field& f) {
           return f.type.is_reference() && !f.flags.is_static() && writes.contains(f.name) &&
                  tested.writes.contains(f.name);
         });
}

void MethodPlanner::observe_by(const Member& observer, const Object& object,
                               std::size_t most_keys) {
  const Method& m = *observer.method;
  read_types_.push_back(result_type(*observer.owner, m, {}));
  const auto add = [&](const std::vector<Expression>& arguments) {
    builder_.add(Statement::Kind::action,
                 invocation({object.type, std::string(m.name), std::string(m.descriptor)},
                            object.value, arguments),
                 0, Role::observer);
  };
  if (m.type->parameters.empty()) return add({});
  std::vector<Expression> keys = keys_of(m.type->parameters[0]);
  keys.resize(std::min(keys.size(), most_keys));
  for (const Expression& key : keys) add({unambiguous(observer, key)});
}

void MethodPlanner::observe(const Object& object) {
  const std::vector<Member> observers = observers_of(object.type);
  std::size_t lookups = 0;
  for (const Member& observer : observers) {
    lookups += observer.method->type->parameters.size();
    const bool is_pure = uses_.of(*observer.owner, *observer.method).writes.empty();
    observe_by(observer, object, is_pure && lookups <= kObserversOfAllKeys ? kMostKeys : 1);
  }
  const auto revealing = revealing_method(object.type, observers);
  if (!revealing) return;
  const bool is_drain = revealing->method->type->parameters.empty();
  const std::size_t elements = std::min(keys_.size() + 1, kMostDrained);
  for (std::size_t n = 0; n < (is_drain ? elements : 1); ++n)
    observe_by(*revealing, object, kMostKeys);
}

void MethodPlanner::observe_paths(const std::vector<Object>& roots) {
  std::vector<Object> holders = roots;
  std::size_t paths = 0;
  for (int length = 1; length <= kLongestAccessPath; ++length)
    for (const Object& holder : std::exchange(holders, {})) {
      const auto observers = length == 1 ? observers_of(holder.type) : std::vector<Member>();
      for (const ReadMember& member : read_members(api_, *api_.find(holder.type), package_)) {
        const std::string name = member.text.substr(0, member.text.find('(')),
                          type(member.erased.class_name), descriptor = descriptor_of(member.erased);
        const bool is_value = type.empty() || package_of(type) == "java/lang";
        if (member.erased.is_array() || (!is_value && classfile::is_of_the_runtime(type)) ||
            std::ranges::any_of(observers, [&](const Member& m) { return m.method->name == name; }))
          continue;
        if (++paths > kMostAccessPaths) return;
        Expression path{holder.value.text + "." + name, descriptor, holder.value.code};
        if (name == member.text)
          path.code.push_back({Operation::Kind::field,
                               classfile::Opcode::getfield,
                               {holder.type, name, descriptor}});
        else
          path = invocation({holder.type, name, "()" + descriptor}, holder.value, {});
        builder_.add(Statement::Kind::action, path, 0, Role::observer);
        if (!is_value && api_.is_named(type, package_)) holders.push_back({type, path});
      }
    }
}

void MethodPlanner::observe_elements(const std::vector<Object>& objects) {
  const std::string iterable = "java/lang/Iterable";
  for (const Object& object : objects)
    if (api_.hierarchy().is_below(object.type, iterable) &&
        !revealing_method(object.type, observers_of(object.type)))
      return builder_.add(
          Statement::Kind::iteration,
          invocation({iterable, "iterator", "()Ljava/util/Iterator;"}, object.value, {}), 0,
          Role::observer);
}

}  // namespace heapsum::drivers
