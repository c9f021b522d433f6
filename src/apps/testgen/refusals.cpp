// SPDX-License-Identifier: Apache-2.0
#include "refusals.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/callers/refusals.hpp>
#include <heapsum/classfile/bytecode.hpp>
#include <heapsum/java/view.hpp>

namespace heapsum::testgen {

namespace {

bool refuses_by_throwing(std::string_view thrown) {
  return callers::refusal_of({.thrown = std::string(thrown), .by = callers::Throw::By::program})
      .has_value();
}

/// A goal has the line at which the exception was constructed.
bool constructs_refusal(const classfile::ClassFile& c, const classfile::Method& m,
                        const calls::Goals& goals) {
  return m.code && std::ranges::any_of(m.code->instructions, [&](const classfile::Instruction& i) {
           if (i.opcode != classfile::Opcode::invokespecial || called(c, i).name != "<init>")
             return false;
           const std::string made(called(c, i).owner.name);
           std::string dotted = made;
           std::ranges::replace(dotted, '/', '.');
           return goals.contains(
                      fmt::format("throws {} {}", dotted, m.code->line_of(i.pc).value_or(0))) &&
                  refuses_by_throwing(made);
         });
}

}  // namespace

bool is_refusal(const programs::Target& target, const Test& test) {
  if (!target.java || test.ran.kind != semantics::OutcomeKind::exception) return false;
  const java::JavaView view(target.program, *target.java);
  return view.is_users(test.ran.where) && refuses_by_throwing(view.internal_name(test.ran.thrown));
}

bool is_refusal(programs::JavaSubject& subject, const calls::Goals& goals) {
  const auto own = subject.classes().find(classfile::top_level(subject.name()));
  if (!own || own.value() == nullptr) return false;
  std::vector<const classfile::ClassFile*> nest{own.value()};
  for (const classfile::InnerClass& nested : own.value()->inner_classes)
    if (const auto c = subject.classes().find(nested.inner);
        c && c.value() != nullptr && c.value()->source_file == own.value()->source_file)
      nest.push_back(c.value());
  return std::ranges::any_of(nest, [&](const classfile::ClassFile* c) {
    return std::ranges::any_of(
        c->methods, [&](const classfile::Method& m) { return constructs_refusal(*c, m, goals); });
  });
}

}  // namespace heapsum::testgen
