// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/split.hpp>

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/finder.hpp>
#include <boost/algorithm/string/iter_find.hpp>
#include <boost/algorithm/string/trim.hpp>

namespace heapsum {

std::vector<std::string> split_at(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts;
  boost::iter_split(parts, text, boost::first_finder(separator));
  return parts;
}

std::vector<std::string> ended_by(std::string_view text, std::string_view separator) {
  std::vector<std::string> parts = split_at(text, separator);
  if (parts.back().empty()) parts.pop_back();
  return parts;
}

std::string without_blanks(std::string_view text) {
  return boost::trim_copy_if(std::string(text), boost::is_any_of(" \t\r\n"));
}

}  // namespace heapsum
