// SPDX-License-Identifier: Apache-2.0
#include "unasserted.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "other_objects.hpp"

namespace heapsum::check {
namespace {

/// A constructor writes a new object, which is part of no structure yet.
std::vector<syntax::ExprId> code_that_changes(const syntax::Program& program) {
  const syntax::ExprId body = program[program.entry].body;
  std::vector<syntax::ExprId> code = syntax::subexpressions(program, body);
  for (const syntax::MethodId m : syntax::reached_methods(program, body))
    for (const syntax::ExprId e : syntax::subexpressions(program, program[m].body))
      if (const auto* write = std::get_if<syntax::WriteField>(&program[e].node);
          write == nullptr || write->variable != "this" ||
          program[m].role != syntax::Method::Role::constructor)
        code.push_back(e);
  return code;
}

/// Returns nothing for a static invariant that is not about one object.
std::optional<syntax::ClassId> class_checked_by(const syntax::Method& invariant) {
  if (invariant.kind != syntax::Method::Kind::of_class) return invariant.owner;
  if (invariant.parameters.size() != 1 || !invariant.parameters[0].type.resolved.is_reference())
    return std::nullopt;
  return invariant.parameters[0].type.resolved.of;
}

}  // namespace

std::optional<report::Gap> unasserted_objects(const programs::Target& target, bool has_failure) {
  const syntax::Program& program = target.program;
  if (program.keeping.invariants.empty()) return std::nullopt;
  const std::vector<syntax::ExprId> code = code_that_changes(program);
  const std::set<std::string> written = lower::declared_field_use(program, code).writes;
  const auto source = target.front_end();
  const auto gap = [](std::string sentence) {
    return report::Gap{report::Gap::Kind::missing_input, std::move(sentence)};
  };
  for (const syntax::MethodId invariant : syntax::invariant_methods(program)) {
    const std::string name = source->method_name(invariant);
    const std::vector<syntax::ExprId> checker =
        syntax::reached_code(program, program[invariant].body);
    const std::set<std::string> read = lower::declared_field_use(program, checker).reads;
    const auto field = std::ranges::find_first_of(read, written);
    const auto asserts_it = [&](syntax::ExprId at) {
      return program[syntax::invariant_call(program, at).target].selector ==
             program[invariant].selector;
    };
    if (field != read.end() && std::ranges::none_of(program.keeping.assertions, asserts_it))
      return gap(fmt::format(
          "it writes {}, which {} reads, and has no object of which that could be asserted",
          *field == "[]" ? "an array" : "the field " + *field, name));
    const std::optional<syntax::ClassId> of = class_checked_by(program[invariant]);
    if (of && may_break_other_objects(*source, {*of, invariant, read}, has_failure))
      return gap(fmt::format("it may build or change another {}, of which {} is not asserted",
                             source->class_name(*of), name));
  }
  return std::nullopt;
}

}  // namespace heapsum::check
