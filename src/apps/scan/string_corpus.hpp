// SPDX-License-Identifier: Apache-2.0
// The strings that took new branches in the concrete searches of each class. Later searches start from them, so a parser is
// not explored from the beginning for each method and round.
#pragma once

#include <algorithm>
#include <map>
#include <string>

#include <heapsum/jvm/fuzzer.hpp>

namespace heapsum::scan {

class StringCorpus {
 public:
  /// A string that is found again counts as new.
  void add(const std::string& owner, const jvm::Strings& found) {
    jvm::Strings& all = strings_[owner];
    for (const std::vector<char16_t>& text : found) {
      std::erase(all, text);
      all.push_back(text);
    }
    all.erase(all.begin(), all.end() - std::min(std::ssize(all), kMostStrings));
  }

  /// Returns the newest strings, as many as a search with this work can try.
  [[nodiscard]] jvm::Strings newest(const std::string& owner, std::uint64_t work) const {
    const auto at = strings_.find(owner);
    if (at == strings_.end()) return {};
    const jvm::Strings& all = at->second;
    return {
        all.end() - std::min(std::ssize(all), static_cast<std::ptrdiff_t>(work / kWorkOfString)),
        all.end()};
  }

 private:
  static constexpr std::ptrdiff_t kMostStrings = 1000;
  static constexpr std::uint64_t kWorkOfString = 1000;

  std::map<std::string, jvm::Strings> strings_{};
};

}  // namespace heapsum::scan
