// SPDX-License-Identifier: Apache-2.0
#include "storage.hpp"

#include <algorithm>
#include <ranges>

#include <fmt/format.h>

namespace heapsum::check {

namespace {

using FieldKind = DataField::Of;

/// The parameters of a method that some role takes for a key or for a value.
DataSources parameters_as(char letter, const ClassMember& member, bool only_insertions) {
  DataSources all;
  for (const contents::Role& role : member.roles)
    if (const std::size_t at = role.parameters.find(letter);
        at != std::string_view::npos &&
        (!only_insertions || contents::adds_entries(role.operation)))
      all.insert({DataSource::Kind::parameter, at});
  return all;
}

bool meet(const DataSources& a, const DataSources& b) {
  return std::ranges::any_of(a, [&](const DataSource& one) { return b.contains(one); });
}

class StorageFinder {
 public:
  explicit StorageFinder(const std::vector<ClassMember>& members) {
    for (const ClassMember& member : members)
      if (member.flows) known_.emplace_back(&member, &*member.flows);
    is_complete_ = known_.size() == members.size();
  }

  std::optional<EntryStorage> find() && {
    std::set<DataField> keys = filled_with('E');
    if (keys.empty()) keys = compared_with_keys();
    if (keys.empty()) return std::nullopt;
    found_.key = *keys.begin();
    std::set<DataField> values = filled_with('V');
    if (values.empty()) values = shown_by_get();
    if (!values.empty()) found_.value = *values.begin();
    for (const auto& [member, flows] : known_) note_data(*flows);
    found_.why_not_plain = keys.size() > 1 || values.size() > 1 || found_.key == found_.value
                               ? "an argument is stored in more than one field"
                               : obstacle();
    return std::move(found_);
  }

 private:
  [[nodiscard]] std::set<DataField> filled_with(char letter) const {
    std::set<DataField> all;
    for (const auto& [member, flows] : known_)
      for (const auto& [f, sources] : flows->stored)
        if (f.of != FieldKind::receiver && meet(parameters_as(letter, *member, true), sources))
          all.insert(f);
    return all;
  }

  static void add_fields(const DataSources& sources, std::set<DataField>& to) {
    for (const DataSource& one : sources)
      if (one.kind == DataSource::Kind::field && one.field.of != FieldKind::receiver &&
          !one.field.is_link())
        to.insert(one.field);
  }

  /// A class may have no insertion, or one that forgets to store its argument.
  [[nodiscard]] std::set<DataField> compared_with_keys() const {
    std::set<DataField> all;
    for (const auto& [member, flows] : known_)
      for (const DataSource& key : parameters_as('E', *member, false))
        if (const auto others = flows->compared.find(key); others != flows->compared.end())
          add_fields(others->second, all);
    return all;
  }

  [[nodiscard]] std::set<DataField> shown_by_get() const {
    std::set<DataField> all;
    for (const auto& [member, flows] : known_)
      if (std::ranges::contains(member->roles, contents::Operation::get,
                                &contents::Role::operation))
        add_fields(flows->result, all);
    return all;
  }

  [[nodiscard]] bool is_of_entry(const DataSource& source) const {
    return source.kind == DataSource::Kind::field &&
           (source.field == found_.key || source.field == found_.value);
  }
  [[nodiscard]] bool is_further_field(const DataField& f) const {
    return f.of == FieldKind::other && f.family == found_.key.family && !f.is_link() &&
           f != found_.key && f != found_.value;
  }

  void note_data(const DataFlows& flows) {
    checked_.insert_range(flows.checked);
    for (const DataField& f : {found_.key, found_.value.value_or(found_.key)})
      if (f.of == FieldKind::cells || flows.stored_in_old.contains(f)) found_.changing.insert(f);
    for (const auto& [f, sources] : flows.stored)
      if (is_further_field(f) && std::ranges::any_of(sources, [&](const DataSource& s) {
            return s.kind == DataSource::Kind::parameter || is_of_entry(s);
          }))
        found_.derived.insert(f);
    for (const DataSource& source : flows.result)
      if (source.kind == DataSource::Kind::field && is_further_field(source.field))
        found_.derived.insert(source.field);
    if (const auto with_null = flows.compared.find({DataSource::Kind::null});
        found_.value && with_null != flows.compared.end())
      found_.is_value_compared_with_null |=
          with_null->second.contains({DataSource::Kind::field, 0, *found_.value});
  }

