// SPDX-License-Identifier: Apache-2.0
#include "first_values.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "program/names.hpp"

namespace heapsum::lower::held {

Nest* FirstValues::nest_of(const FieldPlace& field) {
  const classfile::AccessFlags flags = field.field->flags;
  const bool is_closed = flags.is_static() ? flags.is_private() && !flags.is_final()
                                           : flags.is_private() || flags.is_final();
  if (!is_used_ || !is_closed || field.owner->is_made() ||
      classfile::is_of_the_runtime(field.owner->name))
    return nullptr;
  code_.add(field.owner->name);
  const std::string top = top_level(field.owner->name);
  Nest& nest = nests_.try_emplace(top, hierarchy_, code_, top).first->second;
  return nest.is_lost() ? nullptr : &nest;
}

std::vector<Fact> FirstValues::facts(const FieldPlace& field) {
  Nest* nest = nest_of(field);
  const Group* group =
      nest != nullptr ? nest->group(*field.owner, field.field->flags.is_static()) : nullptr;
  if (group == nullptr || !group->values) return {};
  const auto [at, is_new] = facts_.try_emplace(group);
  if (is_new) at->second = facts_of(*group);
  std::vector<Fact> all = at->second;
  std::erase_if(all,
                [&](const Fact& f) { return f.field != field.field && f.other != field.field; });
  std::ranges::stable_partition(all, [](const Fact& f) { return f.other == nullptr; });
  return all;
}

/// Each assignment by itself shows it, and program/kept.hpp assumes it at every read.
bool FirstValues::is_always_so(const Klass& of, const Fact& fact) const {
  const FieldPlace field{&of, fact.field};
  if (fact.is_of_identity)
    return fact.other == nullptr
               ? code_.is_never_null(field)
               : std::ranges::count(code_.held_apart(field), fact.other, &FieldPlace::field) > 0;
  return fact.length > 0 && !code_.lengths_of(field).empty();
}

unsigned FirstValues::without_null(const FieldPlace& field) {
  const Nest* nest = nest_of(field);
  const bool is_map = field.field->type.class_name.ends_with("Map");
  return nest == nullptr ? 0 : nest->without_null(field.field) & (is_map ? kAllParts : kElements);
}

bool FirstValues::knows(const FieldPlace& field) {
  return without_null(field) != 0 || !std::ranges::all_of(facts(field), [&](const Fact& f) {
           return is_always_so(*field.owner, f);
         });
}

/// A field that is null, false or 0 in the input.
std::string FirstValues::beside(const FieldPlace& field, std::string_view what,
                                std::string_view descriptor) {
  return fields_.added(field.owner->name,
                       fmt::format("{}-{}-of-{}!", what, member_name(field.field->name),
                                   classes_.home(field.owner->name).name),
                       std::string(descriptor), field.field->flags.is_static());
}

std::string FirstValues::mark(const FieldPlace& field) {
  return knows(field) && !field.field->flags.is_final() ? beside(field, "assigned", "Z") : "";
}

std::string FirstValues::mark_statics(const Klass& of, bool value) {
  std::string all;
  for (const classfile::Field& f : of.file->fields)
    if (f.flags.is_static() && knows({&of, &f}))
      all += fmt::format("({} $ {} := {}) ", classes_.home(of.name).name, mark({&of, &f}), value);
  return all.empty() ? all : fmt::format("(begin {}true)", all);
}

std::vector<std::string> FirstValues::doubts() {
  std::vector<std::string> all;
  if (std::ranges::none_of(read_, [&](const FieldPlace& f) { return knows(f); })) return all;
  for (const std::string& name : classes_.order()) code_.add(name);
  for (auto& [top, nest] : nests_)
    for (const MethodPlace& place : nest.taken_for_final())
      if (nest.is_overridden(place))
        all.push_back(fmt::format("the fields of {} were as if no class overrode {}",
                                  classfile::java_name(top), java_name(place)));
  return all;
}

/// It is assumed where the second of its fields is read.
std::string FirstValues::related(const FieldPlace& field, const Fact& fact) {
  const bool is_first = fact.field == field.field;
  const FieldPlace other{field.owner, is_first ? fact.other : fact.field};
  const std::string own = "p0", theirs = fmt::format(
                                    "(p1 $ {})", beside(other, "first", other.field->descriptor));
  return fmt::format(
      "((not (p1 $ {})) or {})", beside(other, "read", "Z"),
      fmt::format(fmt::runtime(fact.javalite), is_first ? own : theirs, is_first ? theirs : own));
}

std::string FirstValues::condition(const FieldPlace& field) {
  if (std::ranges::count(read_, field.field, &FieldPlace::field) == 0) read_.push_back(field);
  if (!knows(field)) return {};
  std::string all, noted;
  for (const Fact& f : facts(field)) {
    if (is_always_so(*field.owner, f)) continue;
    all +=
        fmt::format("(assume {}) ", f.other == nullptr ? fmt::format(fmt::runtime(f.javalite), "p0")
                                                       : related(field, f));
    if (f.length > 0) lengths_.insert(f.length);
    if (f.other != nullptr)
      noted =
          fmt::format("(p1 $ {} := p0) (p1 $ {} := true) ",
                      beside(field, "first", field.field->descriptor), beside(field, "read", "Z"));
  }
  if (const unsigned parts = without_null(field); parts != 0)
    all += fields_.resolved(
        fmt::format("(if (p0 = null) 0 else (var {{#methods}} it := (cast {{#methods}} p0) in (it "
                    "$ {{field #methods without-null! I}} := {}))) ",
                    parts));
  const std::string assumed = fmt::format("(begin {}{}true)", all, noted), assigned = mark(field);
  if (assigned.empty()) return assumed;
  const bool is_static = field.field->flags.is_static();
  return fmt::format("(({} $ {}) or {})", is_static ? classes_.home(field.owner->name).name : "p1",
                     assigned, assumed);
}

std::map<std::string, std::vector<std::string>> FirstValues::assumed() {
  std::map<std::string, std::vector<std::string>> all;
  for (const FieldPlace& field : read_) {
    const auto say = [&](const std::string& java) {
      all[classfile::java_name(field.owner->name)].push_back(java);
    };
    for (const Fact& f : facts(field))
      if (f.field == field.field &&
          (f.other == nullptr || std::ranges::count(read_, f.other, &FieldPlace::field) > 0))
        say(f.java);
    const bool is_map = field.field->type.class_name.ends_with("Map");
    if ((without_null(field) & kElements) != 0)
      say(fmt::format("!{}.contains{}(null)", field.field->name, is_map ? "Key" : ""));
    if ((without_null(field) & kMapValues) != 0)
      say(fmt::format("!{}.containsValue(null)", field.field->name));
  }
  return all;
}

}  // namespace heapsum::lower::held
