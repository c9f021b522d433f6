// SPDX-License-Identifier: Apache-2.0
// The types that a source may take from other sources, by its package and imports.
#include <algorithm>
#include <set>

#include <heapsum/jml/weave.hpp>

#include "types.hpp"

namespace heapsum::jml {

namespace {

std::string as_path(std::string name) {
  std::ranges::replace(name, '.', '/');
  return name;
}

/// "p.C.D" is in the source p/C.
std::string top_level_of(const std::string& name) {
  std::size_t at = 0;
  while (at < name.size() && (name[at] < 'A' || name[at] > 'Z'))
    at = std::min(name.find('.', at), name.size()) + 1;
  return name.substr(0, name.find('.', at));
}

void add_candidates(const Outline& outline, const std::string& written_name,
                    std::vector<std::string>& into) {
  const std::string name = top_level_of(written_name.substr(0, written_name.find('<')));
  if (std::ranges::count(outline.types, name, &TypeOutline::simple) > 0) return;
  if (name.contains('.')) return into.push_back(as_path(name));
  for (const std::string& import : outline.imports)
    if (import.ends_with("." + name)) return into.push_back(as_path(top_level_of(import)));
  into.push_back(outline.package.empty() ? name : as_path(outline.package + "." + name));
  for (const std::string& import : outline.imports)
    if (import.ends_with(".*")) into.push_back(as_path(import.substr(0, import.size() - 1) + name));
}

}  // namespace

Uses uses_of(std::string_view text) {
  const Outline outline = outline_of(text);
  Uses uses{as_path(outline.package), {}, {}};
  for (const TypeOutline& type : outline.types)
    for (const std::string& above : type.above) add_candidates(outline, above, uses.supertypes);
  std::set<std::string_view> names;
  for (const Token& t : outline.tokens)
    for (const Token& word :
         t.kind == Token::Kind::annotation ? read_annotation(text, t.where) : Tokens{t})
      if (word.is_word() && word.text[0] >= 'A' && word.text[0] <= 'Z') names.insert(word.text);
  for (const std::string_view name : names) add_candidates(outline, std::string(name), uses.others);
  return uses;
}

}  // namespace heapsum::jml
