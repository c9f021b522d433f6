// SPDX-License-Identifier: Apache-2.0
#include "notations.hpp"

#include <algorithm>

#include <fmt/format.h>

namespace heapsum::syntax {

namespace {

/// Returns nothing for an invariant and for what is too short to be a method.
std::optional<Notation> notation_of_method(const Source& source, const DatumTree& tree,
                                           DatumId method) {
  const std::vector<DatumId> items = tree.items(method);
  if (items.size() < 3) return {};
  const bool has_body = source.text_of(tree[items[0]].where) != "abstract";
  const bool has_list = std::any_of(items.begin() + 2, items.end() - (has_body ? 1 : 0),
                                    [&](DatumId at) { return is_parameter_list(tree, at); });
  return has_list ? Notation::thesis : Notation::paper;
}

}  // namespace

bool is_parameter_list(const DatumTree& tree, DatumId at) {
  const auto is_list = [&](DatumId id) { return tree[id].kind == Datum::Kind::list; };
  return is_list(at) && std::ranges::all_of(tree.items(at), is_list);
}

Notations::Notations(const Source& source, const DatumTree& tree,
                     const std::vector<DatumId>& classes) {
  for (const DatumId declaration : classes) {
    const std::vector<DatumId> parts = tree.items(declaration);
    if (parts.empty()) continue;
    for (const DatumId method : tree.items(parts.back()))
      if (const auto notation = notation_of_method(source, tree, method)) {
        const Span where = tree[method].where;
        first_.try_emplace(source.file_index(where.begin), FirstMethod{where, *notation});
      }
  }
}

Notation Notations::of(const Source& source, Span where) const {
  const auto first = first_.find(source.file_index(where.begin));
  return first == first_.end() ? Notation::paper : first->second.notation;
}

bool Notations::has_thesis() const {
  return std::ranges::any_of(
      first_, [](const auto& file) { return file.second.notation == Notation::thesis; });
}

std::optional<Diagnostic> Notations::misfit(const Source& source, Span method,
                                            Notation notation) const {
  const auto first = first_.find(source.file_index(method.begin));
  if (first == first_.end() || first->second.notation == notation) return {};
  const bool has_list = notation == Notation::thesis;
  return Diagnostic{method,
                    fmt::format("this method has {} parameter list, but the one in line {} has {}",
                                has_list ? "a" : "no", source.place(first->second.where.begin).line,
                                has_list ? "none" : "one"),
                    "a file is in one notation: the paper's (T m [T x] ... e) or the thesis' (T m "
                    "([T x] ...) e)"};
}

}  // namespace heapsum::syntax
