// SPDX-License-Identifier: Apache-2.0
// Plans the calls of the checker law: an object, any calls that change it, and then its own checker.
#include <fmt/format.h>

#include "law_planner.hpp"

namespace heapsum::drivers {

LawPlanner::Value LawPlanner::checker() {
  const classfile::Method& m = *p_.entry_.method;
  // A removal breaks little before the structure has some elements.
  const std::size_t calls = p_.wish_.calls + p_.wish_.calls / 2;
  const Value object = p_.changed_object(own_.name, {0, calls});
  if (!object) return {};
  Expression test = law_call({"CheckerLaw", "check", "(Ljava/lang/Object;Ljava/lang/String;)Z"}, {},
                             {*object, string_literal(std::string(m.name))});
  test.plain_text =
      fmt::format("{}{}.{}()", m.type->returns ? "assert " : "", object->text, m.name);
  return test;
}

}  // namespace heapsum::drivers
