// SPDX-License-Identifier: Apache-2.0
#include "unasserted.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::check {
namespace {

/// How the entry may come by objects of one class beside its receiver, its arguments and its result.
class OtherObjects {
 public:
  OtherObjects(const report::FrontEnd& source, syntax::ClassId of)
      : source_(source), program_(source.program()), of_(of) {
    std::set<syntax::MethodId> methods =
        syntax::reached_methods(program_, program_[program_.entry].body);
    methods.insert(program_.entry);
    for (const syntax::MethodId m : methods)
      if (program_[m].role != syntax::Method::Role::wrapper)
        for (const syntax::ExprId e : syntax::subexpressions(program_, program_[m].body))
          note(program_[e], program_[m]);
  }

  /// It takes one out of a field, an array or a value of another type.
  [[nodiscard]] bool are_found() const { return are_found_; }
  /// It allocates one, and lets one go where others can find it.
  [[nodiscard]] bool are_handed_out() const { return are_made_ && are_stored_; }

  /// An invariant that follows fields of its own class covers those objects itself.
  [[nodiscard]] bool are_nodes_of(const std::vector<syntax::ExprId>& invariant) const {
    return std::ranges::any_of(invariant, [&](syntax::ExprId e) { return reads_one(program_[e]); });
  }

 private:
  [[nodiscard]] bool is_one(syntax::Type type) const {
    return type.kind == syntax::Type::Kind::object && syntax::is_subclass(program_, type.of, of_);
  }

  /// The outer object of an inner one has an assertion of its own.
  [[nodiscard]] bool is_plain(syntax::ClassId holder, syntax::FieldSlot slot) const {
    const syntax::Field& f = syntax::field(program_, holder, slot);
    return !f.is_ghost && !source_.declared_name(program_[holder], f).starts_with("this$");
  }

  [[nodiscard]] bool reads_one(const syntax::Expr& e) const {
    const auto* read = std::get_if<syntax::ReadField>(&e.node);
    return read != nullptr && is_one(e.type) &&
           is_plain(read->of_class ? program_.statics.value() : program_[read->object].type.of,
                    read->slot);
  }

  [[nodiscard]] bool passes_one_untyped(const syntax::Invoke& call) const {
    const std::vector<syntax::Parameter>& parameters = program_[call.target].parameters;
    for (std::size_t i = 0; i < std::min(parameters.size(), call.arguments.size()); ++i) {
      const syntax::Expr& given = program_[call.arguments[i]];
      const auto* variable = std::get_if<syntax::Variable>(&given.node);
      if (is_one(given.type) && !is_one(parameters[i].type.resolved) &&
          (variable == nullptr || variable->name != "this"))
        return true;
    }
    return false;
  }

  void note(const syntax::Expr& e, const syntax::Method& in) {
    if (const auto* call = std::get_if<syntax::Invoke>(&e.node)) {
      are_stored_ |= passes_one_untyped(*call);
    } else if (const auto* write = std::get_if<syntax::WriteField>(&e.node)) {
      are_stored_ |= is_one(program_[write->value].type) && !stores_outer(*write, in);
    } else if (const auto* element = std::get_if<syntax::WriteElement>(&e.node)) {
      are_stored_ |= is_one(program_[element->value].type);
    } else if (const auto* cast = std::get_if<syntax::Cast>(&e.node)) {
      are_found_ |= is_one(e.type) && !in.is_library && !is_one(program_[cast->object].type);
    } else if (std::holds_alternative<syntax::ReadElement>(e.node)) {
      are_found_ |= is_one(e.type);
    } else {
      are_made_ |= std::holds_alternative<syntax::New>(e.node) && is_one(e.type);
      are_found_ |= reads_one(e);
    }
  }

  [[nodiscard]] bool stores_outer(const syntax::WriteField& write, const syntax::Method& in) const {
    return !write.of_class && write.variable == "this" && !is_plain(in.owner, write.slot);
  }

  const report::FrontEnd& source_;
  const syntax::Program& program_;
  syntax::ClassId of_;
  bool are_found_ = false, are_made_ = false, are_stored_ = false;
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
    if (!of) continue;
    const OtherObjects others(*source, *of);
    if ((others.are_handed_out() || (field != read.end() && others.are_found())) &&
        !others.are_nodes_of(checker))
      return gap(fmt::format("it may build or change another {}, of which {} is not asserted",
                             source->class_name(*of), name));
  }
  return std::nullopt;
}

}  // namespace heapsum::check
