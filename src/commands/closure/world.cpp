// SPDX-License-Identifier: Apache-2.0
#include "world.hpp"

#include <algorithm>

#include <heapsum/drivers/sequence_driver.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::closure {

namespace {

// A path that reaches one of these is an obstacle.
constexpr std::uint32_t kIterations = 40, kKnownIterations = 1100;

/// The type is primitive, a value, or a final class of the program whose fields are final and of such types.
bool is_immutable(callers::Api& api, const classfile::FieldType& type, int depth = 3) {
  if (type.is_array()) return false;
  const std::string name(type.class_name);
  if (name.empty() || is_plain_value(name)) return true;
  const classfile::ClassFile* c = api.find(name);
  if (depth == 0 || c == nullptr || classfile::is_of_the_runtime(name) || !c->flags.is_final() ||
      !analysis::is_among(c->super_name.value_or(""), "java/lang/Object java/lang/Record"))
    return false;
  return std::ranges::all_of(c->fields, [&](const classfile::Field& f) {
    return f.flags.is_static() || (f.flags.is_final() && is_immutable(api, f.type, depth - 1));
  });
}

}  // namespace

World::World(const Surface& surface, std::shared_ptr<const programs::Target> menu,
             const Budget& budget)
    : surface_(surface),
      menu_(std::move(menu)),
      engine_(program(), {.mode = {semantics::PolicyName::lazy, "lazy"}},
              {.unwind = kIterations, .forced_rounds = kKnownIterations, .scope = {}}, terms_,
              {.limits = {solver::kBriefEffort, budget}}),
      start_(machine().start().front()) {
  machine().remember([](const semantics::Event&) { return false; });
  for (std::size_t at = 0; at < program().exprs.size(); ++at) {
    const auto* call = std::get_if<syntax::Invoke>(&program().exprs[at].node);
    if (call == nullptr || call->arguments.empty()) continue;
    if (const auto* n = std::get_if<syntax::Integer>(&program()[call->arguments.back()].node))
      items_.emplace(n->value, ExprId(at));
  }
}

std::optional<ExprId> World::item(std::size_t member) const {
  const auto at = items_.find(member);
  return at == items_.end() ? std::nullopt : std::optional(at->second);
}

const ClassFacts& World::facts(ClassId of) {
  using Role = lower::ClassOrigin::Role;
  while (classes_.size() <= of.index()) {
    const auto [role, name] = lower::origin_of(program(), names(), ClassId(classes_.size()));
    const bool is_inside = surface_.inside().contains(name) && !surface_.is_plain_exception(name);
    classes_.push_back(
        {.name = name,
         .is_array = role == Role::array,
         .is_inside = is_inside,
         .is_beside = role != Role::array && role != Role::lambda && surface_.is_beside(name),
         .is_jdks = !is_inside &&
                    (name.empty() || role == Role::array || classfile::is_of_the_runtime(name)),
         .is_value = is_plain_value(name),
         .is_builder = name == "java/lang/StringBuilder" || name == "java/lang/StringBuffer" ||
                       name == "java/util/StringJoiner",
         .is_lambda = role == Role::lambda});
    if (const classfile::ClassFile* c =
            role == Role::declared && !name.empty() ? surface_.api().find(name) : nullptr) {
      classes_.back().is_iterator = callers::is_iterator(surface_.api().hierarchy(), name);
      classes_.back().is_enum = c->flags.is_enum();
    }
  }
  return classes_[of.index()];
}

const StaticFacts& World::facts(FieldSlot of_statics) {
  while (statics_.size() <= of_statics.index())
    statics_.push_back(look_up(FieldSlot(statics_.size())));
  return statics_[of_statics.index()];
}

StaticFacts World::look_up(FieldSlot slot) {
  for (; scanned_ < program().exprs.size(); ++scanned_)
    if (const auto start = lower::initialiser_started_by(program(), names(), ExprId(scanned_)))
      flags_.emplace(start->flag, start->of);
  const lower::FieldOrigin origin = lower::origin_of(program(), names(), *program().statics, slot);
  const std::string& owner = flags_.contains(slot) ? flags_.at(slot) : origin.owner;
  if (program()[*program().statics].fields[slot.index()].name.contains("unknown-order"))
    return {.salt = StaticFacts::Salt::seed};
  if (owner == "java/util/ImmutableCollections" &&
      analysis::is_among(origin.name, "SALT32L REVERSE"))
    return {.salt = StaticFacts::Salt::order};
  if (owner.empty() || owner.starts_with('#') || classfile::is_of_the_runtime(owner)) return {};
  StaticFacts all{drivers::short_name(owner) + "." + origin.name, true};
  const classfile::ClassFile* c = surface_.api().find(owner);
  if (c == nullptr) return all;
  const auto is_fixed = [&](const classfile::Field& f) {
    return f.flags.is_final() && is_immutable(surface_.api(), f.type);
  };
  const bool has_fixed_objects = std::ranges::all_of(
      c->fields, [&](const classfile::Field& f) { return f.flags.is_static() || is_fixed(f); });
  for (const classfile::Field& f : c->fields)
    if (f.name == origin.name && !f.flags.is_synthetic()) {
      all.can_change = !is_fixed(f) && !(f.flags.is_enum() && has_fixed_objects);
      all.is_exposed = surface_.inside().contains(owner)
                           ? !f.flags.is_private() && !f.flags.is_final() && !surface_.is_trusting()
                           : all.can_change;
    }
  return all;
}

std::string World::name_of(ClassId of, FieldSlot slot) const {
  std::string name = lower::origin_of(program(), names(), of, slot).name;
  return name.empty() ? syntax::field(program(), of, slot).name : name;
}

std::optional<FieldSlot> World::slot_of(const semantics::Object& object,
                                        std::string_view name) const {
  for (std::size_t f = object.fields.size(); f-- > 0;)
    if (name_of(object.of, FieldSlot(f)) == name) return FieldSlot(f);
  return {};
}

Value World::field(const semantics::Object& object, std::string_view name) const {
  const auto slot = slot_of(object, name);
  return slot ? object.fields[slot->index()] : Value(Reference());
}

std::uint32_t World::line_of(ExprId at) const {
  return program().source.place(program()[at].where.begin).line;
}

bool World::may_hold(const guard::Path& path, Formula f) {
  if (f.is_constant()) return f.is_true();
  return (path.model() && values_.holds(f, path.model())) ||
         engine_.solver->ask(path, f).may_hold();
}

std::uint32_t World::objects_in_tables(ClassId of) const {
  std::uint32_t all = 0;
  for (const auto& [table, objects] : tables_) all += table.first == of ? objects : 0;
  return all;
}

task::Work World::work() const {
  constexpr task::Work kWorkOfExpression = 2;
  return task::work_of(steps_, engine_.solver->stats()) +
         kWorkOfExpression * program().exprs.size();
}

bool is_blank(const Value& v) {
  if (const auto* n = std::get_if<NumberTerm>(&v)) return n->is_literal() && n->value() == 0;
  if (const auto* f = std::get_if<Formula>(&v)) return f->is_false();
  return !location_of(v).is_object();
}

Value blank_of(syntax::Type type) {
  if (type.is_number()) return semantics::literal(type, 0);
  if (type.kind == syntax::Type::Kind::boolean) return guard::no();
  return Reference{};
}

}  // namespace heapsum::closure
