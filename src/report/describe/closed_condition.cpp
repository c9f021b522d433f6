// SPDX-License-Identifier: Apache-2.0
#include "closed_condition.hpp"

#include <algorithm>
#include <cctype>
#include <set>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>

namespace heapsum::report {
namespace {

/// The words of a text, and the last write that it reads behind.
struct Mentions {
  std::set<std::string> words;
  unsigned long last_write = 0;

  void add(const std::string& text) {
    std::string word;
    for (const char c : text + ' ') {
      if (std::isalnum(static_cast<unsigned char>(c)) != 0) {
        word += c;
        continue;
      }
      if (word.starts_with('@'))
        last_write = std::max(last_write, std::strtoul(word.c_str() + 1, nullptr, 10));
      words.insert(std::exchange(word, c == '@' ? "@" : ""));
    }
  }
};

}  // namespace

std::vector<std::string> closed_condition(const PathFinding& path) {
  std::vector<std::string> all = path.condition;
  if (!path.log) return all;
  PathLog rest = *path.log;
  Mentions mentions;
  for (std::size_t i = 0; i < all.size(); ++i) {
    mentions.add(all[i]);
    std::erase_if(rest.definitions, [&](const Equation& definition) {
      const auto& [name, meaning] = definition;
      if (!mentions.words.contains(name)) return false;
      all.push_back(fmt::format("{}{} is {}", kLegendMark, name, meaning));
      return true;
    });
    std::erase_if(rest.writes, [&](const PathLog::Write& write) {
      const auto& [place, value] = write.assignment;
      if (write.number > mentions.last_write) return false;
      all.push_back(
          fmt::format("{}@{} is after {} := {}", kLegendMark, write.number, place, value));
      return true;
    });
  }
  return all;
}

}  // namespace heapsum::report
