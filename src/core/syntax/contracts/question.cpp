// SPDX-License-Identifier: Apache-2.0
// A question is typed as an `ensures` clause of the entry. Then each (old e) moves into a method of its own.
#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/syntax/asking.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/print.hpp>

#include "check/stages.hpp"
#include "classes/declared.hpp"
#include "contracts/builder.hpp"
#include "read/expression_parser.hpp"

namespace heapsum::syntax {
namespace {

/// Racket's reader takes any number of forms, and a word as well as a list.
Result<ExprId, Diagnostics> read_question(Program& program) {
  const std::size_t file = program.source.files().size() - 1;
  const auto tree = read_racket(program.source, file);
  if (!tree) return Failure{Diagnostics{tree.error()}};
  const std::vector<DatumId> forms = tree.value().items(DatumId{});
  if (forms.size() != 1)
    return Failure{Diagnostics{
        {forms.empty() ? program.source.files()[file].where : tree.value()[forms[1]].where,
         "one expression is expected",
         "each operation has its own brackets, as in ((this $ size) > 0)"}}};
  for (const Datum& datum : tree.value().data)
    if (datum.kind != Datum::Kind::word && datum.kind != Datum::Kind::list)
      return Failure{Diagnostics{{datum.where, "this is not an expression of Javalite", {}}}};
  Complaints complaints;
  const ExprId made = ExpressionParser(tree.value(), program, complaints).expression(forms[0]);
  if (!complaints.empty()) return Failure{std::move(complaints).in_order()};
  return made;
}

/// Adds a method with the receiver and the parameters of `like` to the entry's class.
MethodId add_sibling(Program& program, const Method& like, const std::string& result, ExprId body) {
  const MethodId id(program.methods.size());
  program.methods.push_back({.result = {result, like.where},
                             .name = free_method_name(program, "question!"),
                             .where = like.where,
                             .parameters = like.parameters,
                             .body = body,
                             .kind = like.kind});
  std::ranges::find(program.classes, program.entry_class, &Class::name)->methods.push_back(id);
  return id;
}

Result<Program, Diagnostics> checked_as_clause(Program program, const Method& asked, ExprId at) {
  const Span where = program[at].where;
  const ExprId body = Builder(program, where).default_of(asked.result.name);
  const MethodId id = add_sibling(program, asked, asked.result.name, body);
  program.methods[id.index()].contract.clauses = {{Clause::Kind::postcondition, at, where}};
  return check_types(std::move(program));
}

/// Turns the expression into the body of the test.
class TestWriter {
 public:
  TestWriter(Program& program, const Program& checked, const Method& asked)
      : program_(program), checked_(checked), asked_(asked) {}

  Question write(ExprId whole, MethodId method) && {
    add_value(asked_.result.name, "result");
    for (std::vector<Place> pending{{whole, true}}; !pending.empty();) {
      const Place next = pending.back();
      pending.pop_back();
      pending.append_range(rewrite(next));
    }
    const Builder build(program_, program_[whole].where);
    const ExprId body = build.add(If{whole, build.add(Boolean{true}), build.add(Boolean{false})});
    const MethodId test = add_sibling(program_, asked_, "bool", body);
    program_.methods[test.index()].parameters.append_range(values_);
    return {.text = std::string(program_.source.text_of(program_.source.files().back().where)),
            .method = method,
            .old_values = std::move(old_values_),
            .test = test};
  }

 private:
  struct Place {
    ExprId at;
    bool sees_result;  // no variable of the expression hides it
  };

  void add_value(const std::string& type, const std::string& name) {
    values_.push_back({{type, asked_.where}, name, asked_.where});
    values_.push_back({{"bool", asked_.where}, "has-" + name + "!", asked_.where});
  }

  /// A value that does not exist fails by an assertion, which needs no class of exceptions.
  void put_value(ExprId at, const std::string& name) {
    const Builder build(program_, program_[at].where);
    const ExprId check = build.add(Assert{build.variable("has-" + name + "!")});
    const ExprId value = build.variable(name);
    program_.exprs[at.index()].node = Begin{{check, value}};
  }

  void move_old(ExprId at, ExprId value) {
    const Type type = checked_[value].type;
    if (type.kind == Type::Kind::null || type.kind == Type::Kind::never) {
      program_.exprs[at.index()].node = Begin{{value}};
      return;
    }
    const std::string name = fmt::format("old-{}!", old_values_.size());
    old_values_.push_back(add_sibling(program_, asked_, print(checked_, type), value));
    add_value(print(checked_, type), name);
    put_value(at, name);
  }

  /// Returns the subexpressions that remain to be rewritten.
  std::vector<Place> rewrite(Place place) {
    const Node node = program_[place.at].node;
    if (const auto* old = std::get_if<Old>(&node)) {
      move_old(place.at, old->value);
      return {};
    }
    if (const auto* x = std::get_if<Variable>(&node);
        x != nullptr && x->name == "result" && place.sees_result)
      put_value(place.at, x->name);
    const auto* let = std::get_if<Let>(&node);
    std::vector<Place> inner;
    for (const ExprId child : children(node)) {
      const bool is_hidden = let != nullptr && let->variable == "result" && child == let->body;
      inner.push_back({child, place.sees_result && !is_hidden});
    }
    std::ranges::reverse(inner);
    return inner;
  }

  Program& program_;
  const Program& checked_;
  const Method& asked_;
  std::vector<Parameter> values_;
  std::vector<MethodId> old_values_;
};

}  // namespace

Result<Question, Diagnostics> add_question(Program& parsed, Source with_text,
                                           const std::string& entry) {
  parsed.source = std::move(with_text);
  if (auto wrong = set_entry(parsed, entry))
    return Failure{Diagnostics{{parsed.entry_at, wrong->message, wrong->hint}}};
  const auto plain = check_types(parsed);
  if (!plain) return Failure{plain.error()};
  const auto whole = read_question(parsed);
  if (!whole) return Failure{whole.error()};
  const MethodId method = plain.value().entry;
  const Method asked = plain.value()[method];
  const auto checked = checked_as_clause(parsed, asked, whole.value());
  if (!checked) return Failure{checked.error()};
  // An input may be such a string or have such a class, so the program would get other paths.
  if (checked.value().classes.size() != plain.value().classes.size() ||
      checked.value().constants.size() != plain.value().constants.size())
    return Failure{Diagnostics{
        {parsed[whole.value()].where,
         "the expression needs a string, an array type or a built-in class that the program lacks",
         "it may use those that the program has"}}};
  return TestWriter(parsed, checked.value(), asked).write(whole.value(), method);
}

}  // namespace heapsum::syntax
