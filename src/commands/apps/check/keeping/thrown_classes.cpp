// SPDX-License-Identifier: Apache-2.0
#include "thrown_classes.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/blame/labels.hpp>
#include <heapsum/naming/named_places.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/roles.hpp>

#include "java/origins.hpp"
#include "refusals.hpp"

namespace heapsum::check {

namespace {

/// Returns the classes of this type that the method of `--keeps` instantiates.
std::set<syntax::ClassId> made_subclasses(const programs::Target& target, syntax::ClassId type) {
  const syntax::Program& program = target.program;
  const syntax::Roles roles = target.front_end()->roles();
  std::set<syntax::ClassId> all;
  for (const syntax::ExprId e :
       syntax::written_code(program, roles).code(syntax::kept_call(program)))
    if (const auto* made = std::get_if<syntax::New>(&program[e].node);
        made != nullptr && is_subclass(program, made->of, type))
      all.insert(made->of);
  return all;
}

/// The same throw would be a documented refusal if its counterexample had this class.
bool is_documented_as(const programs::TargetList& list, report::Defect d,
                      const std::string& internal_name) {
  if (!list.project || !d.cause || !d.cause->is_by_throw) return false;
  d.cause->thrown = internal_name;
  const blame::Labeller labeller(
      list.project->class_path(),
      [&](const std::string& owner) { return source_path(list, owner); },
      list.project->wanted().encoding);
  labeller.label(d);
  return d.label == report::Label::rejected_argument && labeller.is_documented(*d.cause);
}

}  // namespace

std::optional<verdict::Premise> premise_of_thrown_classes(const programs::Target& target,
                                                          const programs::TargetList& list,
                                                          const verdict::Table& searched) {
  const syntax::Program& program = target.program;
  if (!syntax::keeps_invariants(program) || !java_of(target)) return {};
  for (const verdict::Confirmed& failure : searched.confirmed()) {
    const report::Defect& d = failure.defect;
    if (d.kind != report::OutcomeKind::exception || !failure.expression) continue;
    const auto* thrown =
        std::get_if<syntax::Throw>(&program[syntax::ExprId(failure.expression->at)].node);
    if (thrown == nullptr) continue;
    const report::NamedPlaces places(program, java_of(target));
    for (const syntax::ClassId other : made_subclasses(target, program[thrown->value].type.of)) {
      const bool is_like_seen = std::ranges::any_of(program[other].is_a, [&](syntax::ClassId of) {
        return places.java()->type(of) == d.exception;
      });
      // A throw without a refusal may still be documented, which excuses only its own class.
      if (is_like_seen || (!d.kept.refusal.empty() && !is_error_class(program, other))) continue;
      const auto& names = java_of(target)->classes;
      const auto name = names.find(program[other].name);
      if (name == names.end() || !is_documented_as(list, d, name->second))
        return verdict::Premise{
            .sentence = fmt::format("the throw at {} may also throw {}; give each class its own "
                                    "throw",
                                    report::shown(d.where), places.java()->type(other))};
    }
  }
  return {};
}

}  // namespace heapsum::check
