// SPDX-License-Identifier: Apache-2.0
#include "folded_defects.hpp"

#include <algorithm>
#include <span>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

const MethodCheck* folded_under(const CheckFindings& findings, const Defect& defect) {
  if (!defect.is_outside_states || !defect.made_by.empty() || defect.label == Label::bug)
    return nullptr;
  const auto at = std::ranges::find_if(
      findings.methods, [&](const MethodCheck& m) { return m.states && m.entry == defect.entry; });
  return at == findings.methods.end() ? nullptr : &*at;
}

std::string folded_line(const CheckFindings& findings, const MethodCheck& method) {
  constexpr std::size_t kMostNamed = 3;
  if (!method.states) return {};
  const auto count =
      static_cast<std::size_t>(std::ranges::count_if(findings.defects, [&](const Defect& d) {
        return d.entry == method.entry && folded_under(findings, d) == &method;
      }));
  if (count == 0) return {};
  const StateSearch& search = *method.states;
  const std::string states = counted(search.states, "state"), nodes = counted(search.nodes, "node");
  // Calls of a member that was left out may build further states.
  std::string text =
      search.left_out.empty()
          ? fmt::format("{}: {} objects outside the {} that calls build with up to {}",
                        method.entry, counted(count, "failure needs", "failures need"), states,
                        nodes)
          : fmt::format("{}: {} in none of the {} that the search built with up to {}",
                        method.entry, counted(count, "failure occurs", "failures occur"), states,
                        nodes);
  const std::size_t named = std::min(search.left_out.size(), kMostNamed);
  if (named > 0)
    text += fmt::format("; the search left out {}",
                        fmt::join(std::span(search.left_out).first(named), ", "));
  if (named < search.left_out.size())
    text += fmt::format(" and {} more", search.left_out.size() - named);
  return text;
}

}  // namespace heapsum::report
