// SPDX-License-Identifier: Apache-2.0
// Source locations with their expressions, and the subjects of the decisions there.
#include <heapsum/report/describe.hpp>

#include <utility>
#include <vector>

#include <fmt/format.h>

#include <heapsum/base/unicode.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/print.hpp>

#include "java/java_text.hpp"
#include "java/nodes.hpp"

namespace heapsum::report {

namespace {

using syntax::ExprId;

constexpr std::size_t kLongestText = 72;

JavaExpression expression(const syntax::Program& program, const JavaView* java, ExprId at) {
  JavaExpression shown;
  if (const auto written = program.written.find(at); written != program.written.end()) {
    shown.text = written->second;
  } else if (!is_of_java(program, at)) {
    shown.text = syntax::print(program, at);
  } else if (!lower::is_in_model(program, at) || as<syntax::Unsupported>(program, at) != nullptr) {
    shown = java_text(program, java, at);
  }
  shown.text = abbreviated(std::move(shown.text), kLongestText);
  return shown;
}

PlaceInSource located(const syntax::Program& program, ExprId at, std::string text) {
  const Place place = program.source.place(program[at].where.begin);
  return {place.line, place.column, std::move(text),
          program.source.file_at(program[at].where.begin)};
}

/// True inside the handler that lowering puts around a static initialiser, which makes an ExceptionInInitializerError.
/// The source's own handlers are inside blocks.
bool is_in_generated_handler(const syntax::Program& program, ExprId at) {
  std::vector<std::pair<ExprId, bool>> pending;  // and whether it is in a handler
  for (const syntax::Method& method : program.methods)
    if (method.kind == syntax::Method::Kind::of_class && method.parameters.empty() &&
        lower::role_by_name(method.name) == lower::MethodRole::initialiser)
      pending.emplace_back(method.body, false);
  while (!pending.empty()) {
    const auto [next, is_in_handler] = pending.back();
    pending.pop_back();
    if (next == at) return is_in_handler;
    if (const auto* attempt = as<syntax::Try>(program, next)) {
      for (const syntax::Catch& handler : attempt->handlers)
        pending.emplace_back(handler.body, true);
    } else if (as<syntax::Blocks>(program, next) == nullptr) {
      for (const ExprId part : syntax::children(program[next].node))
        pending.emplace_back(part, is_in_handler);
    }
  }
  return false;
}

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

ExprId branch_condition(const syntax::Program& program, ExprId at) {
  if (const auto* e = as<syntax::If>(program, at)) return e->condition;
  if (const auto* e = as<syntax::While>(program, at)) return e->condition;
  if (const auto* e = as<syntax::And>(program, at)) return e->left;
  if (const auto* e = as<syntax::Or>(program, at)) return e->left;
  if (const auto* e = as<syntax::Assume>(program, at)) return e->condition;
  // Java's assert is a branch, followed by (assert false).
  const auto* e = as<syntax::Assert>(program, at);
  return e != nullptr && !is_of_java(program, at) ? e->condition : at;
}

Tested tested(const syntax::Program& program, ExprId at, DecisionKind kind) {
  if (kind == DecisionKind::null_check || kind == DecisionKind::dispatch)
    return dereferenced(program, at);
  if (kind == DecisionKind::branch) return branch_condition(program, at);
  const auto* division = as<syntax::Arithmetic>(program, at);
  return kind == DecisionKind::zero_check && division != nullptr ? division->right : at;
}

}  // namespace

std::string shown(const PlaceInSource& where) {
  if (where.file.empty()) return fmt::format("{}:{}", where.line, where.column);
  return where.line == 0 ? where.file : fmt::format("{}:{}", where.file, where.line);
}

PlaceInSource describe(const syntax::Program& program, ExprId where) {
  return located(program, where, expression(program, nullptr, where).text);
}

DescribedPlaces::DescribedPlaces(const syntax::Program& program,
                                 const std::optional<lower::JavaNames>& names,
                                 std::set<std::string> libraries)
    : program_(&program) {
  if (names) java_.emplace(program, *names, std::move(libraries));
}

std::string DescribedPlaces::entry() const {
  return java_ ? java_->entry() : syntax::entry_name(*program_);
}

DescribedPlaces::Described& DescribedPlaces::described(ExprId where) {
  const auto [at, added] = described_.try_emplace(where);
  if (added) {
    JavaExpression shown = expression(*program_, java(), where);
    shown.is_internal |=
        java_ && java_->is_users(where) && is_in_generated_handler(*program_, where);
    at->second = {located(*program_, where, std::move(shown.text)), shown.is_internal};
  }
  return at->second;
}

const PlaceInSource& DescribedPlaces::operator[](ExprId where) { return described(where).place; }

bool DescribedPlaces::is_internal(ExprId where) {
  return java_ && (!java_->is_users(where) || described(where).is_internal);
}

const std::string& DescribedPlaces::subject(ExprId where, DecisionKind kind) {
  const auto [at, added] = described(where).subjects.try_emplace(kind);
  if (!added) return at->second;
  const syntax::Program& program = *program_;
  const Tested what = tested(program, where, kind);
  const auto* variable = std::get_if<std::string>(&what);
  std::string& text = at->second;
  if (variable == nullptr)
    text = expression(program, java(), std::get<ExprId>(what)).text;
  else if (!is_of_java(program, where))
    text = variable->empty() ? "the class" : *variable;
  else if (!variable->empty())
    text = abbreviated(java_text(program, java(), where, *variable).text, kLongestText);
  const bool is_call = as<syntax::Invoke>(program, where) != nullptr;
  if (kind == DecisionKind::branch && is_call) text.insert(0, "the precondition of ");
  return text;
}

}  // namespace heapsum::report
