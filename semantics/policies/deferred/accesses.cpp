// SPDX-License-Identifier: Apache-2.0
#include "policies/deferred/accesses.hpp"

#include <algorithm>

#include <heapsum/semantics/deferred.hpp>

namespace heapsum::semantics::deferred {
namespace {

using guard::Access;
using guard::Kind;

/// `like` has all of the kind but its class.
Access::Targets targets_of(const Vocabulary& s, ClassId declared, Kind like) {
  guard::KindTable& kinds = s.signature.kinds;
  const auto kind = [&](ClassId of) {
    like.of = of.value;
    return like;
  };
  if (s.program[declared].is_stream) {
    const guard::KindSet one = kinds.set_of({kind(declared)});
    return {.admitted = one, .fresh = one};
  }
  std::vector<Kind> fresh;
  std::ranges::transform(s.program[declared].concrete, std::back_inserter(fresh), kind);
  std::vector<Kind> admitted = fresh;
  if (s.bounds.symbolic_null) admitted.emplace_back();
  const bool has_aliases = s.bounds.symbolic_alias && like.owner == Kind{}.owner;
  for (std::size_t i = 0; has_aliases && i < s.program.classes.size(); ++i) {
    const ClassId of(i);
    const bool has_objects = s.program[of].kind == syntax::Class::Kind::concrete ||
                             syntax::is_array(s.program, of) ||
                             (s.program.has_this() && of == s.program.entry_owner);
    if (!has_objects || s.program[of].is_stream || !syntax::is_subclass(s.program, of, declared))
      continue;
    admitted.push_back(kind(of));
    if (of == s.program.string && !s.program.constants.empty())
      admitted.push_back({of.value, Kind::Origin::constant});
  }
  return {.admitted = kinds.set_of(std::move(admitted)), .fresh = kinds.set_of(std::move(fresh))};
}

Kind in_regions(syntax::Regions said, std::uint32_t otherwise) {
  const std::uint32_t region = said.objects != 0 ? said.objects : otherwise;
  return {.origin = Kind::Origin::input,
          .region = region,
          .element_region = said.elements != 0 ? said.elements : region};
}

void add_holder(const Vocabulary& s, Access& access, const Kind& holder) {
  const ClassId of(holder.of);
  const FieldSlot f(access.slot);
  const syntax::Field& field = syntax::field(s.program, of, f);
  Kind like = in_regions(field.regions,
                         syntax::is_array(s.program, of) ? holder.element_region : holder.region);
  if (field.is_sole) like.owner = {declaring_class(s.program, of, f).value + 1, f.value + 1};
  const Access::Targets own = field.is_ghost ? Access::Targets{.admitted = guard::kOnlyNull}
                                             : targets_of(s, field.type.resolved.of, like);
  auto group = std::ranges::find_if(access.by_holder, [&](const Access::Targets& other) {
    return other.admitted == own.admitted && other.fresh == own.fresh;
  });
  if (group == access.by_holder.end()) group = access.by_holder.insert(group, own);
  guard::KindTable& kinds = s.signature.kinds;
  group->holders = kinds.join(group->holders, kinds.set_of({holder}));
  access.all.admitted = kinds.join(access.all.admitted, own.admitted);
  access.all.fresh = kinds.join(access.all.fresh, own.fresh);
  const bool is_stream = s.program[field.type.resolved.of].is_stream;
  access.is_exclusive = field.is_sole || is_stream || !s.bounds.symbolic_alias;
  access.step = field.is_part || is_stream ? 0 : 1;
}

}  // namespace

ClassId declaring_class(const syntax::Program& program, ClassId of, FieldSlot f) {
  while (program[of].extends && f.index() < program[of].inherited)
    of = program[of].extends->resolved;
  return of;
}

guard::FieldId field_id(const syntax::Program& program, guard::Signature& signature, ClassId of,
                        FieldSlot f) {
  // Arrays of references may be aliases across classes.
  const bool is_covariant =
      syntax::is_array(program, of) && syntax::element_type(program, of).is_reference();
  const std::uint32_t owner = is_covariant ? guard::kAbsent : declaring_class(program, of, f).value;
  return signature.fields.try_emplace({owner, f.value}, signature.fields.size()).first->second;
}

const Access& field_access(const Vocabulary& s, guard::KindSet holders, FieldSlot f) {
  guard::Signature& signature = s.signature;
  const auto [at, is_new] = signature.accesses.try_emplace({holders, f.value});
  Access& access = at->second;
  if (!is_new) return access;
  access.slot = f.value;
  access.all.holders = signature.kinds.minus(holders, guard::kOnlyNull);
  for (const Kind& holder : signature.kinds[access.all.holders]) {
    const ClassId of(holder.of);
    HS_CHECK(syntax::has_slot(s.program, of, f));
    const syntax::Field& field = syntax::field(s.program, of, f);
    access.owner = holder.of;
    access.field = field_id(s.program, signature, of, f);
    access.is_ghost = field.is_ghost;
    access.may_be_known |= !holder.is_input();
    if (holder.is_input() && field.type.resolved.is_reference()) add_holder(s, access, holder);
  }
  HS_CHECK(access.field != guard::kAbsent);
  return access;
}

const Access& parameter_access(const Vocabulary& s, LocalSlot x) {
  const syntax::Parameter& parameter = s.program[s.program.entry].parameters[x.index() - 1];
  const ClassId of = parameter.type.resolved.of;
  Access& access = s.signature.accesses[{guard::kNoKind, x.value}];
  access.slot = x.value;
  access.all = targets_of(s, of, in_regions(parameter.regions, 0));
  access.is_exclusive = s.program[of].is_stream || !s.bounds.symbolic_alias;
  return access;
}

}  // namespace heapsum::semantics::deferred
