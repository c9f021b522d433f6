// SPDX-License-Identifier: Apache-2.0
#include "agreement.hpp"

#include <algorithm>
#include <set>

#include <fmt/format.h>

namespace heapsum::check {

std::string disagreement(
    const std::vector<std::pair<std::string, std::vector<contents::Conventions>>>& methods) {
  std::set<contents::Conventions> possible{{}};
  for (const auto& [name, alternatives] : methods) {
    if (alternatives.empty()) continue;
    std::set<contents::Conventions> next;
    std::string conflict;
    for (const contents::Conventions& known : possible)
      for (contents::Conventions both : alternatives) {
        const auto differs = std::ranges::find_if(both, [&](const auto& choice) {
          return known.contains(choice.first) && known.at(choice.first) != choice.second;
        });
        if (differs == both.end()) {
          both.insert_range(known);
          next.insert(std::move(both));
        } else if (conflict.empty()) {
          conflict =
              fmt::format("the methods disagree: for {}, {} {}, but for an earlier method {}", name,
                          differs->first, differs->second, known.at(differs->first));
        }
      }
    if (next.empty()) return conflict;
    possible = std::move(next);
  }
  return {};
}

}  // namespace heapsum::check
