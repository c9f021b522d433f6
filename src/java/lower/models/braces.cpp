// SPDX-License-Identifier: Apache-2.0
#include "braces.hpp"

#include <heapsum/base/split.hpp>

namespace heapsum::lower {

std::string replaced(std::string text, std::string_view what, std::string_view by) {
  for (std::size_t at = text.find(what); at != std::string::npos;
       at = text.find(what, at + by.size()))
    text.replace(at, what.size(), by);
  return text;
}

std::string with_names(std::string_view text, const Naming& named) {
  std::string out;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t open = text.find('{', at);
    out += text.substr(at, open - at);
    if (open == std::string_view::npos) break;
    const std::size_t close = text.find('}', open);
    out += named(split_at(text.substr(open + 1, close - open - 1), " "));
    at = close + 1;
  }
  return out;
}

}  // namespace heapsum::lower
