// SPDX-License-Identifier: Apache-2.0
#include "types.hpp"

#include <algorithm>
#include <cctype>

namespace heapsum::jml {

namespace {

bool is_of_name(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_' || c == '$' ||
         static_cast<unsigned char>(c) >= 0x80;
}

std::string without_angles(std::string_view type) {
  std::string text;
  std::size_t depth = 0;
  for (const char c : type) {
    if (c == '<') ++depth;
    if (depth == 0) text += c;
    if (c == '>' && depth > 0) --depth;
  }
  return text;
}

/// The length of the prefix of `from` that encloses the type: longer is nearer.
std::size_t nearness(const TypeOutline& type, const TypeOutline& from) {
  if (type.file != from.file) return type.name == type.simple ? 2 : 1;
  const std::string around = type.name.substr(0, type.name.size() - type.simple.size());
  return (from.name + "$").starts_with(around) ? 4 + around.size() : 3;
}

}  // namespace

const TypeOutline* Types::named(std::string_view name, const TypeOutline& from) const {
  std::string wanted = without_angles(name);
  const std::string simple = wanted.substr(wanted.rfind('.') + 1);
  for (const std::string& import : files_[from.file].imports)
    if (import.ends_with("." + wanted) && !import.starts_with("static ") &&
        std::ranges::count(files_[from.file].types, simple, &TypeOutline::simple) == 0)
      wanted = import;
  const TypeOutline* best = nullptr;
  for (const Outline& file : files_)
    for (const TypeOutline& type : file.types) {
      if (type.simple != simple) continue;
      std::string whole = "." + file.package + "." + type.name;
      std::ranges::replace(whole, '$', '.');
      if (whole.ends_with("." + wanted) &&
          (best == nullptr || nearness(type, from) > nearness(*best, from)))
        best = &type;
    }
  return best;
}

const TypeOutline* Types::outer(const TypeOutline& type) const {
  if (type.name == type.simple) return nullptr;
  const std::vector<TypeOutline>& all = files_[type.file].types;
  const auto at = std::ranges::find(
      all, type.name.substr(0, type.name.size() - type.simple.size() - 1), &TypeOutline::name);
  return at == all.end() ? nullptr : &*at;
}

void Types::add_lineage(const Ancestor& of, std::vector<const TypeOutline*>& seen,
                        std::vector<Ancestor>& into) const {
  if (std::ranges::find(seen, of.type) != seen.end()) return;
  seen.push_back(of.type);
  for (const std::string& name : of.type->above) {
    const TypeOutline* above = named(name, *of.type);
    if (above == nullptr) continue;
    Ancestor next{above, bounds_of(above->type_parameters)};
    const std::vector<std::string> given = between_angles(name);
    const std::vector<std::string> taken = between_angles(arguments_of(above->type_parameters));
    for (std::size_t i = 0; i < std::min(given.size(), taken.size()); ++i)
      next.arguments[taken[i]] = substituted(given[i], of.arguments);
    add_lineage(next, seen, into);
  }
  into.push_back(of);
}

const std::vector<Ancestor>& Types::lineage(const TypeOutline& type) const {
  const auto [at, is_new] = lineages_.try_emplace(&type);
  std::vector<const TypeOutline*> seen;
  if (is_new) add_lineage({&type}, seen, at->second);
  return at->second;
}

FoundField Types::field(const TypeOutline& type, std::string_view name) const {
  const std::vector<Ancestor>& all = lineage(type);
  FoundField nearest;
  for (const Ancestor& a : all)
    for (const Variable& f : a.type->fields)
      if (f.name == name) nearest = {a.type, &f, substituted(f.type, a.arguments)};
  return nearest;
}

FoundField Types::visible_field(const TypeOutline& type, std::string_view name) const {
  for (const TypeOutline* in = &type; in != nullptr; in = outer(*in))
    if (FoundField found = field(*in, name); found.owner != nullptr) return found;
  return {};
}

std::vector<const MethodOutline*> Types::methods(const TypeOutline& type,
                                                 std::string_view name) const {
  std::vector<const MethodOutline*> all;
  for (const Ancestor& a : lineage(type)) {
    for (const MethodOutline& m : a.type->methods)
      if (m.name == name && !m.is_constructor()) all.push_back(&m);
    for (const ModelMethod& m : a.type->model_methods)
      if (m.head.name == name) all.push_back(&m.head);
  }
  return all;
}

bool Types::is_represented(const Variable& model) const {
  if (java_type(model.type).empty()) return false;
  for (const Outline& file : files_)
    for (const TypeOutline& type : file.types)
      for (const Said& s : type.clauses.of_type)
        if (represented_by(s).first == model.name && field(type, model.name).field == &model)
          return true;
  return false;
}

bool Types::is_without_value(const MethodOutline& method) const {
  const auto is_of_jml = [](const Variable& p) { return java_type(p.type).empty(); };
  for (const Outline& file : files_)
    for (const TypeOutline& type : file.types)
      for (const ModelMethod& m : type.model_methods)
        if (&m.head == &method)
          return m.value.empty() || java_type(m.head.result).empty() ||
                 std::ranges::any_of(m.head.parameters, is_of_jml);
  return false;
}

Types::Types(const std::vector<Outline>& files) : files_(files) {
  for (const Outline& file : files) {
    const Tokens& all = file.tokens;
    for (std::size_t i = 1; i + 1 < all.size(); ++i)
      if (all[i].is_word())
        java_words_.insert(std::string(all[i].text) +
                           (all[i + 1].is("(") || all[i - 1].is("::") ? "(" : ""));
  }
}

bool Types::is_model(const MethodOutline& method) const {
  for (const Outline& file : files_)
    for (const TypeOutline& type : file.types)
      for (const ModelMethod& m : type.model_methods)
        if (&m.head == &method) return true;
  return false;
}

std::string Types::ghost_suffix(std::string_view name) const {
  return java_words_.contains(name) ? "$ghost" : "";
}

std::string Types::java_name(const Variable& field) const {
  return field.name + (field.kind == Variable::Kind::ghost ? ghost_suffix(field.name) : "");
}

bool Types::is_renamed(std::string_view field) const {
  for (const Outline& file : files_)
    for (const TypeOutline& type : file.types)
      for (const Variable& f : type.fields)
        if (f.name == field && java_name(f) != field) return true;
  return false;
}

std::string substituted(std::string_view type, const TypeArguments& arguments) {
  std::string text;
  for (std::size_t at = 0; at < type.size();) {
    std::size_t end = at + 1;
    while (is_of_name(type[at]) && end < type.size() && is_of_name(type[end])) ++end;
    const std::string word(type.substr(at, end - at));
    const auto argument = arguments.find(word);
    text += argument == arguments.end() || text.ends_with('.') ? word : argument->second;
    at = end;
  }
  return text;
}

TypeArguments bounds_of(const std::string& type_parameters) {
  constexpr std::string_view kExtends = " extends ";
  TypeArguments all;
  for (const std::string& one : between_angles(type_parameters)) {
    const std::size_t at = one.find(kExtends);
    const std::string bound =
        at == std::string::npos ? "Object" : without_angles(one.substr(at + kExtends.size()));
    all[one.substr(0, one.find(' '))] = bound.substr(0, bound.find('&'));
  }
  return all;
}

std::string erased(std::string_view type) {
  std::string text = without_angles(type);
  if (text.ends_with("...")) text.replace(text.size() - 3, 3, "[]");
  return text.substr(text.find_last_of(". ") + 1);
}

std::string java_type(const std::string& type) {
  if (type == "\\bigint") return "long";
  const std::string name = erased(type);
  const bool is_of_jml = type.contains('\\') || name.starts_with("JML") || name == "seq" ||
                         name == "set" || name == "map" || name == "string" || name == "array" ||
                         name == "real" || name == "var";
  return is_of_jml ? "" : type;
}

std::pair<std::string_view, std::size_t> represented_by(const Said& represents) {
  const Tokens& words = represents.words;
  if (represents.kind != ClauseKind::represents || words.size() < 3) return {};
  const std::size_t name = words[0].is("this") ? 2 : 0;
  if (name + 2 >= words.size()) return {};
  if (words[name + 1].is("=")) return {words[name].text, name + 2};
  if (words[name + 1].is("<") && words[name + 2].is("-")) return {words[name].text, name + 3};
  return {};
}

}  // namespace heapsum::jml
