// SPDX-License-Identifier: Apache-2.0
#include "java_input.hpp"

#include <algorithm>
#include <cctype>

#include <fmt/format.h>
#include <fmt/ranges.h>

namespace heapsum::testgen {

using classfile::FieldType;
using classfile::TypeKind;

namespace {

/// "Outer$Node" is "node", "[I" is "ints".
std::string variable_wish(const std::string& internal) {
  const auto type = classfile::parse_class_constant(internal);
  if (type && type->is_array())
    return type->kind == TypeKind::reference
               ? variable_wish(std::string(type->class_name)) + "s"
               : classfile::java_name(FieldType{type->kind, 0, {}}) + "s";
  std::string name = internal.substr(internal.find_last_of("/$") + 1);
  name[0] = static_cast<char>(std::tolower(static_cast<unsigned char>(name[0])));
  return name;
}

/// A field that the program does not use is null, false or 0.
java::Value field_value(const Object& o, std::string_view name, const FieldType& type) {
  if (const java::Field* field = o.field(name)) return field->value;
  return type.is_reference() ? java::Value() : java::Primitive{type.kind};
}

}  // namespace

std::string JavaInput::fresh(const std::string& wish) {
  const std::string name = java_identifier(wish);
  for (std::size_t n = 2;; ++n) {
    std::string numbered = n == 2 ? name : fmt::format("{}{}", name, n - 1);
    if (taken_.insert(numbered).second) return numbered;
  }
}

void JavaInput::write() {
  if (scenario_.call.receiver) meet(scenario_.call.receiver->value, "");
  for (const java::Argument& a : scenario_.call.arguments) meet(a.value, a.name);
  if (input_.statics) meet_fields(input_.objects[*input_.statics]);
  meet_given();
  for (std::size_t at = 0; at < order_.size(); ++at) meet_fields(input_.objects[order_[at]]);
  if (!wrong_.empty()) return;
  make_all();
  for (const std::size_t i : order_) fill(i);
  if (input_.statics) set_statics();
  fill_collections();
  for (const std::size_t i : order_)
    if (const Stub* stub = scene_.stub_of(input_.objects[i])) fill_answers(i, *stub);
  give();
}

/// Strings, boxes and constants of enums have no fields for a test.
bool JavaInput::is_atom(const Object& o) const { return o.held_in || scene_.is_value(o); }

void JavaInput::meet(const java::Value& value, const std::string& wish) {
  const java::Reference* i = object_of(value);
  if (i == nullptr || variables_.contains(i->object) || !wrong_.empty()) return;
  const std::string& of = input_.objects[i->object].of;
  if (of.empty()) {
    wrong_ = "the input has an object of a generated class";
    return;
  }
  const Stub* stub = scene_.stub_of(input_.objects[i->object]);
  if (stub != nullptr) wrong_ = why_no_stub(*stub, scene_.view);
  if (!wrong_.empty()) return;
  const std::string& shown = stub != nullptr ? stub->of : of;
  variables_[i->object] = fresh(wish.empty() ? variable_wish(shown) : wish);
  order_.push_back(i->object);
}

void JavaInput::meet_fields(const Object& o) {
  if (is_atom(o) || o.as<java::String>() != nullptr) return;
  if (is_collection(o)) return meet_contents(o);
  const Stub* stub = scene_.stub_of(o);
  for (const Answer& a : stub != nullptr ? stub->answers : std::vector<Answer>{})
    for (const java::Value& v : answers(o, *stub, a)) meet(v, "");
  if (const auto* array = o.as<java::Array>())
    for (const java::Value& v : array->elements) meet(v, "");
  for (const java::Field& f : o.fields)
    if (is_field(o, f)) meet(f.value, "");
}

/// Java's class has it: answers of stubs are something else.
bool JavaInput::is_field(const Object& o, const java::Field& field) const {
  const Stub* stub = scene_.stub_of(o);
  return !field.member.name.empty() && (stub == nullptr || field.member.owner != stub->name);
}

/// No other box of the input has the same value.
bool JavaInput::only_one(const Object& box) const {
  return std::ranges::count_if(input_.objects, [&](const Object& o) {
           return o.of == box.of && o.as<java::Box>()->value == box.as<java::Box>()->value;
         }) == 1;
}

std::optional<std::string> JavaInput::enum_constant(const Object& o, const std::string& of) {
  const auto constant = scene_.constant_name(o);
  if (!constant) return {};
  const std::string in = scene_.view.enum_of(of);
  if (const auto name = scene_.view.name(in)) return fmt::format("{}.{}", *name, *constant);
  scene_.uses_reflection = true;
  return fmt::format("{}.get(null, {}, \"{}\")", scene_.view.helper(), scene_.class_literal(in),
                     *constant);
}

/// The object of a static field.
std::string JavaInput::held_by(const Member& field, const std::string& of) {
  if (scene_.view.can_read(field))
    return fmt::format("{}.{}", *scene_.view.name(field.owner), field.name);
  scene_.uses_reflection = true;
  return fmt::format("({}) {}.get(null, {}, \"{}\")", scene_.type(of), scene_.view.helper(),
                     scene_.class_literal(field.owner), field.name);
}

/// The value of an atom.
std::optional<std::string> JavaInput::atom(const Object& o) {
  if (o.held_in) return held_by(member_of(*o.held_in), o.of);
  if (const auto* string = o.as<java::String>()) {
    const std::string text = java::literal(string->units, java::Style::test);
    return o.identity == Object::Identity::pooled ? text : fmt::format("new String({})", text);
  }
  return o.as<java::Box>() != nullptr ? box_literal(o) : enum_constant(o, o.of);
}

/// Of several boxes with one value each is an object of its own.
void JavaInput::make_box(std::size_t object, const std::string& of) {
  const java::Primitive value = input_.objects[object].as<java::Box>()->value;
  const std::string simple = of.substr(of.rfind('/') + 1);
  scene_.uses_reflection = true;
  declare(object, simple, fmt::format("{}.make({}.class)", scene_.view.helper(), simple));
  lines_.push_back(fmt::format("{}.set({}, {}.class, \"{}\", {});", scene_.view.helper(),
                               variables_.at(object), simple, java::layout_of(of)->content,
                               java::literal(value, java::Style::test)));
}

std::string JavaInput::expression(const java::Value& value, const FieldType& type) {
  const java::Reference* i = object_of(value);
  if (i == nullptr) return java_literal(value, type);
  const std::string& variable = variables_.at(i->object);
  const bool is_object = !scene_.view.can_say(scene_.type_of(input_.objects[i->object]));
  const std::string wanted = scene_.view.type(type);
  return is_object && wanted != "Object" ? fmt::format("({}) {}", wanted, variable) : variable;
}

std::string JavaInput::argument(const java::Value& value, const FieldType& type,
                                bool is_overloaded) {
  const std::string text = expression(value, type);
  return is_overloaded && type.is_reference() ? fmt::format("({}) {}", scene_.view.type(type), text)
                                              : text;
}

bool JavaInput::is_made(const java::Value& value) const {
  const java::Reference* i = object_of(value);
  return i == nullptr || made_.contains(i->object);
}

void JavaInput::declare(std::size_t object, const std::string& type, const std::string& value) {
  lines_.push_back(fmt::format("{} {} = {};", type, variables_.at(object), value));
  made_.insert(object);
}

/// In order; what a constructor needs comes before it where that is possible.
void JavaInput::make_all() {
  std::vector<std::size_t> waiting = order_;
  for (bool by_force = false; !waiting.empty() && wrong_.empty();) {
    const auto at = std::ranges::find_if(waiting, [&](std::size_t i) { return make(i, by_force); });
    if (at == waiting.end() && by_force) {
      wrong_ = "the objects cannot be constructed in any order";
    } else if (at == waiting.end()) {
      by_force = true;
    } else {
      waiting.erase(at);
      by_force = false;
    }
  }
}

bool JavaInput::make(std::size_t object, bool by_force) {
  const Object& o = input_.objects[object];
  const std::string& of = o.of;
  const bool is_own_box =
      o.as<java::Box>() != nullptr && !o.held_in &&
      (o.identity == Object::Identity::any ? !only_one(o) : o.has_own_identity());
  if (is_own_box) return make_box(object, of), true;
  if (is_atom(o)) {
    const auto value = atom(o);
    if (!value) wrong_ = fmt::format("there is no such {}", classfile::java_name(of));
    const std::string constant_of = scene_.view.enum_of(of);
    declare(object, scene_.type(constant_of.empty() ? of : constant_of), value.value_or("null"));
    return true;
  }
  if (const auto* builder = o.as<java::String>())
    return declare(object, scene_.type(of),
                   fmt::format("new {}({})", scene_.type(of),
                               java::literal(builder->units, java::Style::test))),
           true;
  if (o.as<java::Array>() != nullptr) return make_array(object, of);
  if (of == "java/lang/Object") return declare(object, "Object", "new Object()"), true;
  if (const Stub* stub = scene_.stub_of(o)) return make_stub(object, *stub), true;
  return is_collection(o) ? make_collection(object, of) : construct(object, of, by_force);
}

bool JavaInput::make_array(std::size_t object, const std::string& of) {
  const Object& o = input_.objects[object];
  const FieldType element = scene_.element_of(o);
  const std::vector<java::Value>& elements = o.as<java::Array>()->elements;
  const bool is_open = !scene_.view.can_say(element);
  const std::string type = scene_.type(of);
  if (!element.is_reference()) {
    std::vector<std::string> values;
    for (const java::Value& v : elements) values.push_back(java_literal(v, element));
    declare(object, type, fmt::format("{{{}}}", fmt::join(values, ", ")));
  } else if (is_open) {
    declare(object, type,
            fmt::format("({}) java.lang.reflect.Array.newInstance({}, {})", type,
                        scene_.class_literal(std::string(element.class_name)), elements.size()));
  } else {
    std::string size = scene_.view.type(element);
    size.insert(size.find('[') == std::string::npos ? size.size() : size.find('['),
                fmt::format("[{}]", elements.size()));
    declare(object, type, "new " + size);
  }
  return true;
}

bool JavaInput::constructs(std::size_t object, const std::string& of, const PlainConstructor& c) {
  const Object& o = input_.objects[object];
  std::vector<std::string> arguments;
  std::map<std::pair<std::string, std::string>, java::Value> given = c.constants;
  for (std::size_t i = 0; i < c.assigned.size(); ++i) {
    const java::Value value = field_value(o, c.assigned[i].second, c.parameters[i]);
    if (!is_made(value)) return false;
    arguments.push_back(argument(value, c.parameters[i], c.is_overloaded));
    given[c.assigned[i]] = value;
  }
  const std::string type = scene_.type(of);
  declare(object, type, fmt::format("new {}({})", type, fmt::join(arguments, ", ")));
  given_[object] = std::move(given);
  return true;
}

/// The canonical constructor may check, copy or change its arguments, so only a run shows whether it builds the input.
bool JavaInput::construct_record(std::size_t object, const std::string& of, bool by_force) {
  if (const auto canonical = scene_.view.canonical_constructor(of))
    return constructs(object, of, *canonical);
  if (by_force) wrong_ = fmt::format("no test can call the constructor of record {}", of);
  return by_force;
}

/// The first plain constructor whose arguments are there; none: an object without one.
bool JavaInput::construct(std::size_t object, const std::string& of, bool by_force) {
  const std::vector<PlainConstructor> all = scene_.view.constructors(of);
  for (const PlainConstructor& c : all)
    if (constructs(object, of, c)) return true;
  // A failure on components that the record's constructor refuses is not a defect.
  const bool may_bypass = scene_.collections != Collections::by_calls &&
                          (!scene_.is_defect || input_.objects[object].fields.empty());
  if (scene_.view.is_record(of) && (!all.empty() || !may_bypass))
    return construct_record(object, of, by_force);
  if (!all.empty() && !by_force) return false;
  scene_.uses_reflection = true;
  declare(object, scene_.type(of),
          fmt::format("{}.make({})", scene_.view.helper(), scene_.class_literal(of)));
  return true;
}

void JavaInput::fill(std::size_t object) {
  const Object& o = input_.objects[object];
  const std::string& holder = variables_.at(object);
  if (is_atom(o) || o.as<java::String>() != nullptr) return;
  if (o.as<java::Array>() != nullptr) return fill_array(object);
  if (is_collection(o)) return;
  set_lambdas(object);
  const auto& given = given_[object];
  for (const java::Field& f : o.fields) {
    if (!is_field(o, f)) continue;
    const Member m = member_of(f.member);
    const auto known = given.find({m.owner, m.name});
    const bool is_there = known == given.end() ? is_default(f.value) : known->second == f.value;
    if (!is_there) set(holder, o, m, f.value);
  }
}

void JavaInput::fill_array(std::size_t object) {
  const Object& o = input_.objects[object];
  const FieldType element = scene_.element_of(o);
  const std::vector<java::Value>& elements = o.as<java::Array>()->elements;
  for (std::size_t i = 0; i < elements.size(); ++i)
    if (object_of(elements[i]) != nullptr)
      lines_.push_back(
          fmt::format("{}[{}] = {};", variables_.at(object), i, expression(elements[i], element)));
}

void JavaInput::set(const std::string& holder, const Object& o, const Member& m,
                    const java::Value& value) {
  const classfile::Field* field = scene_.view.field(m);
  if (field == nullptr) return;
  const std::string written = expression(value, field->type);
  const bool is_seen = scene_.view.can_say(scene_.type_of(o));
  const std::string on = scene_.as_declaring(holder, o, m);
  if (is_seen && scene_.view.can_write(m) && scene_.is_visible(o, m)) {
    lines_.push_back(fmt::format("{}.{} = {};", on, m.name, written));
  } else if (const auto setter = scene_.view.setter(m);
             is_seen && setter && scene_.view.can_say(field->type)) {
    lines_.push_back(fmt::format("{}.{}({});", on, setter->name,
                                 argument(value, field->type, setter->is_overloaded)));
  } else {
    scene_.uses_reflection = true;
    lines_.push_back(fmt::format("{}.set({}, {}, \"{}\", {});", scene_.view.helper(), holder,
                                 scene_.class_literal(m.owner), m.name, written));
  }
}

void JavaInput::set_statics() {
  for (const java::Field& f : input_.objects[*input_.statics].fields) {
    const Member m = member_of(f.member);
    const bool is_left = f.member.role == java::JavaField::Role::initial_value;
    if (m.name.empty() || (is_default(f.value) && !is_left)) continue;
    const classfile::Field* field = scene_.static_field(m);
    if (field == nullptr) continue;
    const std::string written = expression(f.value, field->type);
    if (scene_.view.can_write(m)) {
      lines_.push_back(fmt::format("{}.{} = {};", *scene_.view.name(m.owner), m.name, written));
    } else {
      scene_.uses_reflection = true;
      lines_.push_back(fmt::format("{}.set(null, {}, \"{}\", {});", scene_.view.helper(),
                                   scene_.class_literal(m.owner), m.name, written));
    }
  }
}

}  // namespace heapsum::testgen
