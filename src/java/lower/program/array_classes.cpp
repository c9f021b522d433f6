// SPDX-License-Identifier: Apache-2.0
#include "array_classes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/named_arrays.hpp>

namespace heapsum::lower {

namespace {

/// Of all that is below: whatever is stored, one of them does not take it if any does not. None: nothing stands for all.
std::vector<std::string> standing_for(const std::string& element) {
  if (element == kObject || element == "java/lang/Comparable")
    return {"java/lang/String", "java/lang/Integer"};
  if (element == "java/lang/Number") return {"java/lang/Integer", "java/lang/Double"};
  return {};
}

}  // namespace

void ArrayClasses::stores_into(const std::string& element) {
  if (!stored_.insert(element).second) return;
  for (const std::string& name : standing_for(element)) classes_.reach(name);
}

std::string ArrayClasses::is_exactly(const std::string& of) {
  classes_.type_name(object(of));
  exact_[of] = methods_.name("exactly " + of, {"is-exactly-" + member_name(of)});
  return fmt::format("{} @ {}", classes_.made(kConstants).name, exact_[of]);
}

std::vector<std::string> ArrayClasses::elements_below(const std::string& of) {
  std::vector<std::string> all = standing_for(of);
  if (!all.empty()) return all;
  for (const std::string& name : classes_.order())
    if (name != of && !classes_.klass(name).is_made() && hierarchy_.is_below(name, of))
      all.push_back(name);
  return all;
}

/// A method that nobody calls has them as parameters.
void ArrayClasses::name_below() {
  std::set<std::string> arrays;
  for (const std::string& of : stored_)
    for (const std::string& name : elements_below(of)) arrays.insert(fmt::format("[L{};", name));
  std::vector<classfile::FieldType> named;
  for (const std::string& array : arrays) named.push_back(type_named(array));
  if (arrays.empty()) return;
  methods_.add_function(kConstants, methods_.name("#arrays", {"arrays"}), named, "bool", "true");
}

/// Returns their names in Javalite. Those of Object lack the arrays.
std::vector<std::string> ArrayClasses::subtypes(const std::string& of) {
  if (of == kObject) return {classes_.class_of_objects()};
  std::vector<std::string> all;
  for (const std::string& name :
       of.starts_with('[') ? classes_.arrays_in_order() : classes_.order())
    if (name != of && hierarchy_.is_below(name, of))
      all.push_back(classes_.type_name(object(name)));
  return all;
}

void ArrayClasses::finish() {
  name_below();
  for (const auto& [of, test] : exact_) {
    std::string body = fmt::format("(p0 instanceof {})", classes_.type_name(object(of)));
    for (const std::string& subtype : subtypes(of))
      body = fmt::format("({} and (not (p0 instanceof {})))", body, subtype);
    methods_.add_function(kConstants, test, {type_named(kObject)}, "bool", body);
  }
}

void ArrayClasses::exclude_arrays_from_object(syntax::Program& program) const {
  const auto name = exact_.find(std::string(kObject));
  if (name == exact_.end()) return;
  syntax::Method& test = *std::ranges::find(program.methods, name->second, &syntax::Method::name);
  const auto add = [&](syntax::Node node) {
    program.exprs.push_back({std::move(node), test.where});
    return syntax::ExprId(program.exprs.size() - 1);
  };
  for (const std::string& array : syntax::named_arrays(program)) {
    const syntax::ExprId is_array = add(syntax::InstanceOf{add(syntax::Variable{"p0"}), array});
    test.body = add(syntax::And{test.body, add(syntax::Not{is_array})});
  }
}

}  // namespace heapsum::lower
