// SPDX-License-Identifier: Apache-2.0
#include "elaborate.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/syntax/standard.hpp>

#include "arrays.hpp"
#include "check/stages.hpp"
#include "check/type_names.hpp"
#include "classes/declared.hpp"
#include "rewriting.hpp"

namespace heapsum::syntax {

namespace {

/// The result has the class Object, which is the common type of unrelated classes.
std::optional<Program> resolved_copy(Program program) {
  program.exprs.push_back({New{std::string(kObject)}, {}});
  return with_resolved_declarations(std::move(program));
}

void put_null_for_unit(Program& program, const Inference& inferred) {
  for (const ExprId unit : inferred.units()) program.exprs[unit.index()].node = Null{};
}

/// check_types would not notice, because null stands for unit.
bool mixes_unit_with_other_sorts(const Inference& inferred) {
  const auto mixes = [&](CellId a, CellId b) {
    return (inferred.graph().sort_of(a) == Sort::unit) !=
           (inferred.graph().sort_of(b) == Sort::unit);
  };
  return std::ranges::any_of(inferred.deliveries(),
                             [&](const auto& d) { return mixes(d.from, d.to); }) ||
         std::ranges::any_of(inferred.equalities(),
                             [&](const auto& e) { return mixes(e.left, e.right); });
}

void make_typed(Program& program, Complaints& warnings) {
  const auto as_written = resolved_copy(program);
  if (!as_written) return;
  const Inference first(program, *as_written);
  Program typed = program;
  put_null_for_unit(typed, first);
  if (!mixes_unit_with_other_sorts(first) && has_typed_classes(typed)) {
    program = std::move(typed);
    return;
  }
  cast_to_subclasses(program, first, warnings);
  const auto with_casts = resolved_copy(program);
  if (!with_casts) return;
  const Inference second(program, *with_casts);
  put_null_for_unit(program, second);
  retype(program, second, warnings);
}

bool names_unit(const Program& program) {
  bool is_named = false;
  const auto look = [&](std::string_view type) {
    while (!element_of(type).empty()) type = element_of(type);
    is_named = is_named || type == kUnit;
  };
  for_each_type_name(program, look, look);
  return is_named;
}

}  // namespace

void elaborate(Program& program) {
  const bool adds_unit = declared_class(program, std::string(kUnit)) == nullptr;
  if (adds_unit)
    program.classes.push_back({std::string(kUnit), {}, {}, {}, Class::Kind::interface});
  Complaints warnings;
  make_typed(program, warnings);
  if (adds_unit && !names_unit(program))
    std::erase_if(program.classes, [](const Class& c) { return c.name == kUnit; });
  program.warnings = std::move(warnings).in_order();
}

}  // namespace heapsum::syntax
