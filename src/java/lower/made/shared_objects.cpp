// SPDX-License-Identifier: Apache-2.0
#include "shared_objects.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "java/left_out.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

/// Returns the model that replaces an object of this JDK class by the constant that alone has its value.
std::optional<std::string_view> canonical_model(const std::string& of) {
  return model(of, "canonical", fmt::format("(L{0};)L{0};", of));
}

/// Such as `() -> 0`, Function.identity() and Comparator.naturalOrder().
bool is_shared_function(Hierarchy& hierarchy, const Klass& k) {
  return k.file != nullptr && !k.is_abstract() &&
         (k.is_lambda() || (classfile::is_of_the_runtime(k.name) &&
                            hierarchy.is_below(k.name, "java/util/Comparator"))) &&
         std::ranges::all_of(k.file->fields, [](const auto& f) { return f.flags.is_static(); });
}

}  // namespace

const classfile::Field* values_of(const Klass& k) {
  const std::string array = fmt::format("[L{};", k.name);
  const auto at = std::ranges::find_if(k.file->fields, [&](const classfile::Field& f) {
    return f.flags.is_static() && f.flags.is_synthetic() && f.descriptor == array;
  });
  return at == k.file->fields.end() ? nullptr : &*at;
}

/// Returns the enum whose constants have this class, or null.
const Klass* SharedObjects::enum_of(const std::string& of) {
  if (of.starts_with('[')) return nullptr;
  const Klass* k = &hierarchy_.find(of);
  if (k->super != kEnum && !k->super.empty()) k = &hierarchy_.find(k->super);
  return k->super == kEnum && !is_left_out(hierarchy_, *k) && values_of(*k) != nullptr ? k
                                                                                       : nullptr;
}

Member SharedObjects::late(const std::string& key, const std::string& wish, Late how) {
  how.method = helper(methods_.name(key, {wish}));
  return late_.try_emplace(key, std::move(how)).first->second.method;
}

Member SharedObjects::resolver(const std::string& of) {
  const std::string type = classes_.reach(of).as.name;
  return late("#constant-for " + of, "constant-for-" + type,
              {{}, fmt::format("(L{};)V", of), type, [this, of] { return resolver_body(of); }});
}

bool SharedObjects::may_be_shared(const std::string& of) {
  if (canonical_model(of)) return true;
  return !of.starts_with('[') && (enum_of(of) != nullptr || (!classfile::is_of_the_runtime(of) &&
                                                             !hierarchy_.find(of).is_interface()));
}

std::optional<Member> SharedObjects::constant_for(const std::string& of) {
  if (!has_input_ || !may_be_shared(of)) return {};
  const auto is_below = [&](const std::string& c) { return hierarchy_.is_below(c, of); };
  if (enum_of(of) == nullptr && !canonical_model(of) &&
      std::ranges::none_of(facts_.shared_classes(), is_below))
    return {};
  return resolvers_[classes_.reach(of).as.name] = resolver(of);
}

std::optional<Member> SharedObjects::receiver_for(const classfile::MethodRef& ref) {
  const std::string of(ref.owner.name);
  if (!has_input_ || of.starts_with('[') ||
      (!classfile::is_of_the_runtime(of) && !hierarchy_.find(of).is_interface()))
    return {};
  const bool runs_own_code =
      std::ranges::any_of(facts_.shared_classes(), [&](const std::string& c) {
        const auto place = hierarchy_.is_below(c, of)
                               ? hierarchy_.method(c, ref.name, ref.descriptor)
                               : std::nullopt;
        return place && (!classfile::is_of_the_runtime(place->owner->name) || !place->method->code);
      });
  return runs_own_code ? std::optional(resolver(of)) : std::nullopt;
}

std::string SharedObjects::constant_or(const std::string& type, const std::string& variable) const {
  const auto at = resolvers_.find(type);
  return at == resolvers_.end()
             ? variable
             : fmt::format("({} @ {} {})", at->second.owner, at->second.name, variable);
}

/// While the initialiser runs there is no array of constants yet, and no object of the input either.
std::string SharedObjects::constant_body(const Klass& k) {
  std::size_t count = 0;
  for (const classfile::Field& f : k.file->fields)
    if (f.flags.is_enum()) ++count, fields_.is_read({&k, &f});
  const std::string start = initialisers_.started_or_null(k.name);
  const std::string all = fields_.resolved(
      fmt::format("({{{0}}} $ {{static {0} {1} [L{0};}})", k.name, values_of(k)->name));
  const std::string ordinal = fields_.resolved("(p0 $ {field java/lang/Enum ordinal I})");
  return fmt::format(
      "(if (p0 = null) null else (begin {0} (if ({1} = null) p0 else (begin (assume (({2} >= 0) "
      "and ({2} < {3}))) ({1} at {2})))))",
      start, all, ordinal, count);
}

