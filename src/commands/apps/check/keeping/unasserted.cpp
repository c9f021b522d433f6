// SPDX-License-Identifier: Apache-2.0
#include "unasserted.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::check {
namespace {

/// The other objects of one class that the entry and its caller may share.
class Carriers {
 public:
  Carriers(const syntax::Program& program, syntax::ClassId of) : program_(program), of_(of) {}

  /// An argument has such an object in a field or an element of that type.
  [[nodiscard]] bool are_given() const {
    return std::ranges::any_of(program_[program_.entry].parameters, [&](const auto& p) {
      return is_carrier(p.type.resolved) && holds(p.type.resolved.of, By::own_type);
    });
  }

  /// The code allocates such an object, and the result or an argument can hold it.
  [[nodiscard]] bool are_handed_out(const std::vector<syntax::ExprId>& code) const {
    const syntax::Method& entry = program_[program_.entry];
    const syntax::Type result = entry.result.resolved;
    std::set<syntax::ClassId> made;
    for (const syntax::ExprId e : code)
      if (std::holds_alternative<syntax::New>(program_[e].node) ||
          std::holds_alternative<syntax::NewArray>(program_[e].node))
        made.insert(program_[e].type.of);
    if (std::ranges::none_of(made, [&](syntax::ClassId c) { return is_checked(c); }) ||
        (is_object(result) && is_checked(result.of)))
      return false;
    const auto can_hold = [&](syntax::Type type) {
      return is_carrier(type) && holds(type.of, By::any_type);
    };
    const auto is_holder = [&](syntax::ClassId c) {
      return !is_checked(c) && holds(c, By::own_type);
    };
    return can_hold(result) ||
           (is_object(result) && is_above(result.of) && std::ranges::any_of(made, is_holder)) ||
           std::ranges::any_of(entry.parameters,
                               [&](const auto& p) { return can_hold(p.type.resolved); });
  }

 private:
  enum class By : std::uint8_t { own_type, any_type };

  static bool is_object(syntax::Type type) { return type.kind == syntax::Type::Kind::object; }
  [[nodiscard]] bool is_checked(syntax::ClassId c) const {
    return syntax::is_subclass(program_, c, of_);
  }
  [[nodiscard]] bool is_above(syntax::ClassId c) const {
    return syntax::is_subclass(program_, of_, c);
  }
  /// An element of a generic class is none.
  [[nodiscard]] bool is_carrier(syntax::Type type) const {
    return is_object(type) && !is_checked(type.of) && !is_above(type.of) &&
           program_[type.of].name != "Comparable";
  }

  /// The outer object of an inner one has an assertion of its own.
  [[nodiscard]] std::vector<syntax::Type> parts_of(syntax::ClassId c) const {
    if (syntax::is_array(program_, c)) return {syntax::element_type(program_, c)};
    std::vector<syntax::Type> all;
    for (const syntax::ClassId below : program_[c].concrete)
      for (const syntax::Field& f : program_[below].fields)
        if (!f.is_gap() && !f.is_ghost && !f.name.starts_with("this"))
          all.push_back(f.type.resolved);
    return all;
  }

  [[nodiscard]] bool holds(syntax::ClassId first, By by) const {
    std::set seen{first};
    for (std::vector open{first}; !open.empty();) {
      const std::vector<syntax::Type> parts = parts_of(open.back());
      open.pop_back();
      for (const syntax::Type part : parts) {
        if (!is_object(part)) continue;
        if (is_checked(part.of) || (by == By::any_type && is_above(part.of))) return true;
        if (is_carrier(part) && seen.insert(part.of).second) open.push_back(part.of);
      }
    }
    return false;
  }

  const syntax::Program& program_;
  syntax::ClassId of_;
};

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

std::optional<report::Gap> unasserted_objects(const programs::Target& target) {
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
    const std::set<std::string> read =
        lower::declared_field_use(program, syntax::reached_code(program, program[invariant].body))
            .reads;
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
    if (!of) continue;
    const Carriers carriers(program, *of);
    if (carriers.are_handed_out(code) || (field != read.end() && carriers.are_given()))
      return gap(
          fmt::format("its caller may get another {} inside an array or an object, and {} is not "
                      "asserted of that one",
                      source->class_name(*of), name));
  }
  return std::nullopt;
}

}  // namespace heapsum::check
