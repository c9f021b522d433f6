// SPDX-License-Identifier: Apache-2.0
#include "signature.hpp"

#include <algorithm>

#include <fmt/compile.h>
#include <fmt/format.h>

#include <heapsum/semantics/input_heap.hpp>

#include <heapsum/report/smt_terms.hpp>
#include "graph/graph_builder.hpp"

namespace heapsum::report::smt {
namespace {

using syntax::ClassId;

constexpr const char* kClassOf =
    "(define-fun class-of ((r Ref)) Class (ite ((_ is input) r) (input-class r) (ite ((_ is new) "
    "r) (new-class r) no-class)))\n";

bool has_objects(const syntax::Class& c) {
  return c.kind == syntax::Class::Kind::concrete || c.kind == syntax::Class::Kind::array;
}

std::string type_test(const syntax::Class& c) { return symbol("is/" + escaped(c.name)); }

std::string sorts(const syntax::Program& program) {
  std::string classes, outcomes;
  for (const syntax::Class& c : program.classes)
    if (has_objects(c)) classes += fmt::format(" ({})", class_symbol(c.name));
  for (std::size_t i = 0; i < semantics::kOutcomeKinds; ++i)
    outcomes +=
        fmt::format(" ({})", symbol(std::string(word(static_cast<semantics::OutcomeKind>(i)))));
  return fmt::format(
      "(set-logic ALL)\n"
      "(declare-datatype Class ((no-class){}))\n"
      "(declare-datatype Outcome ((no-path){}))\n"
      "(declare-datatype Ref ((null) (statics) (input (input-class Class) (input-id Int)) (new "
      "(new-class Class) (new-id Int))))\n",
      classes, outcomes);
}

std::string type_tests(const syntax::Program& program) {
  std::string text;
  for (std::size_t type = 0; type < program.classes.size(); ++type) {
    if (program.classes[type].is_made() && !has_objects(program.classes[type])) continue;
    std::vector<std::string> cases;
    for (std::size_t c = 0; c < program.classes.size(); ++c)
      if (has_objects(program.classes[c]) && is_subclass(program, ClassId(c), ClassId(type)))
        cases.push_back(fmt::format("(= (class-of r) {})", class_symbol(program.classes[c].name)));
    text += fmt::format("(define-fun {} ((r Ref)) Bool {})\n", type_test(program.classes[type]),
                        junction("or", cases));
  }
  return text;
}

/// Maps any value of the sort to one that an input of the type can have.
std::string well_typed(const syntax::Program& program, syntax::Type type, const std::string& any) {
  if (type.is_reference())
    return fmt::format("(ite (and ((_ is input) {0}) ({1} {0})) {0} null)", any,
                       type_test(program[type.of]));
  const guard::NumberType number = typed({}, type).type;
  return converted(any, number, number);
}

Passage declared_field(const syntax::Program& program, ClassId of, syntax::FieldSlot slot,
                       std::vector<Function>& fields) {
  const syntax::Field& declared = syntax::field(program, of, slot);
  const bool is_element = is_array(program, of) && slot != syntax::kLength;
  const PathGraph::Node cell =
      typed({.kind = is_element ? PathGraph::Kind::element : PathGraph::Kind::field,
             .owner = program[of].name,
             .name = declared.name},
            declared.type.resolved);
  const Function& f = fields.emplace_back(
      Function{field_function(cell), sort(cell),
               is_element ? "(r Ref) (i (_ BitVec 32))" : "(r Ref)", is_element ? "r i" : "r"});
  const auto declaration = [&](const std::string& prefix) {
    return fmt::format("(declare-fun {} (Ref{}) {})\n", symbol(prefix + f.name),
                       is_element ? " (_ BitVec 32)" : "", f.sort);
  };
  const std::string any = f.call("any/");
  const std::string body = has_length(program, of) && slot == syntax::kLength
                               ? fmt::format("(bvand {} #x7fffffff)", any)
                               : well_typed(program, declared.type.resolved, any);
  return {body == any ? declaration("") : declaration("any/") + f.definition("", body), f.sort};
}

std::string declared_inputs(const syntax::Program& program, const std::string& entry) {
  std::string text;
  if (program.has_this())
    text = fmt::format(
        "(declare-const {0} Ref)\n(assert (and ((_ is input) {0}) (= (class-of {0}) {1})))\n",
        symbol(entry + "$this"), class_symbol(program[program.entry_owner].name));
  for (const syntax::Parameter& p : program[program.entry].parameters) {
    const std::string name = symbol(entry + "$" + escaped(p.name)),
                      fitted = well_typed(program, p.type.resolved, name);
    text += fmt::format("(declare-const {} {})\n", name, sort(typed({}, p.type.resolved)));
    if (fitted != name) text += fmt::format("(assert (= {} {}))\n", name, fitted);
  }
  return text;
}

}  // namespace

std::string Function::call(const std::string& prefix) const {
  return arguments.empty() ? symbol(prefix + name)
                           : '(' + symbol(prefix + name) + ' ' + arguments + ')';
}

std::string Function::definition(const std::string& prefix, const std::string& body) const {
  return fmt::format(FMT_COMPILE("(define-fun {} ({}) {} {})\n"), symbol(prefix + name), parameters,
                     sort, body);
}

Signature::Signature(const syntax::Program& program)
    : heap{{sorts(program)}, {kClassOf, "Class"}, {type_tests(program)}},
      entry(escaped(entry_name(program))),
      inputs(declared_inputs(program, entry)),
      result{"result", sort(typed({}, program[program.entry].result.resolved))},
      no_result(default_value(typed({}, program[program.entry].result.resolved))),
      first_constant(semantics::first_constant(program)) {
  for (std::size_t c = 0; c < program.classes.size(); ++c) {
    const syntax::Class& of = program.classes[c];
    for (std::size_t f = of.inherited;
         f < of.fields.size() && of.kind != syntax::Class::Kind::family; ++f)
      if (!of.fields[f].is_gap() && !of.fields[f].is_ghost)
        heap.push_back(declared_field(program, ClassId(c), syntax::FieldSlot(f), fields));
  }
  for (std::size_t i = 0; i < program.constants.size(); ++i)
    heap.push_back({fmt::format("(assert (= (String$length (input class/String {})) {})) ; {}\n", i,
                                literal(guard::NumberType::int32, program.constants[i].length),
                                escaped(program.constants[i].literal))});
}

}  // namespace heapsum::report::smt