std::string SharedObjects::resolver_body(const std::string& of) {
  const std::string type = classes_.reach(of).as.name;
  if (const auto text = canonical_model(of))
    return fmt::format("(begin {} {})", initialisers_.started_or_null(of), fields_.resolved(*text));
  const Klass* whole = enum_of(of);
  if (whole != nullptr && whole->name == of) return constant_body(*whole);
  const auto constant = [&](const Klass& k) {
    const Member by = resolver(k.name);
    return fmt::format("({} @ {} (cast {} p0))", by.owner, by.name, classes_.home(k.name).name);
  };
  std::string cases, end;
  const auto add = [&](const std::string& test, const std::string& object, const std::string& as) {
    cases += fmt::format(
        "(if {0} (var Object it := {1} in (begin (assume (it instanceof {2})) (found := (cast {2} "
        "it)) true)) else ",
        test, object, as);
    end += ")";
  };
  if (whole != nullptr) add("(p0 != null)", constant(*whole), type);
  for (const std::string& name : facts_.shared_classes())
    if (const Klass* k = enum_of(name);
        k != nullptr && classes_.has(name) && hierarchy_.is_below(name, of))
      add(fmt::format("(p0 instanceof {})", classes_.home(name).name), constant(*k),
          classes_.home(name).name);
  for (const auto& [path, c] : objects_read())
    if (!classfile::is_of_the_runtime(c) && hierarchy_.is_below(c, of))
      add(stands_for("p0", c, member_of(path)),
          fmt::format("(begin {} {})", initialisers_.started_or_null(path[0].owner),
                      fields_.value_at(path)),
          classes_.home(c).name);
  return fmt::format("(var {} found := p0 in (begin {}true{} found))", type, cases, end);
}

Member SharedObjects::jdk_resolver(const std::set<std::string>& classes) {
  return late(
      fmt::format("#jdk-constant-for {}", fmt::join(classes, " ")), "constant-for-jdk",
      {{}, "(Ljava/lang/Object;)V", "Object", [=, this] { return jdk_resolver_body(classes); }});
}

std::string SharedObjects::jdk_resolver_body(const std::set<std::string>& classes) {
  std::string cases;
  const auto add = [&](const std::string& of, const JavaNames::Member& name,
                       const std::string& object) {
    cases += fmt::format(
        "(if (and (found = p0) {0} ({1} != null)) (begin (found := {1}) true) else true) ",
        stands_for("p0", of, name), object);
  };
  for (const auto& [path, of] : objects_read())
    if (classes.contains(of)) add(of, member_of(path), fields_.value_at(path));
  if (const std::string of = "java/lang/Class"; classes.contains(of))
    for (const Constants::ClassObject& object : constants_.class_objects())
      add(of, {object.of, "class"}, constants_.class_object(object.of));
  return fmt::format("(var Object found := p0 in (begin {}found))", cases);
}

/// The JDK's own static objects are shared as well, where their class is known.
const std::vector<assumptions::SharedObject>& SharedObjects::objects_read() {
  const std::size_t size =
      fields_.statics_read().size() + fields_.count() + classes_.order().size();
  if (std::exchange(read_at_, size) == size) return read_;
  std::map<JavaNames::Member, assumptions::SharedObject> found;
  for (const assumptions::FieldName& root : fields_.statics_read()) {
    for (const assumptions::SharedObject& object : facts_.state_of(root).shared)
      found.emplace(member_of(object.path), object);
    if (classfile::is_of_the_runtime(root.owner) && root.field->flags.is_final() &&
        root.field->type.is_reference())
      found.emplace(member_of({root}),
                    assumptions::SharedObject{{root}, name_of(root.field->type)});
  }
  read_.clear();
  for (const auto& [name, object] : found)
    if (classes_.has(object.of) && classes_.klass(object.of).file != nullptr &&
        !classes_.klass(object.of).is_abstract() && fields_.has_all(object.path))
      read_.push_back(object);
  return read_;
}

/// Returns the test whether the variable holds a stand-in for the object.
std::string SharedObjects::stands_for(const std::string& variable, const std::string& of,
                                      const JavaNames::Member& object) {
  const std::string type = classes_.home(of).name;
  std::string wish =
      "is-" + member_name(object.name == "class" ? object.owner + "-class" : object.name);
  while (hidden_.try_emplace({type, wish}, object).first->second != object) wish += "-too";
  return fmt::format("(({0} instanceof {1}) and ((cast {1} {0}) $ {2}))", variable, type,
                     fields_.added(of, wish, "Z", false));
}

