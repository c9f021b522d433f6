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

Expression LawPlanner::test_for_throw_of_checker() const {
  Expression test = string_literal(classfile::java_name(p_.entry_.owner->name));
  test.append(string_literal(std::string(p_.entry_.method->name)));
  test.code.push_back({.kind = Operation::Kind::call,
                       .opcode = classfile::Opcode::invokestatic,
                       .member = {"heapsumlaws/CheckerLaw", "examine",
                                  "(Ljava/lang/Throwable;Ljava/lang/String;Ljava/lang/String;)V"}});
  return test;
}

}  // namespace heapsum::drivers
