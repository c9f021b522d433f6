// SPDX-License-Identifier: Apache-2.0
#include "first_values.hpp"

#include <fmt/format.h>

namespace heapsum::lower {

const std::vector<assumptions::Fact>& FirstValues::facts(const FieldPlace& field) {
  static const std::vector<assumptions::Fact> kNone;
  return is_used_ ? facts_.between_calls({field.owner->name, field.field}) : kNone;
}

unsigned FirstValues::without_null(const FieldPlace& field) {
  unsigned parts = 0;
  for (const assumptions::Fact& fact : facts(field))
    if (const auto* without = std::get_if<assumptions::WithoutNull>(&fact.predicate))
      parts |= without->parts;
  return parts;
}

bool FirstValues::knows(const FieldPlace& field) { return !facts(field).empty(); }

/// A field that is null, false or 0 in the input.
std::string FirstValues::beside(const FieldPlace& field, std::string_view what,
                                std::string_view descriptor) {
  return fields_.added(field.owner->name,
                       fmt::format("{}-{}-of-{}!", what, member_name(field.field->name),
                                   classes_.home(field.owner->name).name),
                       std::string(descriptor), field.field->flags.is_static());
}

std::string FirstValues::mark(const FieldPlace& field) {
  return knows(field) && (field.field->flags.is_static() || !field.field->flags.is_final())
             ? beside(field, "assigned", "Z")
             : "";
}

std::string FirstValues::mark_statics(const Klass& of, bool value) {
  std::string all;
  for (const classfile::Field& f : of.file->fields)
    if (f.flags.is_static() && knows({&of, &f}))
      all += fmt::format("({} $ {} := {}) ", classes_.home(of.name).name, mark({&of, &f}), value);
  return all.empty() ? all : fmt::format("(begin {}true)", all);
}

/// It is assumed where the second of its fields is read.
std::string FirstValues::related(const FieldPlace& field, const assumptions::Invariant& fact) {
  const bool is_first = fact.first == field.field;
  const FieldPlace other{field.owner, is_first ? fact.second : fact.first};
  const std::string own = "p0", theirs = fmt::format(
                                    "(p1 $ {})", beside(other, "first", other.field->descriptor));
  return fmt::format(
      "((not (p1 $ {})) or {})", beside(other, "read", "Z"),
      fmt::format(fmt::runtime(fact.condition), is_first ? own : theirs, is_first ? theirs : own));
}

std::string FirstValues::condition(const FieldPlace& field) {
  if (!knows(field)) return {};
  std::string all, noted;
  for (const assumptions::Fact& fact : facts(field)) {
    remarks_.assume(fact);
    if (!std::holds_alternative<assumptions::Invariant>(fact.predicate)) continue;
    const auto& f = std::get<assumptions::Invariant>(fact.predicate);
    all += fmt::format("(assume {}) ", f.second == nullptr
                                           ? fmt::format(fmt::runtime(f.condition), "p0")
                                           : related(field, f));
    if (f.length > 0) lengths_.insert(f.length);
    if (f.second != nullptr)
      noted =
          fmt::format("(p1 $ {} := p0) (p1 $ {} := true) ",
                      beside(field, "first", field.field->descriptor), beside(field, "read", "Z"));
  }
  if (const unsigned parts = without_null(field); parts != 0)
    all += fields_.resolved(
        fmt::format("(if (p0 = null) 0 else (var {{#methods}} it := (cast {{#methods}} p0) in (it "
                    "$ {{field #methods without-null! I}} := {}))) ",
                    parts));
  std::string assumed = fmt::format("(begin {}{}true)", all, noted);
  const std::string assigned = mark(field);
  if (assigned.empty()) return assumed;
  const bool is_static = field.field->flags.is_static();
  return fmt::format("(({} $ {}) or {})", is_static ? classes_.home(field.owner->name).name : "p1",
                     assigned, assumed);
}

}  // namespace heapsum::lower
