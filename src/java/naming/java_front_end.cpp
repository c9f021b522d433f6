// SPDX-License-Identifier: Apache-2.0
#include <heapsum/naming/java_front_end.hpp>

#include <heapsum/lower/lower.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/syntax/children.hpp>

#include <heapsum/report/describe/nodes.hpp>
#include "byte_strings.hpp"
#include "java_text.hpp"

namespace heapsum::report {
namespace {

using syntax::ExprId;

FrontEnd::Expression source_text(const syntax::Program& program, const JavaView* java, ExprId at) {
  if (program.written.contains(at) || !is_of_java(program, at))
    return FrontEnd(program).expression(at);
  if (lower::is_in_model(program, at) && as<syntax::Unsupported>(program, at) == nullptr) return {};
  return java_text(program, java, at);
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

}  // namespace

PlaceInSource describe(const syntax::Program& program, ExprId where) {
  return located(program, where, source_text(program, nullptr, where));
}

NamedPlaces::NamedPlaces(const syntax::Program& program,
                         const std::optional<lower::JavaNames>& names,
                         std::set<std::string> libraries)
    : DescribedPlaces(
          names ? std::make_shared<const JavaFrontEnd>(program, *names, std::move(libraries))
                : std::make_shared<const FrontEnd>(program)) {
  if (const auto* java = dynamic_cast<const JavaFrontEnd*>(&source())) java_ = &java->view();
}

const JavaView& JavaFrontEnd::view() const {
  return view_ ? *view_ : view_.emplace(program(), names_, libraries_);
}

std::string JavaFrontEnd::entry() const { return view().entry(); }

std::string JavaFrontEnd::class_name(syntax::ClassId of) const { return view().type(of); }

std::string JavaFrontEnd::type_name(const syntax::TypeName& type) const {
  return view().type(type.resolved);
}

std::string JavaFrontEnd::method_name(syntax::MethodId m) const {
  return lower::source_member(program(), program()[m].name);
}

std::string JavaFrontEnd::variable_name(const std::string& name) const {
  return lower::source_variable(name);
}

FrontEnd::Expression JavaFrontEnd::expression(ExprId at) const {
  Expression shown = source_text(program(), &view(), at);
  shown.is_internal |= is_users(at) && is_in_generated_handler(program(), at);
  return shown;
}

std::string JavaFrontEnd::holder(ExprId at, const std::string& name) const {
  if (!is_of_java(program(), at)) return FrontEnd::holder(at, name);
  return name.empty() ? name : java_text(program(), &view(), at, name).text;
}

bool JavaFrontEnd::is_users(ExprId at) const { return view().is_users(at); }

bool JavaFrontEnd::is_generated(syntax::ClassId of) const {
  return !syntax::is_array(program(), of) && view().internal_name(of).empty();
}

bool JavaFrontEnd::has_result() const { return !view().is_entry_void(); }

/// Java's assert is a branch, followed by (assert false).
ExprId JavaFrontEnd::asserted(ExprId assertion) const {
  return is_of_java(program(), assertion) ? assertion : FrontEnd::asserted(assertion);
}

/// A static field that earlier calls assign has its first value in another field.
syntax::FieldSlot JavaFrontEnd::initial_slot(syntax::FieldSlot slot) const {
  const syntax::ClassId of = program().statics.value();
  const std::string name = view().field(of, slot).text;
  for (syntax::FieldSlot f; f.index() < program()[of].fields.size(); ++f.value)
    if (const JavaField other = view().field(of, f);
        other.role == JavaField::Role::initial_value && other.text == name)
      return f;
  return slot;
}

HeapLiteral JavaFrontEnd::adapted(HeapLiteral given) const {
  return with_modelled_strings(program(), std::move(given));
}

}  // namespace heapsum::report
