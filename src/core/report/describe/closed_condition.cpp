// SPDX-License-Identifier: Apache-2.0
#include <heapsum/report/describe/closed_condition.hpp>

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

bool has_name(const std::string& text, const std::string& name) {
  const auto is_in_word = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
  };
  for (std::size_t at = text.find(name); at != std::string::npos; at = text.find(name, at + 1))
    if ((at == 0 || (!is_in_word(text[at - 1]) && text[at - 1] != '.')) &&
        !is_in_word(text[at + name.size()]))
      return true;
  return false;
}

/// Returns "r1" or "@2" for an entry of the legend, and an empty string for a test.
std::string explained_by(const std::string& entry) {
  if (!entry.starts_with(kLegendMark)) return {};
  return entry.substr(kLegendMark.size(), entry.find(' ', kLegendMark.size()) - kLegendMark.size());
}

}  // namespace

std::vector<std::string> without_fields(std::vector<std::string> condition,
                                        std::vector<std::string> fields) {
  const std::size_t entries = condition.size();
  for (std::size_t i = 0; i < fields.size(); ++i)
    std::erase_if(condition, [&](const std::string& entry) {
      if (!has_name(entry, fields[i])) return false;
      if (entry.starts_with(kLegendMark)) fields.push_back(explained_by(entry));
      return true;
    });
  if (condition.size() == entries) return condition;
  std::vector<std::string> kept;
  Mentions mentions;
  const auto take_if_needed = [&](const std::string& entry) {
    const std::string name = explained_by(entry);
    const bool is_needed =
        name.empty() || mentions.words.contains(name) ||
        (name.starts_with('@') && std::stoul(name.substr(1)) <= mentions.last_write);
    if (is_needed) mentions.add(kept.emplace_back(entry));
    return is_needed;
  };
  for (bool grows = true; grows;) grows = std::erase_if(condition, take_if_needed) > 0;
  return kept;
}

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
