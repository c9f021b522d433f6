// SPDX-License-Identifier: Apache-2.0
#include "contracts/freshness.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/standard.hpp>

#include "body/symbols.hpp"
#include "models/graft.hpp"

namespace heapsum::lower {

namespace {

syntax::ExprId appended(syntax::Program& program, syntax::Node node, Span where) {
  program.exprs.push_back({std::move(node), where});
  return syntax::ExprId(program.exprs.size() - 1);
}

/// Returns the type of the Java object that the expression allocates; empty if it allocates none.
std::string allocated_type(const JavaNames& names, const syntax::Node& node) {
  if (const auto* array = std::get_if<syntax::NewArray>(&node)) return array->type.name;
  const auto* made = std::get_if<syntax::New>(&node);
  if (made == nullptr) return {};
  return made->class_name == syntax::kObject || names.classes.contains(made->class_name)
             ? made->class_name
             : "";
}

bool is_constant_lambda(const JavaNames& names, const std::string& type) {
  const auto of = names.classes.find(type);
  return of != names.classes.end() && !host_of_lambda(of->second).empty() &&
         !names.fields.contains({type, "captured0"});
}

}  // namespace

Freshness::Freshness(World& world) {
  const std::string owner(kObjectMethods);
  if (world.fields.has_added(owner, "lasting!"))
    noting_ = model_in(world, {owner, "note-allocation", "(Ljava/lang/Object;Z)Z"});
}

void Freshness::note_allocations(const JavaNames& names, syntax::Program& program) const {
  if (!noting_) return;
  for (std::size_t n = 0, end = program.exprs.size(); n < end; ++n) {
    const std::string type = allocated_type(names, program.exprs[n].node);
    if (type.empty()) continue;
    const Span where = program.exprs[n].where;
    const syntax::ExprId value = appended(program, program.exprs[n].node, where);
    const syntax::ExprId body =
        graft(program,
              fmt::format("(begin ({} @ {} allocated! {}) allocated!)", noting_->owner,
                          noting_->name, is_constant_lambda(names, type)),
              where);
    program.exprs[n].node = syntax::Let{{type, {}}, "allocated!", value, body};
  }
  count_initialisers(program);
}

void Freshness::count_initialisers(syntax::Program& program) const {
  for (syntax::Method& m : program.methods) {
    if (!m.name.starts_with("initialise-") && !m.name.starts_with("constant-")) continue;
    const Span where = program[m.body].where;
    const auto count = [&](char sign) {
      return graft(program,
                   fmt::format("({0} $ initialisers! := (({0} $ initialisers!) {1} 1))",
                               noting_->owner, sign),
                   where);
    };
    const syntax::ExprId body = appended(program, syntax::Try{m.body, {}, count('-')}, where);
    m.body = appended(program, syntax::Begin{{count('+'), body}}, where);
  }
}

}  // namespace heapsum::lower
