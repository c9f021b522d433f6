// SPDX-License-Identifier: Apache-2.0
#include <heapsum/jvm/replay.hpp>

#include <algorithm>
#include <cstdlib>
#include <sstream>

#include <fmt/format.h>

#include "answer.hpp"

namespace heapsum::jvm {

namespace {

SourceFrame frame(const std::string& text) {
  const std::size_t colon = text.rfind(':');
  return {text.substr(0, colon), std::atoi(text.c_str() + colon + 1)};
}

/// " T.java:7<T.java:6 …"
std::vector<SourceLine> lines_of(const std::string& text) {
  std::vector<SourceLine> lines;
  std::istringstream words(text);
  for (std::string word; words >> word;) {
    const std::size_t from = word.find('<');
    if (from != std::string::npos)
      lines.push_back({frame(word.substr(0, from)), frame(word.substr(from + 1))});
  }
  return lines;
}

/// Paths and values alternate. Each ends with a comma, and has %XX for the bytes that are not plain.
std::vector<std::pair<std::string, std::string>> state_of(const std::string& word) {
  std::vector<std::pair<std::string, std::string>> all;
  std::istringstream texts(word);
  for (std::string path, value; std::getline(texts, path, ',') && std::getline(texts, value, ',');)
    all.emplace_back(url_decoded(path), url_decoded(value));
  return all;
}

}  // namespace

std::string url_decoded(const std::string& word) {
  std::string text;
  for (std::size_t i = 0; i < word.size(); ++i) {
    if (word[i] == '%') {
      text += static_cast<char>(std::strtol(word.substr(i + 1, 2).c_str(), nullptr, 16));
      i += 2;
    } else {
      text += word[i] == '+' ? ' ' : word[i];
    }
  }
  return text;
}

std::string observing_lines(const Observed& observed) {
  std::string lines = fmt::format("observe {} {}\n", observed.is_result_only ? "result" : "all",
                                  observed.are_inputs_by_identity ? "identity" : "content");
  for (const auto& [owner, name] : observed.statics)
    lines += fmt::format("watch {} {}\n", owner, name);
  for (const auto& [owner, name] : observed.ignored)
    lines += fmt::format("ignore {} {}\n", owner, name);
  return lines;
}

Ending read_answer(const std::string& answer) {
  const std::size_t bar = answer.rfind(" |");
  const std::string line = answer.substr(0, bar);
  std::istringstream words(line);
  Ending end;
  std::string word;
  words >> word;
  if (word.starts_with("state:")) {
    end.state = state_of(word.substr(word.find(':') + 1));
    words >> word;
  }
  end.has_moved_keys = word == "moved";
  if (end.has_moved_keys) words >> word;
  if (word == "returned") {
    end.kind = Ending::Kind::returned;
  } else if (word == "timeout") {
    end.kind = Ending::Kind::timed_out;
  } else if (word == "threw") {
    end.kind = Ending::Kind::threw;
    words >> end.exception;
    while (words >> word) end.frames.push_back(frame(word));
  } else {
    end.kind = Ending::Kind::impossible;
    std::getline(words >> std::ws, end.why);
  }
  if (bar != std::string::npos) end.lines = lines_of(answer.substr(bar + 2));
  return end;
}

std::string worded(const Ending& ending) {
  switch (ending.kind) {
    case Ending::Kind::returned: return "it returns";
    case Ending::Kind::timed_out: return "it does not end in time";
    case Ending::Kind::impossible: return "the input cannot be built: " + ending.why;
    case Ending::Kind::absent: return "nothing can run: " + ending.why;
    case Ending::Kind::no_cage:
      return "nothing can run, because the sandbox is not available: " + ending.why +
             "; --replay trusted runs without it";
    case Ending::Kind::ended: return "the JVM itself exits: " + ending.why;
    case Ending::Kind::late: return "--timeout leaves no time for it";
    case Ending::Kind::cancelled: return "it is interrupted";
    case Ending::Kind::threw: break;
  }
  if (ending.frames.empty()) return fmt::format("it throws {}", ending.exception);
  const SourceFrame& at = ending.frames[0];
  return fmt::format("it throws {} at {}:{}", ending.exception, at.file, at.line);
}

std::optional<SourceLine> parting(const Ending& ending,
                                  const std::function<bool(const SourceFrame&)>& is_common) {
  const auto at = std::ranges::find_if_not(ending.lines, is_common, &SourceLine::at);
  return at == ending.lines.end() ? std::nullopt : std::optional(*at);
}

}  // namespace heapsum::jvm
