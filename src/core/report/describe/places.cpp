// SPDX-License-Identifier: Apache-2.0
// Source locations with their expressions, and the subjects of the decisions there.
#include <heapsum/report/describe.hpp>

#include <algorithm>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/unicode.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>

#include <heapsum/report/describe/nodes.hpp>

namespace heapsum::report {

namespace {

using syntax::ExprId;

constexpr std::size_t kLongestText = 72;

/// An expression, or a variable by its name; an empty name stands for the class of a static member.
using Tested = std::variant<ExprId, std::string>;

Tested dereferenced(const syntax::Program& program, ExprId at) {
  const auto or_class = [](bool of_class, Tested object) {
    return of_class ? Tested(std::string()) : std::move(object);
  };
  if (const auto* e = as<syntax::ReadField>(program, at)) return or_class(e->of_class, e->object);
  if (const auto* e = as<syntax::Invoke>(program, at)) return or_class(e->of_class, e->object);
  if (const auto* e = as<syntax::WriteField>(program, at))
    return or_class(e->of_class, e->variable);
  if (const auto* e = as<syntax::ReadElement>(program, at)) return e->array;
  if (const auto* e = as<syntax::WriteElement>(program, at)) return e->variable;
  if (const auto* e = as<syntax::Throw>(program, at)) return e->value;
  return at;
}

ExprId branch_condition(const FrontEnd& source, ExprId at) {
  const syntax::Program& program = source.program();
  if (const auto* e = as<syntax::If>(program, at)) return e->condition;
  if (const auto* e = as<syntax::While>(program, at)) return e->condition;
  if (const auto* e = as<syntax::And>(program, at)) return e->left;
  if (const auto* e = as<syntax::Or>(program, at)) return e->left;
  if (const auto* e = as<syntax::Assume>(program, at)) return e->condition;
  return as<syntax::Assert>(program, at) != nullptr ? source.asserted(at) : at;
}

Tested tested(const FrontEnd& source, ExprId at, DecisionKind kind) {
  const syntax::Program& program = source.program();
  if (kind == DecisionKind::null_check || kind == DecisionKind::dispatch)
    return dereferenced(program, at);
  if (kind == DecisionKind::branch) return branch_condition(source, at);
  const auto* division = as<syntax::Arithmetic>(program, at);
  return kind == DecisionKind::zero_check && division != nullptr ? division->right : at;
}

/// The call of an assumed method, if the expression is the `assume` that --assume-method has generated for it.
const syntax::Invoke* assumed_call(const syntax::Program& program, ExprId at) {
  const auto* assume = as<syntax::Assume>(program, at);
  if (assume == nullptr || std::ranges::count(program.assumptions, at) == 0) return nullptr;
  return &syntax::invariant_call(program, at);
}

/// The assertion of --keeps stands at the method under test, and its text names the invariant and the object.
PlaceInSource place_of_kept(const FrontEnd& source, ExprId at) {
  const syntax::Program& program = source.program();
  const syntax::Invoke& call = syntax::invariant_call(program, at);
  std::string of;
  if (!call.of_class || call.arguments.size() == 1) {
    ExprId object = call.of_class ? call.arguments[0] : call.object;
    if (const auto* cast = as<syntax::Cast>(program, object)) object = cast->object;
    const auto* variable = as<syntax::Variable>(program, object);
    of = variable == nullptr                        ? " of the outer object"
         : variable->name == syntax::kResultOfEntry ? " of the result"
         : variable->name == "this"                 ? ""
                                                    : " of " + source.variable_name(variable->name);
  }
  PlaceInSource place =
      located(program, at,
              {fmt::format("{}{} after {}",
                           syntax::implied_by(call.method) ? "--assume-tree"
                                                           : source.method_name(call.target),
                           of, source.entry())});
  // Baselines know the assertion by this text, and by its method.
  if (program.is_from_class_files()) place.compiled_text = "assert";
  return place;
}

/// The source has no such `assume`, so the option stands for it, at the assumed method.
std::optional<PlaceInSource> place_of_assumption(const FrontEnd& source, ExprId at) {
  const syntax::Program& program = source.program();
  const syntax::Invoke* call = assumed_call(program, at);
  if (call == nullptr || !source.is_users(program[call->target].body)) return std::nullopt;
  const syntax::Method& method = program[call->target];
  std::string text = fmt::format("--assume-method {}.{}", source.class_name(method.owner),
                                 source.method_name(call->target));
  if (const auto* on = as<syntax::Variable>(program, call->object);
      on != nullptr && !call->of_class)
    text += " for " + source.variable_name(on->name);
  return located(program, method.body, {std::move(text)});
}

}  // namespace

std::string shown(const PlaceInSource& where) {
  if (where.file.empty()) return fmt::format("{}:{}", where.line, where.column);
  return where.line == 0 ? where.file : fmt::format("{}:{}", where.file, where.line);
}

PlaceInSource located(const syntax::Program& program, ExprId at, FrontEnd::Expression shown) {
  const Place place = program.source.place(program[at].where.begin);
  return {place.line,
          place.column,
          abbreviated(std::move(shown.text), kLongestText),
          program.source.file_at(program[at].where.begin),
          abbreviated(std::move(shown.compiled_text), kLongestText),
          abbreviated(std::move(shown.plain_text), kLongestText)};
}

PlaceInSource describe(const FrontEnd& source, ExprId where) {
  return located(source.program(), where, source.expression(where));
}

std::string DescribedPlaces::entry() const { return source_->entry(); }

DescribedPlaces::Described& DescribedPlaces::described(ExprId where) {
  const auto [at, added] = described_.try_emplace(where);
  if (added) {
    const FrontEnd::Expression shown = source_->expression(where);
    const auto assumption = syntax::is_kept(program(), where)
                                ? place_of_kept(*source_, where)
                                : place_of_assumption(*source_, where);
    at->second = {assumption ? *assumption : located(program(), where, shown), shown.is_internal};
  }
  return at->second;
}

const PlaceInSource& DescribedPlaces::operator[](ExprId where) { return described(where).place; }

bool DescribedPlaces::is_internal(ExprId where) {
  return !source_->is_users(where) || described(where).is_internal;
}

const std::string& DescribedPlaces::subject(ExprId where, DecisionKind kind) {
  const auto [at, added] = described(where).subjects.try_emplace(kind);
  if (!added) return at->second;
  const syntax::Program& program = source_->program();
  const Tested what = tested(*source_, where, kind);
  const auto* variable = std::get_if<std::string>(&what);
  std::string& text = at->second;
  text = abbreviated(variable != nullptr ? source_->holder(where, *variable)
                                         : source_->expression(std::get<ExprId>(what)).text,
                     kLongestText);
  const bool is_call = as<syntax::Invoke>(program, where) != nullptr;
  if (kind == DecisionKind::branch && is_call) text.insert(0, "the precondition of ");
  return text;
}

std::string DescribedPlaces::plain_subject(ExprId where, DecisionKind kind) {
  if (described(where).place.plain_text.empty()) return {};
  const Tested what = tested(*source_, where, kind);
  const auto* expression = std::get_if<ExprId>(&what);
  return expression == nullptr ? "" : described(*expression).place.plain_text;
}

}  // namespace heapsum::report
