// SPDX-License-Identifier: Apache-2.0
#include <heapsum/apps/prob/profile.hpp>
#include <heapsum/base/text_file.hpp>

#include "profile.hpp"

namespace heapsum::cli {

std::string add_profile(const std::string& file, const std::string& encoding, prob::Settings& to) {
  if (file.empty()) return {};
  auto text = read_text_file(file, TextKind::json, encoding);
  if (!text) return text.error();
  return prob::add_profile(file, std::move(text).value(), to);
}

}  // namespace heapsum::cli
