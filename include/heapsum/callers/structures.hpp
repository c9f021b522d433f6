// SPDX-License-Identifier: Apache-2.0
// What class files say of a structure before any search: who can use its members, and which classes are its nodes.
#pragma once

#include <optional>
#include <set>
#include <string>

#include <heapsum/analysis/jdk.hpp>
#include <heapsum/callers/api.hpp>

namespace heapsum::callers {

bool is_nameable(const classfile::ClassFile& c);
bool is_accessible(const classfile::ClassFile& c, classfile::AccessFlags member);
bool holds_state(const classfile::Field& f);

/// The class is String or a box.
inline bool is_plain_value(std::string_view name) {
  return is_listed(name, analysis::JdkClass::plain_value);
}

/// Returns the class whose states a method of this one runs in: itself, or the one that hands out its objects.
std::string structure_of(Api& api, const std::string& owner);
/// The same for --inputs built, where a class inside a linked one is a part of that structure.
std::string built_structure_of(Api& api, const std::string& owner);
/// The fields of the class lead to a class outside the JDK, or in its own file, that refers to itself.
bool is_linked(Api& api, const std::string& owner);
/// Returns those classes, and their subclasses in the owner's nest.
std::set<std::string> nodes_of(Api& api, const std::string& owner);
/// Returns the method that a call runs on an object of the class.
std::optional<classfile::MethodPlace> behind_bridge(classfile::Hierarchy& classes,
                                                    const std::string& of,
                                                    const classfile::Method& m);
/// The code of the class and of those inside it reads no clock and no characters, and uses no object that its caller implements.
bool only_stores_elements(Api& api, const std::string& owner);
/// Returns the one abstract method of an interface; null if the class is not such an interface.
const classfile::Method* function_of(Api& api, const std::string& name);
/// The method is static, and neither a parameter nor a static field gives it a state that calls build.
bool is_stateless(Api& api, const classfile::ClassFile& c, const classfile::Method& m);

}  // namespace heapsum::callers
