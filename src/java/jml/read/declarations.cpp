// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <iterator>
#include <utility>

#include "outline.hpp"

namespace heapsum::jml {

namespace {

constexpr auto kPrimitives = std::to_array<std::string_view>(
    {"boolean", "byte", "short", "char", "int", "long", "float", "double", "void", "\\bigint"});
constexpr auto kPureModifiers = std::to_array<std::string_view>(
    {"pure", "Pure", "spec_pure", "strictly_pure", "no_state", "heap_free", "function"});

void add_jml_fields(const JmlMember& m, TypeOutline& type) {
  Prefix prefix;
  prefix.jml.modifiers = m.modifiers;
  for (Variable& f : declarators(m.words, {0, m.words.size()})) {
    f.kind = m.kind == JmlMember::Kind::ghost_field ? Variable::Kind::ghost : Variable::Kind::model;
    f.nullness = prefix.nullness();
    f.is_final = prefix.jml.has("final");
    f.is_static = prefix.jml.has("static");
    type.fields.push_back(std::move(f));
  }
}

void add_model_method(const JmlMember& m, TypeOutline& type) {
  const Tokens& words = m.words;
  std::size_t open = 0;
  while (open < words.size() && !words[open].is("(") && !words[open].is("{")) ++open;
  if (open == 0 || open == words.size()) return;
  const std::size_t result = words[0].is("<") ? behind_angles(words, 0) : 0;
  const std::size_t close = closing(words, open);
  ModelMethod made{};
  made.head.name = std::string(words[open - 1].text);
  made.head.where = words[open - 1].where;
  made.head.type_parameters = written(words, 0, result);
  made.head.result = written(words, result, open - 1);
  made.head.is_static = is_one_of("static", m.modifiers);
  for (std::size_t from = open + 1; from < close;) {
    while (from < close && (words[from].is("nullable") || words[from].is("non_null"))) ++from;
    const std::size_t name = declared_name(words, {from, close});
    if (name >= close) break;
    made.head.parameters.push_back(
        {written(words, from, name), std::string(words[name].text), words[name].where});
    from = name + 2;
  }
  const bool has_body = words.back().is("}");
  if (has_body && close + 5 < words.size() && words[close + 2].is("return") &&
      words[words.size() - 2].is(";"))
    made.value = part_of(words, {close + 3, words.size() - 2});
  if (m.has_contract || (has_body && made.value.empty()))
    type.clauses.not_checked.push_back({m.where, "the model member '" + made.head.name + "'"});
  type.model_methods.push_back(std::move(made));
}

}  // namespace

bool Variable::is_reference() const {
  return std::ranges::find(kPrimitives, type) == kPrimitives.end();
}

std::string MethodOutline::parameter_list() const {
  std::string list;
  for (const Variable& p : parameters) list += (list.empty() ? "" : ", ") + p.type + " " + p.name;
  return list;
}

std::string MethodOutline::argument_list() const {
  std::string list;
  for (const Variable& p : parameters) list += (list.empty() ? "" : ", ") + p.name;
  return list;
}

std::vector<std::string> between_angles(std::string_view type) {
  std::vector<std::string> parts;
  std::size_t depth = 0;
  for (const char c : type) {
    if (c == '>' && depth > 0 && --depth == 0) break;
    if ((c == '<' && depth++ == 0) || (c == ',' && depth == 1))
      parts.emplace_back();
    else if (depth > 0 && (c != ' ' || !parts.back().empty()))
      parts.back() += c;
  }
  return parts;
}

std::string arguments_of(const std::string& parameters) {
  std::string list;
  for (const std::string& one : between_angles(parameters))
    list += (list.empty() ? "" : ", ") + one.substr(0, one.find(' '));
  return list.empty() ? list : "<" + list + ">";
}

std::size_t behind_angles(const Tokens& words, std::size_t open) {
  std::size_t depth = 0;
  for (std::size_t i = open; i < words.size(); ++i) {
    if (words[i].is("<")) ++depth;
    if (words[i].is(">") && --depth == 0) return i + 1;
  }
  return words.size();
}

std::size_t declared_name(const Tokens& words, Stretch in) {
  std::size_t name = in.begin;
  for (std::size_t i = in.begin; i < in.end && !words[i].is("=") && !words[i].is(",");) {
    if (words[i].is_word()) name = i;
    i = words[i].is("<") ? behind_angles(words, i) : i + 1;
  }
  return name;
}

std::vector<Variable> declarators(const Tokens& words, Stretch in) {
  const std::size_t first = declared_name(words, in);
  const std::string type = written(words, in.begin, first);
  std::vector<Variable> all;
  for (const Stretch one : split_at_top(words, {first, in.end}, ",")) {
    if (one.is_empty()) continue;
    std::size_t is = one.begin + 1;
    while (is < one.end && (words[is].is("[") || words[is].is("]"))) ++is;
    // The other commas are those of type arguments in an initial value.
    const bool is_next =
        is == one.end || words[is].is("=") || words[is].kind == Token::Kind::annotation;
    const bool is_open = !all.empty() &&
                         std::ranges::count(all.back().initial, "new", &Token::text) > 0 &&
                         std::ranges::count(all.back().initial, "(", &Token::text) == 0 &&
                         std::ranges::count(all.back().initial, "<", &Token::text) > 0;
    if (!words[one.begin].is_word() || !is_next || is_open) {
      if (!all.empty()) {
        all.back().initial.push_back(words[one.begin - 1]);
        std::ranges::move(part_of(words, one), std::back_inserter(all.back().initial));
      }
      continue;
    }
    all.push_back({type + written(words, one.begin + 1, is), std::string(words[one.begin].text),
                   words[one.begin].where});
    all.back().spelling = words[one.begin].text;
    all.back().initial = part_of(words, {is + 1, one.end});
  }
  return all;
}

void Defaults::set_by(const Specification& s) {
  if (s.has("nullable_by_default")) nullness = Nullness::nullable;
  if (s.has("non_null_by_default")) nullness = Nullness::non_null;
  if (s.has("spec_java_math")) math = Math::java;
  if (s.has("spec_bigint_math")) math = Math::bigint;
}

bool Prefix::has(std::string_view modifier) const {
  return std::ranges::find(modifiers, modifier, &Token::text) != modifiers.end() ||
         is_one_of(modifier, annotations);
}

Nullness Prefix::nullness() const {
  if (jml.has("nullable") || jml.has("Nullable") || has("Nullable")) return Nullness::nullable;
  if (jml.has("non_null") || jml.has("NonNull") || has("NonNull")) return Nullness::non_null;
  return Nullness::usual;
}

bool Prefix::is_pure() const {
  return has("Pure") ||
         std::ranges::any_of(kPureModifiers, [&](std::string_view m) { return jml.has(m); });
}

void take_members(Specification& from, TypeOutline& type) {
  const auto add_groups = [&](std::size_t members) {
    for (const GroupMember& g : from.groups) {
      if (g.members != members || type.fields.empty()) continue;
      const Variable& f = type.fields.back();
      type.groups[g.group].push_back(
          g.location.empty() ? Tokens{{Token::Kind::word, f.where, f.spelling}} : g.location);
    }
  };
  for (std::size_t i = 0; i < from.members.size(); ++i) {
    add_groups(i);
    if (from.members[i].kind == JmlMember::Kind::model_method)
      add_model_method(from.members[i], type);
    else
      add_jml_fields(from.members[i], type);
  }
  add_groups(from.members.size());
  std::ranges::move(from.of_type, std::back_inserter(type.clauses.of_type));
  from.of_type.clear();
  from.members.clear();
  from.groups.clear();
}

}  // namespace heapsum::jml
