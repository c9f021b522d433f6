// SPDX-License-Identifier: Apache-2.0
#include "class_facts.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "shared_objects.hpp"

namespace heapsum::lower {

namespace {

constexpr std::string_view kOfNumbers[] = {"boolean", "char", "float", "double", "byte",
                                           "short",   "int",  "long",  "void"};

bool is_of_numbers(std::string_view name) {
  return std::ranges::find(kOfNumbers, name) != std::end(kOfNumbers);
}

/// As class objects are named.
std::string component_name(const std::string& array) {
  const classfile::FieldType type = element_of(array);
  return type.is_reference() ? name_of(type) : classfile::java_name(type);
}

/// Cases stand in a row, since brackets nest only so deep.
std::string fact_case(const std::string& class_object, const std::string& value) {
  return fmt::format(
      "(if (open and (p0 = {})) (begin (open := false) (found := {}) null) else null)",
      class_object, value);
}

const char* truth(bool b) { return b ? "true" : "false"; }

/// The class is nested in another: what that one is, and its own name, empty where it has none.
const classfile::InnerClass* nesting(const Klass& k) {
  if (k.file == nullptr) return nullptr;
  const auto at = std::ranges::find(k.file->inner_classes, std::string_view(k.name),
                                    &classfile::InnerClass::inner);
  return at == k.file->inner_classes.end() ? nullptr : &*at;
}

/// An abstract model has only the public supertypes of its class. So that of StringBuilder lacks the superclass that it shares with
/// StringBuffer, and a program must not get hold of that class.
bool has_unmodelled_superclass(Hierarchy& hierarchy, const Klass& k) {
  const std::string builder = "java/lang/StringBuilder";
  return (k.name == builder || k.name == "java/lang/StringBuffer") &&
         hierarchy.find(builder).super == kObject;
}

}  // namespace

std::string ClassFacts::fact(const std::string& name) {
  cases_.try_emplace(name);
  return "class-" + name;
}

/// As the source has it: of an array what it is made of, with brackets behind; empty where the class has no name.
std::string ClassFacts::source_name(const classfile::FieldType& type, bool with_outer) {
  std::string brackets;
  for (std::uint32_t i = 0; i < type.dimensions; ++i) brackets += "[]";
  if (type.kind != classfile::TypeKind::reference) return classfile::java_name(type);
  const std::string of(type.class_name);
  const auto* nested = nesting(hierarchy_.find(of));
  if (nested == nullptr) {
    const std::string whole = classfile::java_name(of);
    return (with_outer ? whole : whole.substr(whole.find_last_of('.') + 1)) + brackets;
  }
  if (with_outer && !nested->outer) return "null" + brackets;  // of a local class: Java has none
  const std::string own(nested->name.value_or(""));
  if (!with_outer) return own + brackets;
  return source_name(type_named(*nested->outer), true) + "." + own + brackets;
}

/// The class as a fact has it, in Javalite.
std::string ClassFacts::fact_of(const std::string& fact, const std::string& of) {
  const bool is_array = of.starts_with('[');
  if (fact == "is-array") return truth(is_array);
  if (fact == "is-primitive") return "false";
  if (fact == "simple-name" || fact == "canonical-name")
    return constants_.text(
        source_name(*classfile::parse_class_constant(of), fact == "canonical-name"));
  if (fact == "is-instance") {
    if (of == kObject) return "(p1 != null)";
    if (!classes_.wrong_class(of).empty()) return "false";
    std::string test = fields_.resolved(fmt::format("(p1 instanceof {{{}}})", of));
    if (!is_above_arrays(of)) return test;
    return fmt::format(
        "(if ((p1 = null) or (p1 instanceof {})) {} else (unsupported \"an array as a {}\"))",
        classes_.class_of_objects(), test, classfile::java_name(of));
  }
  if (fact == "supertypes") {
    if (is_array) return "null";
    std::string all = " ";
    for (const Klass* above : hierarchy_.above_of(of)) {
      if (above->missing) return R"((unsupported "the supertypes of a missing class"))";
      std::ranges::replace_copy(above->name + " ", std::back_inserter(all), '/', '.');
    }
    return constants_.text(all);
  }
  if (fact == "component") return is_array ? constants_.class_object(component_name(of)) : "null";
  if (is_array)
    return fact == "superclass"  ? constants_.class_object(std::string(kObject))
           : fact == "constants" ? "null"
                                 : "false";
  const Klass& k = hierarchy_.find(of);
  if (fact == "is-interface") return truth(k.is_interface());
  if (fact == "is-enum") return truth(k.super == kEnum);
  if (fact == "superclass" && has_unmodelled_superclass(hierarchy_, k))
    return R"((unsupported "the superclass of a string builder"))";
  if (fact == "superclass")
    return k.super.empty() || k.is_interface() ? "null" : constants_.class_object(k.super);
  const classfile::Field* all = k.super == kEnum ? values_of(k) : nullptr;
  if (all == nullptr) return "null";
  // Of branches with arrays of different enums the common class is Object.
  const std::string type = fields_.resolved("{[Ljava/lang/Enum;}");
  const std::string start = initialisers_.started_or_null(of);
  return fmt::format(
      "(cast {} (begin {} {}))", type, start,
      fields_.resolved(fmt::format("({{{0}}} $ {{static {0} {1} [L{0};}})", of, all->name)));
}

/// int.class and its like go by the names of their types.
std::string ClassFacts::fact_of_numbers(const std::string& fact, const std::string& of) {
  if (fact.ends_with("name")) return constants_.text(of);
  return fact == "is-primitive" ? "true" : fact.starts_with("is-") ? "false" : "null";
}

std::string ClassFacts::value_of(const std::string& fact, const std::string& of) {
  if (fact != kNewArray) return is_of_numbers(of) ? fact_of_numbers(fact, of) : fact_of(fact, of);
  if (of == "void") return "(unsupported \"an array of void\")";
  const std::string element = of == "boolean"     ? "bool"
                              : is_of_numbers(of) ? of
                                                  : classes_.type_name(object(of));
  return fmt::format("(cast Object (new (array {}) p1))", element);
}

bool ClassFacts::settle() {
  if (cases_.empty()) return false;
  bool more = false;
  if (object_methods_.asks_class_of_arrays()) {
    for (const std::string& name : classes_.all_arrays()) constants_.class_object(name);
    constants_.class_object(std::string(kObject));
  }
  for (auto& [fact, cases] : cases_)
    for (std::size_t i = cases.size(); fact != kNewArray && i < constants_.class_objects().size();
         ++i) {
      const Constants::ClassObject object = constants_.class_objects()[i];
      const std::string tells = value_of(fact, object.of);
      cases.push_back(fact_case(object.field, tells));
      more = true;
    }
  return more;
}

/// Of the arrays that the program has in the end: an array for each class would be a class without an end.
std::vector<std::string> ClassFacts::new_arrays() {
  std::vector<std::string> cases;
  for (const std::string& array : classes_.all_arrays())
    for (const Constants::ClassObject& object : constants_.class_objects())
      if (object.of == component_name(array))
        cases.push_back(fact_case(
            object.field, fields_.resolved(fmt::format("(cast Object (new {{{}}} p1))", array))));
  return cases;
}

void ClassFacts::add_methods() {
  for (const FactForm& form : kFacts) {
    const auto at = cases_.find(std::string(form.fact));
    if (at == cases_.end()) continue;
    if (form.fact == kNewArray) at->second = new_arrays();
    const auto type = classfile::parse_method_descriptor(form.type);
    const std::string result = classes_.type_name(*type->returns);
    const std::string body =
        fmt::format(R"((var {} found := {} in (var bool open := true in (begin
      (if (p0 = null) (throw null) else null) {}
      (if open (unsupported "{} of a class that nothing names") else found)))))",
                    result, empty_value(*type->returns), fmt::join(at->second, " "), form.fact);
    methods_.add_function(kObjectMethods, "class-" + at->first, type->parameters, result, body);
  }
}

}  // namespace heapsum::lower
