// SPDX-License-Identifier: Apache-2.0
#include "extents_text.hpp"

#include <algorithm>
#include <array>
#include <ranges>

#include <fmt/format.h>

#include <heapsum/report/text/text_layout.hpp>

#include "contents_text.hpp"

namespace heapsum::report {

namespace {

std::string cell_of(const Extent& extent) {
  if (extent.kind != Extent::Kind::bounded) return word(extent.kind);
  return extent.bounds.empty() ? "within bounds" : "up to " + extent.bounds;
}

}  // namespace

Statements table_of_extents(const CheckFindings& findings) {
  using Row = std::array<std::string, 4>;
  if (std::ranges::none_of(findings.methods,
                           [](const MethodCheck& m) { return m.extents.has_value(); }))
    return {};
  std::vector<Row> rows{
      {"method", "invariant", "no failure", has_contents(findings) ? "contents" : ""}};
  for (const MethodCheck& m : findings.methods) {
    const std::string contents =
        rows[0].back().empty() ? "" : word(m.contents.value_or(ContentsClaim{}).kind);
    if (!m.extents && m.verdict == Verdict::safe) {
      rows.push_back({m.entry, "none", word(Extent::Kind::every_size), contents});
      continue;
    }
    const Extents extents = m.extents.value_or(Extents{});
    rows.push_back({m.entry, cell_of(extents.invariant), cell_of(extents.failures), contents});
  }
  const auto width = [&](std::size_t column) {
    return std::ranges::max(
        rows | std::views::transform([&](const Row& row) { return columns(row.at(column)); }));
  };
  const std::size_t of_method = width(0), of_invariant = width(1), of_failures = width(2);
  Statements all(1);
  for (const auto& [method, invariant, failures, contents] : rows)
    all.push_back({fmt::format(
        "{}  {}  {}", padded(method, of_method), padded(invariant, of_invariant),
        contents.empty() ? failures : padded(failures, of_failures) + "  " + contents)});
  for (const std::string& claim : findings.built_claims) all.push_back(signed_item('+', claim));
  return all;
}

}  // namespace heapsum::report
