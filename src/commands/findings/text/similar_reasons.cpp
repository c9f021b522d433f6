// SPDX-License-Identifier: Apache-2.0
#include "similar_reasons.hpp"

#include <map>
#include <string_view>
#include <utility>

#include <fmt/format.h>

namespace heapsum::report {

namespace {

std::string_view after_first_word(std::string_view reason) {
  const std::size_t space = reason.find(' ');
  return space == std::string_view::npos ? reason : reason.substr(space);
}

}  // namespace

std::vector<std::string> without_similar(const std::vector<std::string>& reasons) {
  std::map<std::string_view, std::size_t> counts;
  for (const std::string& reason : reasons) ++counts[after_first_word(reason)];
  std::vector<std::string> kept;
  for (const std::string& reason : reasons) {
    std::size_t& similar = counts[after_first_word(reason)];
    if (similar > 2)
      kept.push_back(
          fmt::format("{}; -v lists {} more like this", reason, std::exchange(similar, 0) - 1));
    else if (similar > 0)
      kept.push_back(reason);
  }
  return kept;
}

}  // namespace heapsum::report