Member SharedObjects::same(const std::set<std::string>& classes, const std::string& pooled) {
  return late(fmt::format("#same {} {}", fmt::join(classes, " "), pooled), "is-same",
              {{}, "(Ljava/lang/Object;Ljava/lang/Object;)V", "bool", [=, this] {
                 return same_body(classes, pooled);
               }});
}

std::string SharedObjects::same_body(const std::set<std::string>& classes,
                                     const std::string& pooled) {
  std::set<std::string> tests;
  const auto add = [&](const std::string& of, const JavaNames::Member& name,
                       const std::string& object) {
    for (const auto& [one, other] : {std::pair("p0", "p1"), std::pair("p1", "p0")})
      tests.insert(fmt::format("(var Object it := {} in (and (it != null) ({} = it) {}))", object,
                               one, stands_for(other, of, name)));
  };
  std::set<std::string> wanted = classes;
  if (wanted.erase(std::string(kEnum)) > 0)
    for (const std::string& of : classes_.order())
      if (enum_of(of) != nullptr && resolvers_.contains(classes_.home(of).name)) wanted.insert(of);
  for (const std::string& of : wanted) {
    if (const Klass* k = enum_of(of); k != nullptr && classes_.has(k->name)) {
      const Member by = resolver(k->name);
      tests.insert(
          fmt::format("(and (p0 instanceof {0}) (p1 instanceof {0}) (({1} @ {2} (cast {0} p0)) = "
                      "({1} @ {2} (cast {0} p1))))",
                      classes_.home(k->name).name, by.owner, by.name));
      continue;
    }
    for (const auto& [path, c] : objects_read())
      if (c == of && !(is_pooled(of) && classfile::is_of_the_runtime(path[0].owner)))
        add(of, member_of(path), fields_.value_at(path));
    if (of != "java/lang/Class") continue;
    for (const Constants::ClassObject& object : constants_.class_objects())
      add(of, {object.of, "class"}, object.field);
  }
  // Each operand of an `or` counts as a level of nesting, so that many go into groups.
  constexpr std::size_t kGroup = 200;
  std::string all;
  std::size_t count = 0;
  for (const std::string& test : tests)
    all += (++count % kGroup == 0 ? " false) (or " : " ") + test;
  const std::string groups = fmt::format("(or (p0 = p1) {}{} false)", pooled, all);
  return count < kGroup ? groups : fmt::format("(or {})", groups);
}

std::string SharedObjects::same_function(std::string_view one, std::string_view other) {
  const Member by = late("#same-function", "is-same-function",
                         {{}, "(Ljava/lang/Object;Ljava/lang/Object;)V", "bool", [this] {
                            return same_function_body();
                          }});
  return fmt::format("(({0} @ {1} {2} {3}) or ({0} @ {1} {3} {2}))", by.owner, by.name, one, other);
}

/// p0 is a function that the program has created; p1 is an input, or comes from the same call site.
std::string SharedObjects::same_function_body() {
  std::string is_function, are_alike;
  for (const std::string& of : classes_.order()) {
    if (!is_shared_function(hierarchy_, classes_.klass(of))) continue;
    const std::string& type = classes_.home(of).name;
    is_function += fmt::format("(p0 instanceof {}) ", type);
    are_alike += fmt::format("((p0 instanceof {0}) and (p1 instanceof {0})) ", type);
  }
  if (is_function.empty()) return "false";
  return fmt::format(
      "(and (p0 instanceof {0}) ((cast {0} p0) $ {1}) (or {2}false) (p1 instanceof {0}) "
      "(if ((cast {0} p1) $ {1}) (or {3}false) else (and ((cast {0} p1) $ {4}) "
      "(unsupported \"an input that is a function which a JVM creates only once\"))))",
      classes_.class_of_objects(), fitting_.made_by_program(), is_function, are_alike,
      fields_.added(std::string(kObjectMethods), "is-cached-function", "Z", false));
}

bool SharedObjects::settle() {
  const std::size_t count = late_.size();
  bool is_changed = false;
  for (auto& [key, one] : late_) {
    std::string body = one.make();
    is_changed |= body != one.body;
    one.body = std::move(body);
  }
  return is_changed || late_.size() > count;
}

void SharedObjects::finish() {
  for (const auto& [key, one] : late_)
    methods_.add_function(kConstants, one.method.name, parameters_of(one.descriptor), one.result,
                          one.body);
}

}  // namespace heapsum::lower
