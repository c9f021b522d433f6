// SPDX-License-Identifier: Apache-2.0
// Plans the calls of the collection law. They go to a proxy of ReferenceLaw.java, so they are those of the JDK's interface.
#include <algorithm>
#include <array>

#include <heapsum/classfile/bytecode.hpp>

#include "law_planner.hpp"

namespace heapsum::drivers {

namespace {

constexpr const char *kCollection = "java/util/Collection", *kMap = "java/util/Map",
                     *kSet = "java/util/Set", *kEntry = "java/util/Map$Entry";

/// The interfaces that have a reference. A class is compared by the first that it implements.
constexpr auto kCompared = std::to_array<const char*>(
    {"java/util/List", "java/util/Deque", "java/util/NavigableSet", "java/util/SortedSet", kSet,
     "java/util/Queue", kCollection, "java/util/NavigableMap", "java/util/SortedMap", kMap});

constexpr std::size_t kAdded = 4, kQueued = 7, kMoves = 5;       // calls
constexpr std::size_t kMethodsOfWhole = 12, kMethodsOfView = 7;  // among which a step chooses
constexpr std::size_t kViews = 3;

bool is_iterator(std::string_view type) {
  return type == "java/util/Iterator" || type == "java/util/ListIterator";
}

bool returns_view(const classfile::Method& m) {
  const std::string_view type = m.type->returns ? m.type->returns->class_name : "";
  return is_iterator(type) || std::ranges::count(kCompared, type) > 0;
}

/// Streams, comparators and the methods that take a function are left out.
bool has_comparable_effect(const classfile::Method& m) {
  const auto is_value = [](const classfile::FieldType& type) {
    return type.class_name.empty() || type.class_name == classfile::kObject;
  };
  const auto is_argument = [&](const classfile::FieldType& type) {
    return is_value(type) || type.class_name == kCollection || type.class_name == kMap ||
           m.name == "removeIf";
  };
  const auto& returns = m.type->returns;
  return !m.flags.is_static() && !m.flags.is_synthetic() && m.flags.is_public() &&
         std::ranges::all_of(m.type->parameters, is_argument) &&
         (!returns || is_value(*returns) || returns->class_name == kEntry || returns_view(m));
}

Expression checked(const std::string& type, Expression value) {
  value.descriptor = ValueType{type}.descriptor();
  value.code.push_back({Operation::Kind::of_class, classfile::Opcode::checkcast, {type, {}, {}}});
  return value;
}

}  // namespace

/// The steps of this law can break it, so they follow the setup. The engine gets no proxy, and only the class's own calls.
LawPlanner::Value LawPlanner::collection() {
  const Value all = p_.changed_object(own_.name, {0, p_.wish_.calls});
  if (!all) return {};
  builder_.end_setup();
  const auto* const type = std::ranges::find_if(kCompared, [&](const char* t) { return is_a(t); });
  if (type == kCompared.end())
    return law_call({"CollectionLaw", "size", "(Ljava/lang/Iterable;I)Z"}, {},
                    {*all, p_.invocation({own_.name, "size", "()I"}, *all, {})});
  const bool is_map = !is_a(kCollection);
  Expression alone =
      is_map ? law_call({"CollectionLaw", "checkMap", "(Ljava/util/Map;)Z"}, {}, {*all})
             : law_call({"CollectionLaw", "check", "(Ljava/util/Collection;)Z"}, {}, {*all});
  if (!p_.is_sampled()) return alone;
  TypeBindings types = bindings_in(p_.api_, own_, *p_.api_.find(is_map ? kMap : kCollection));
  Compared whole{*type, *all, Planner::instantiated(types[is_map ? "K" : "E"]),
                 Planner::instantiated(types["V"])};
  const Value set = is_map ? std::nullopt : own_set(*all);
  if (!set) return compare(whole);
  whole.type = kSet;
  whole.object = *set;
  builder_.add(Statement::Kind::action, compare(whole));
  return alone;
}

/// Some samples compare a view that the interfaces of the JDK do not have, such as the distinct elements of a bag.
LawPlanner::Value LawPlanner::own_set(const Expression& all) {
  std::vector<Value> sets(2);
  for (const char* name : {"keySet", "entrySet", "uniqueSet", "elementSet"})
    if (const auto place = p_.api_.hierarchy().method(own_.name, name, "()Ljava/util/Set;");
        place && place->method->flags.is_public())
      sets.emplace_back(p_.invocation({own_.name, name, "()Ljava/util/Set;"}, all, {}));
  return sets[p_.wish_.seed % sets.size()];
}

Expression LawPlanner::compare(Compared on) {
  const Expression type{p_.written(on.type) + ".class",
                        "Ljava/lang/Class;",
                        {{Operation::Kind::of_class, classfile::Opcode::ldc, {on.type, {}, {}}}}};
  const Expression proxy = law_call(
      {"ReferenceLaw", "beside", "(Ljava/lang/Class;Ljava/lang/Object;)Ljava/lang/Object;"}, {},
      {type, on.object});
  on.object = p_.named({on.type}, checked(on.type, proxy));
  // A collection grows only if most calls add.
  Methods adding = methods_of(on);
  std::erase_if(adding, [](const classfile::Method* m) {
    return m->name != "put" && (m->name != "add" || m->type->parameters.size() > 1);
  });
  for (std::size_t n = 0; !adding.empty() && n < (on.type == "java/util/Queue" ? kQueued : kAdded);
       ++n)
    add_step(on, Methods(3, adding[0]), 3);
  add_steps(on, kMethodsOfWhole, kViews);
  return law_call({"ReferenceLaw", "check", "(Ljava/lang/Object;)Z"}, {}, {on.object});
}

LawPlanner::Methods LawPlanner::methods_of(const Compared& on) {
  classfile::Hierarchy& hierarchy = p_.api_.hierarchy();
  const bool has_equality = hierarchy.is_below(on.type, "java/util/List") ||
                            hierarchy.is_below(on.type, kSet) || hierarchy.is_below(on.type, kMap);
  Methods all;
  std::set<std::pair<std::string_view, std::string_view>> seen;
  for (const classfile::Klass* k : hierarchy.above_of(on.type)) {
    if (!k->is_interface()) continue;
    for (const classfile::Method& m : k->file->methods)
      if (has_comparable_effect(m) &&
          (on.depth > 0 || !std::ranges::contains(p_.wish_.excluded, m.name)) &&
          (has_equality || (m.name != "equals" && m.name != "hashCode")) &&
          !(on.is_of_map && m.name.starts_with("add")) &&
          seen.emplace(m.name, m.descriptor.substr(0, m.descriptor.find(')'))).second)
        all.push_back(&m);
  }
  return all;
}

/// A view or an iterator comes last, since a later call on its collection would invalidate it.
void LawPlanner::add_steps(const Compared& on, std::size_t width, std::size_t views) {
  Methods plain, further;
  for (const classfile::Method* m : methods_of(on))
    if (!returns_view(*m))
      plain.push_back(m);
    else if (on.depth < 2 || is_iterator(m->type->returns->class_name))
      further.push_back(m);
  const bool is_walk = is_iterator(on.type);
  if (is_walk)
    plain.insert(plain.end(), 2, *std::ranges::find(plain, "next", &classfile::Method::name));
  for (std::size_t n = 0; n < (is_walk ? kMoves : 3 - std::min(on.depth, 2U)); ++n) {
    p_.shuffle(plain, 0);
    add_step(on, plain, is_walk ? plain.size() : width);
  }
  p_.shuffle(further, 0);
  add_step(on, further, views);
}

void LawPlanner::add_step(const Compared& on, const Methods& methods, std::size_t most) {
  std::vector<ScriptBuilder::Option> options{[] { return true; }};
  for (const classfile::Method* m : methods)
    options.emplace_back([&, m] { return add_call(on, *m); });
  builder_.choose(options, most + 1);
}

bool LawPlanner::add_call(const Compared& on, const classfile::Method& m) {
  Values arguments;
  while (arguments.size() < m.type->parameters.size()) {
    const Value one = argument_of(on, m, arguments.size());
    if (!one) return false;
    arguments.push_back(*one);
  }
  const Expression call = p_.invocation({on.type, std::string(m.name), std::string(m.descriptor)},
                                        on.object, arguments);
  if (returns_view(m)) {
    Compared view = on;
    view.type = m.type->returns->class_name;
    view.object = p_.named({view.type}, call);
    view.is_of_map |= p_.api_.hierarchy().is_below(on.type, kMap);
    view.has_entries |= m.name == "entrySet";
    if (m.name == "values") view.key = on.value;
    ++view.depth;
    add_steps(view, kMethodsOfView, 1);
    return true;
  }
  const Value value = on.has_entries && m.name == "next" ? element(on.value) : std::nullopt;
  if (!value) {
    builder_.add(Statement::Kind::action, call);
    return true;
  }
  const Expression entry = p_.named({kEntry}, checked(kEntry, p_.cast({kEntry}, call)));
  const auto set = [&] {
    builder_.add(Statement::Kind::action,
                 p_.invocation({kEntry, "setValue", "(Ljava/lang/Object;)Ljava/lang/Object;"},
                               entry, {*value}));
    return true;
  };
  return builder_.choose({[] { return true; }, set}, 2);
}

LawPlanner::Value LawPlanner::argument_of(const Compared& on, const classfile::Method& m,
                                          std::size_t n) {
  const ValueType type = erased_type(m.type->parameters[n]);
  if (type.is_primitive) return p_.parameter(type.name);
  if (type.dimensions > 0) return p_.value(type, {1});
  if (m.name == "equals") return on.object;
  if (type.name == kMap) return p_.value({kMap, 0, false, {on.key, on.value}}, {1});
  if (type.name != classfile::kObject) {
    Value some =
        on.has_entries ? std::nullopt : p_.value({"java/util/List", 0, false, {on.key}}, {});
    if (!some || type.name == kCollection) return some;
    return law_call(
        {"ReferenceLaw", "among", "(Ljava/util/Collection;)Ljava/util/function/Predicate;"}, {},
        {*some});
  }
  const bool is_value = p_.api_.hierarchy().is_below(on.type, kMap) && m.name != "subMap" &&
                        (n > 0 || m.name == "containsValue");
  Value one = element(is_value ? on.value : on.key);
  if (!one || !on.has_entries) return one;
  const Value value = element(on.value);
  if (!value) return {};
  return p_.invocation(
      {"java/util/AbstractMap$SimpleEntry", "<init>", "(Ljava/lang/Object;Ljava/lang/Object;)V"},
      {}, {*one, *value});
}

/// Most classes refuse null, so only every fourth sample has it.
LawPlanner::Value LawPlanner::element(const ValueType& type) {
  const bool has_null = p_.wish_.seed % 4 == 0;
  const auto usual = [&] { return p_.value(type, {1}); };
  if (!has_null) return usual();
  const auto null = [&] {
    return Expression{
        "null", type.descriptor(), {{Operation::Kind::plain, classfile::Opcode::aconst_null}}};
  };
  return p_.one_of({}, {usual, null});
}

}  // namespace heapsum::drivers
