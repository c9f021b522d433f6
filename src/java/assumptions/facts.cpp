// SPDX-License-Identifier: Apache-2.0
#include <heapsum/assumptions/facts.hpp>

#include <algorithm>

#include <fmt/format.h>

#include "fields/field_facts.hpp"
#include "parts.hpp"

#include <heapsum/analysis/effects.hpp>

namespace heapsum::assumptions {

namespace {

/// The facts that hold at any time say it already.
bool is_implied(const Invariant& fact, const std::vector<Fact>& known) {
  return std::ranges::any_of(known, [&](const Fact& other) {
    if (const auto* apart = std::get_if<Apart>(&other.predicate))
      return fact.is_of_identity && apart->other == fact.second;
    if (std::holds_alternative<NotNull>(other.predicate))
      return fact.is_of_identity && fact.second == nullptr;
    return fact.length > 0 && std::holds_alternative<LengthAmong>(other.predicate);
  });
}

bool has_equals_of_object(classfile::Hierarchy& hierarchy, const std::string& of) {
  if (of.starts_with('[') || hierarchy.find(of).file == nullptr || hierarchy.find(of).is_abstract())
    return false;
  const auto equals = hierarchy.method(of, "equals", "(Ljava/lang/Object;)Z");
  return equals && equals->owner->name == kObject;
}

}  // namespace

Facts::Facts(classfile::ClassPath& path, const std::vector<std::string>& seeds,
             const std::string& entry, const Budget& budget)
    : parts_(std::make_unique<Parts>(path, seeds, entry, budget)),
      has_given_up_(budget.is_expired()) {
  if (has_given_up_)
    parts_ = std::make_unique<Parts>(path, std::vector<std::string>(), entry, budget);
}

Facts::~Facts() = default;

const FieldFacts& Facts::of(const FieldName& field) {
  static const FieldFacts kNone;
  if (!parts_->code.is_own(field.owner)) return kNone;
  const auto [at, is_new] = parts_->fields.try_emplace(field.field);
  if (is_new)
    at->second = field_facts(parts_->code, parts_->escape, parts_->place(field),
                             parts_->stored_in(parts_->place(field), MapUse::all).unmodelled);
  return at->second;
}

const std::vector<Fact>& Facts::between_calls(const FieldName& field) {
  static const std::vector<Fact> kNone;
  const classfile::AccessFlags flags = field.field->flags;
  if (!parts_->code.is_own(field.owner)) return kNone;
  if (flags.is_static() ? !flags.is_private() || state_of(field).is_immutable
                        : !flags.is_private() && !flags.is_final())
    return kNone;
  const auto [at, is_new] = parts_->between_calls.try_emplace(field.field);
  std::vector<Fact>& all = at->second;
  if (!is_new) return all;
  const std::string top = top_level(field.owner);
  held::Nest& nest = parts_->nests.try_emplace(top, parts_->code, top).first->second;
  const held::Group* group =
      nest.is_lost() ? nullptr : nest.group(*parts_->place(field).owner, flags.is_static());
  const bool is_analysed = group != nullptr && group->values;
  for (const Fact& fact : is_analysed ? group->facts() : kNone) {
    const auto& it = std::get<Invariant>(fact.predicate);
    if ((it.first == field.field || it.second == field.field) &&
        !is_implied(it, of({field.owner, it.first}).facts))
      all.emplace_back(fact).subject = field;
  }
  std::ranges::stable_partition(
      all, [](const Fact& f) { return std::get<Invariant>(f.predicate).second == nullptr; });
  const bool is_map = field.field->type.class_name.ends_with("Map");
  unsigned parts = is_map ? held::kAllParts : held::kElements;
  if (!of(field).is_immutable) parts &= is_analysed ? nest.without_null(field.field) : 0;
  const auto add = [&](unsigned part, std::string_view method) {
    if ((parts & part) != 0)
      all.push_back({field, WithoutNull{part}, Ground::proved,
                     fmt::format("!{}.{}(null)", field.field->name, method)});
  };
  add(held::kElements, is_map ? "containsKey" : "contains");
  add(held::kMapValues, "containsValue");
  return all;
}

const StaticState& Facts::state_of(const FieldName& field) {
  static const StaticState kNone;
  static const StaticState kBeyond{
      .doubts = {{nullptr, "the program is too large for the analysis of its static state"}}};
  if (parts_->code.is_own(field.owner)) return parts_->statics.state_of(parts_->place(field));
  const bool is_ours =
      classfile::is_of_the_runtime(field.owner) || field.owner.starts_with("heapsum/Jml");
  return is_ours || field.field->constant_value ? kNone : kBeyond;
}

std::vector<InitialiserDoubt> Facts::doubts_of_initialiser(const std::string& of) {
  if (!parts_->code.is_own(of)) return {};
  return parts_->statics.doubts_of_initialiser(parts_->code.hierarchy().find(of));
}

const std::set<std::string>& Facts::shared_classes() {
  if (parts_->shared_classes) return *parts_->shared_classes;
  std::set<std::string>& all = parts_->shared_classes.emplace();
  for (const Klass* k : parts_->code.classes()) {
    if (k->super == classfile::kEnum) all.insert(k->name);
    for (const classfile::Field& f : k->file->fields)
      if (f.flags.is_static() && f.type.is_reference())
        for (const SharedObject& object : state_of({k->name, &f}).shared)
          if (parts_->code.is_own(object.of)) all.insert(object.of);
  }
  return all;
}

std::set<std::string> Facts::shared_at(const std::string& owner, const classfile::Method& method,
                                       classfile::Pc pc) {
  const Escape& escape = parts_->escape;
  const auto at = parts_->at(method, pc);
  const bool is_by_identity = classfile::is_of_the_runtime(owner) &&
                              !compares_by_equals(parts_->code.hierarchy(), owner, method);
  std::set<std::string> all;
  if (!at && owner != kObject && !is_by_identity) return all;
  for (const SiteId id : at ? escape.compared_at(*at) : escape.compared_by_library()) {
    const Site& site = escape.site(id);
    const bool is_shared =
        escape.is_own(id) ? site.kind == Site::Kind::allocated && !site.at.in->initialisers.empty()
                          : site.kind == Site::Kind::library || is_value_class(site.type);
    const bool is_compared =
        at || is_by_identity || site.type == "java/lang/Class" ||
        (escape.is_own(id) ? escape.is_compared(id)
                           : has_equals_of_object(parts_->code.hierarchy(), site.type));
    if (is_shared && is_compared && site.type != kObject) all.insert(site.type);
  }
  // Integer stands for the classes whose objects can be equal without being identical.
  if (at ? escape.may_separate_equal_inputs(*at) && !owner.starts_with("heapsum/")
         : owner == "java/util/IdentityHashMap")
    all.emplace("java/lang/Integer");
  if (is_by_identity) all.emplace(classfile::kEnum);
  return all;
}

bool Facts::may_compare_result(const classfile::Method& method, classfile::Pc pc,
                               const std::string& of) {
  const Escape& escape = parts_->escape;
  const auto at = parts_->at(method, pc);
  return std::ranges::any_of(
      at ? escape.compared_at(*at) : escape.compared_by_library(), [&](SiteId id) {
        const Site& site = escape.site(id);
        return site.kind == Site::Kind::library && site.type == of && site.at.in != nullptr &&
               site.at.op() == classfile::Opcode::invokestatic;
      });
}

bool Facts::compares_shared_function(const std::string& owner, const classfile::Method& method) {
  if (classfile::is_of_the_runtime(owner) && owner != kObject && owner != classfile::kEnum &&
      compares_by_equals(parts_->code.hierarchy(), owner, method))
    return false;
  return parts_->escape.compares_shared_function(parts_->code.method(&method));
}

bool Facts::may_compare_boxes(const std::string& in) {
  if (classfile::is_of_the_runtime(in))
    return in.starts_with("java/util/IdentityHashMap") ||
           in.starts_with("java/util/concurrent/atomic/");
  if (!parts_->code.is_own(in)) return !in.starts_with("heapsum/Jml");
  // Streams and method references box without naming a box.
  const auto boxes = [](const std::string& name) {
    return name.starts_with("java/util/stream/") || name.ends_with("/LambdaMetafactory") ||
           name.starts_with("java/util/Spliterator") || name == "java/lang/reflect/Array" ||
           is_among(name,
                    "java/lang/Integer java/lang/Long java/lang/Short java/lang/Byte "
                    "java/lang/Character");
  };
  if (!parts_->may_box)
    parts_->may_box = std::ranges::any_of(parts_->code.classes(), [&](const Klass* k) {
      return std::ranges::any_of(parts_->code.hierarchy().path().classes_named_in(*k->file), boxes);
    });
  return *parts_->may_box;
}

bool Facts::may_be_input(const classfile::Method& method, classfile::Pc pc, std::size_t n) {
  const auto at = parts_->at(method, pc);
  return at && std::ranges::any_of(parts_->escape.operand(*at, n),
                                   [&](SiteId id) { return parts_->escape.may_be_input(id); });
}

std::vector<Lambda> Facts::lasting_lambdas() {
  std::vector<Lambda> all;
  for (SiteId id = 0; id < parts_->escape.size(); ++id)
    if (const OwnLambda* lambda = parts_->lambda(id);
        lambda != nullptr && parts_->escape.may_be_input(id))
      all.push_back(described(*lambda));
  return all;
}

bool Facts::depends_on_assertions(const std::string& owner, const classfile::Method& method) {
  // Lowering may have a copy of the method.
  const auto place = parts_->code.hierarchy().method(owner, method.name, method.descriptor);
  return place && !assertion_effects(parts_->code.graph(), *place, analysis::kAllEdges)
                       .surely_not(std::identity());
}

std::size_t Facts::edges_walked() const { return parts_->escape.walked(); }

std::size_t Facts::graph_weight() const { return parts_->escape.weight(); }

bool Facts::is_recursive(const classfile::Method& method) {
  const OwnMethod* m = parts_->code.method(&method);
  return m != nullptr && parts_->code.may_recurse(*m);
}

}  // namespace heapsum::assumptions