  [[nodiscard]] std::string obstacle() const {
    if (!is_complete_) return "not all methods of the class could be read";
    if (found_.key.is_floating || (found_.value && found_.value->is_floating))
      return "the entries are floating-point numbers";
    if (found_.value &&
        (found_.value->of != FieldKind::other || found_.value->family != found_.key.family))
      return "a key and its value are not in one node";
    for (const auto& [member, flows] : known_) {
      DataSources arguments = parameters_as('E', *member, true);
      arguments.merge(parameters_as('V', *member, true));
      for (const auto& [f, sources] : flows->stored)
        if (f.of == FieldKind::receiver &&
            (meet(arguments, sources) ||
             std::ranges::any_of(sources, [&](const DataSource& s) { return is_of_entry(s); })))
          return fmt::format("a key or a value is also kept in {}", f.name);
      for (const auto& [f, sources] : flows->stored_in_old)
        if (is_further_field(f) && !checked_.contains(f) &&
            sources.contains({DataSource::Kind::constant}))
          return fmt::format("a method marks or counts in {}, which the checker does not read",
                             f.name);
    }
    return {};
  }

  std::vector<std::pair<const ClassMember*, const DataFlows*>> known_;
  bool is_complete_ = false;
  std::set<DataField> checked_;
  EntryStorage found_;
};

std::optional<syntax::FieldOf> field_named(const programs::Target& target,
                                           const DataField& wanted) {
  const syntax::Program& program = target.program;
  for (std::size_t c = 0; c < program.classes.size(); ++c)
    for (std::size_t slot = program.classes[c].inherited; slot < program.classes[c].fields.size();
         ++slot)
      if (const syntax::FieldOf f{syntax::ClassId(c), syntax::FieldSlot(slot)};
          data_field(target, f) == wanted)
        return f;
  return std::nullopt;
}

/// No code of the program uses the new field, so its type does not matter.
std::optional<syntax::FieldOf> declared_in_node(programs::Target& target, const DataField& wanted) {
  if (const auto known = field_named(target, wanted)) return known;
  syntax::Program& program = target.program;
  std::size_t slot = 0;
  std::set<syntax::ClassId> nodes;
  for (std::size_t c = 0; c < program.classes.size(); ++c) {
    const syntax::Class& of = program.classes[c];
    slot = std::max(slot, of.fields.size());
    for (std::size_t i = 0; i < of.fields.size(); ++i)
      if (const auto f = data_field(target, {syntax::ClassId(c), syntax::FieldSlot(i)});
          f && f->family == wanted.family && f->is_link())
        nodes.insert_range(of.concrete);
  }
  if (nodes.size() != 1) return std::nullopt;
  std::vector<syntax::Field>& fields = program.classes[nodes.begin()->index()].fields;
  fields.resize(slot);
  fields.push_back({{"int", {}, {syntax::Type::Kind::integer}}, wanted.name, {}});
  return syntax::FieldOf{*nodes.begin(), syntax::FieldSlot(slot)};
}

}  // namespace

bool EntryStorage::is_changed_by(const DataFlows& flows) const {
  return std::ranges::any_of(flows.stored_in_old | std::views::keys, [&](const DataField& f) {
    return f == key || f == value || derived.contains(f) || flows.checked.contains(f);
  });
}

std::set<syntax::FieldOf> changing_entries_in(programs::Target& target,
                                              const EntryStorage& storage) {
  std::set<syntax::FieldOf> all;
  for (DataField f : storage.changing) {
    const bool is_array = f.of == FieldKind::cells;
    if (is_array) f.of = FieldKind::receiver;
    if (const auto declared = is_array ? field_named(target, f) : declared_in_node(target, f))
      all.insert(*declared);
  }
  return all;
}

std::optional<EntryStorage> storage_of(const std::vector<ClassMember>& members) {
  return StorageFinder(members).find();
}

std::optional<contents::Entries> entries_in(programs::Target& target, const EntryStorage& storage) {
  contents::Entries entries{
      .shown = storage.key.name + (storage.value ? " with " + storage.value->name : ""),
      .is_value_compared_with_null = storage.is_value_compared_with_null};
  if (storage.key.of == FieldKind::cells) return entries;
  entries.key = declared_in_node(target, storage.key);
  if (storage.value) entries.value = declared_in_node(target, *storage.value);
  for (const DataField& f : storage.derived)
    if (const auto declared = declared_in_node(target, f)) entries.derived.insert(*declared);
  const bool has_all = entries.key && entries.value.has_value() == storage.value.has_value() &&
                       entries.derived.size() == storage.derived.size();
  return has_all ? std::optional(std::move(entries)) : std::nullopt;
}

}  // namespace heapsum::check
