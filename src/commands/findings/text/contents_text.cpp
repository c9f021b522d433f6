// SPDX-License-Identifier: Apache-2.0
#include "contents_text.hpp"

#include <algorithm>
#include <array>
#include <ranges>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

bool has_contents(const CheckFindings& findings) {
  return std::ranges::any_of(findings.methods,
                             [](const MethodCheck& m) { return m.contents.has_value(); });
}

Statements lines_of(const ContentsClaim& claim) {
  using enum ContentsClaim::Kind;
  const std::string meaning =
      fmt::format("it {}, as its {}", claim.meaning,
                  claim.is_of_interface ? "interface demands" : "name suggests");
  const std::string reason = claim.sentence.empty() ? "" : ": " + claim.sentence;
  switch (claim.kind) {
    case proved: return {{"contents, for every size: " + claim.sentence, "  + "}};
    case open:
      return {signed_item('-', fmt::format("contents: not proved that {}{}", meaning, reason))};
    case broken:
      return {signed_item('-', fmt::format("contents: calls refute that {}{}", meaning, reason))};
    case not_covered: break;
  }
  if (claim.sentence.empty()) return {};
  return {signed_item('?', "its contents are not covered" + reason)};
}

Statements summary_of_contents(const CheckFindings& findings) {
  using enum ContentsClaim::Kind;
  Statements all;
  for (const std::string& gap : findings.contents_gaps) all.push_back({gap, "", 2});
  if (!has_contents(findings)) return all;
  constexpr std::size_t kMostNames = 8;
  constexpr std::array kParts{std::pair(proved, "proved"), std::pair(broken, "broken"),
                              std::pair(open, "not proved"), std::pair(not_covered, "not covered")};
  std::vector<std::string> parts;
  for (const auto& [kind, words] : kParts) {
    std::vector<std::string> names;
    for (const MethodCheck& m : findings.methods)
      if (m.contents && m.contents->kind == kind)
        names.push_back(m.entry.substr(m.entry.rfind('.', m.entry.find('(')) + 1));
    if (names.empty()) continue;
    parts.push_back(kind == proved || names.size() > kMostNames
                        ? fmt::format("{} {}", names.size(), words)
                        : fmt::format("{} {} ({})", names.size(), words, fmt::join(names, ", ")));
  }
  all.push_back({fmt::format("contents of methods: {}", fmt::join(parts, ", ")), "", 2});
  return all;
}

}  // namespace heapsum::report
