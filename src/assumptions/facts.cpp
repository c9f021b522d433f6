// SPDX-License-Identifier: Apache-2.0
#include <heapsum/assumptions/facts.hpp>

#include <algorithm>

#include <fmt/format.h>

#include "fields/field_facts.hpp"
#include "held/facts.hpp"
#include "statics.hpp"

namespace heapsum::assumptions {

struct Facts::Parts {
  Parts(classfile::ClassPath& path, const std::vector<std::string>& seeds, const std::string& entry)
      : code(path, seeds, entry), escape(code), statics(code, escape) {}

  FieldPlace place(const FieldName& name) {
    return {&code.hierarchy().find(name.owner), name.field};
  }
  [[nodiscard]] std::optional<At> at(const classfile::Method& method, classfile::Pc pc) const {
    const OwnMethod* m = code.method(&method);
    return m == nullptr ? std::nullopt : std::optional(At{m, method.code->index_of(pc)});
  }
  [[nodiscard]] const OwnLambda* lambda(SiteId id) const {
    const Site& site = escape.site(id);
    if (site.kind != Site::Kind::lambda) return nullptr;
    return &*std::ranges::find(code.lambdas(), &site.at.instruction(),
                               [](const OwnLambda& l) { return &l.at.instruction(); });
  }

  OwnCode code;
  Escape escape;
  Statics statics;
  std::map<const classfile::Field*, FieldFacts> fields{};
  std::map<const classfile::Field*, std::vector<Fact>> between_calls{};
  std::map<std::string, held::Nest> nests{};
  std::optional<std::set<std::string>> shared_classes{};
};

namespace {

/// The facts that hold at any time say it already.
bool is_implied(const held::Fact& fact, const std::vector<Fact>& known) {
  return std::ranges::any_of(known, [&](const Fact& other) {
    if (const auto* apart = std::get_if<Apart>(&other.predicate))
      return fact.is_of_identity && apart->other == fact.other;
    if (std::holds_alternative<NotNull>(other.predicate))
      return fact.is_of_identity && fact.other == nullptr;
    return fact.length > 0 && std::holds_alternative<LengthAmong>(other.predicate);
  });
}

}  // namespace

Facts::Facts(classfile::ClassPath& path, const std::vector<std::string>& seeds,
             const std::string& entry)
    : parts_(std::make_unique<Parts>(path, seeds, entry)) {}

Facts::~Facts() = default;

const FieldFacts& Facts::of(const FieldName& field) {
  static const FieldFacts kNone;
  if (!parts_->code.is_own(field.owner)) return kNone;
  const auto [at, is_new] = parts_->fields.try_emplace(field.field);
  if (is_new) at->second = field_facts(parts_->code, parts_->escape, parts_->place(field));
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
  if (group == nullptr || !group->values) return all;
  std::vector<held::Fact> found = held::facts_of(*group);
  std::ranges::stable_partition(found, [](const held::Fact& f) { return f.other == nullptr; });
  for (const held::Fact& f : found)
    if ((f.field == field.field || f.other == field.field) &&
        !is_implied(f, of({field.owner, f.field}).facts))
      all.push_back(
          {field, Invariant{f.field, f.other, f.javalite, f.length}, Ground::proved, f.java});
  const bool is_map = field.field->type.class_name.ends_with("Map");
  const unsigned parts =
      nest.without_null(field.field) & (is_map ? held::kAllParts : held::kElements);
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
  // Elsewhere the JDK compares identities only as a shortcut for equals.
  const bool is_by_identity = owner == "java/util/IdentityHashMap";
  std::set<std::string> all;
  if (!at && owner != kObject && !is_by_identity) return all;
  for (const SiteId id : at ? escape.compared_at(*at) : escape.compared_by_library()) {
    const Site& site = escape.site(id);
    const bool is_shared =
        escape.is_own(id) ? site.kind == Site::Kind::allocated && !site.at.in->initialisers.empty()
                          : site.kind == Site::Kind::library || is_value_class(site.type);
    const bool is_compared = at || is_by_identity || site.type == "java/lang/Class" ||
                             (escape.is_own(id) && escape.is_compared(id));
    if (is_shared && is_compared && site.type != kObject) all.insert(site.type);
  }
  return all;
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

std::vector<HiddenEntry> Facts::hidden_entries() {
  OwnCode& code = parts_->code;
  std::map<std::size_t, HiddenEntry> found;
  const auto add = [&](const OwnMethod* m, bool has_captures) {
    found.try_emplace(m->id, HiddenEntry{m->place.owner->name, m->place.method, has_captures});
  };
  for (SiteId id = 0; id < parts_->escape.size(); ++id) {
    if (!parts_->escape.is_own(id) || !parts_->escape.is_returned(id)) continue;
    if (const OwnLambda* lambda = parts_->lambda(id)) {
      const std::size_t receivers = lambda->call == classfile::Opcode::invokestatic ? 0 : 1;
      for (const OwnMethod* body : code.callees(*lambda->target, lambda->call).own)
        if (!body->is_root) add(body, lambda->at.operands().size() > receivers);
      continue;
    }
    for (const Klass* k : code.hierarchy().above_of(parts_->escape.site(id).type)) {
      if (!code.is_own(k->name) || code.is_nameable(*k)) continue;
      const bool has_captures = std::ranges::any_of(
          k->file->fields, [](const auto& f) { return f.name.starts_with("val$"); });
      for (const classfile::Method& declared : k->file->methods) {
        const OwnMethod* m = code.method(&declared);
        if (m == nullptr || declared.flags.is_synthetic() || declared.flags.is_private() ||
            declared.name.starts_with('<'))
          continue;
        const auto is_bridge = [](const At& call) {
          return call.in->is_root && call.in->place.method->flags.is_bridge();
        };
        if (m->is_root || std::ranges::any_of(code.calls(*m), is_bridge)) add(m, has_captures);
      }
    }
  }
  std::vector<HiddenEntry> all;
  for (auto& [id, entry] : found) all.push_back(std::move(entry));
  return all;
}

std::set<std::string> Facts::assigned_from_outside(const std::string& of) {
  OwnCode& code = parts_->code;
  const auto is_inside = [&](const At& at) {
    return at.op() != classfile::Opcode::invokedynamic && at.in->place.owner->name == of &&
           !at.operands().empty() && at.is_on_this();
  };
  std::set<const OwnMethod*> outside;
  for (std::optional<std::size_t> known; known != outside.size();) {
    known = outside.size();
    for (const OwnMethod& m : code.methods())
      if (m.place.owner->name == of && m.place.method->flags.is_private() &&
          m.place.method->name != "<init>" && std::ranges::any_of(code.calls(m), [&](const At& at) {
            return !is_inside(at) || outside.contains(at.in);
          }))
        outside.insert(&m);
  }
  std::set<std::string> all;
  for (const classfile::Field& f : code.hierarchy().find(of).file->fields)
    if (!code.is_own(of) || std::ranges::any_of(code.stores(&f), [&](const At& at) {
          return !is_inside(at) || outside.contains(at.in);
        }))
      all.emplace(f.name);
  return all;
}

bool Facts::is_recursive(const classfile::Method& method) {
  const OwnMethod* m = parts_->code.method(&method);
  return m != nullptr && m->is_recursive;
}

}  // namespace heapsum::assumptions
