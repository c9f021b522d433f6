// SPDX-License-Identifier: Apache-2.0
#include "java_habits.hpp"

#include <array>
#include <utility>

#include <fmt/format.h>

#include "read/reader.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

constexpr auto kJavaWords = std::to_array<std::pair<std::string_view, std::string_view>>({
    {"void", "every method has a result: declare it bool, and end the body with true"},
    {"boolean", "the type is written bool"},
    {"return", "leave out 'return': the value of a method's body is its result"},
    {"&&", "conjunction is written (e and e)"},
    {"||", "disjunction is written (e or e)"},
    {"!", "negation is written (not e)"},
});

/// Translates names that are joined by dots. The last one may be a field or a method.
std::optional<std::string> dotted_hint(std::string_view word) {
  constexpr std::size_t kLongestPath = 200;
  if (word.size() > kLongestPath) return {};
  std::string object;
  for (std::size_t dot = word.find('.'); dot != std::string_view::npos; dot = word.find('.')) {
    const std::string_view name = word.substr(0, dot);
    if (!is_name(name)) return {};
    object = object.empty() ? std::string(name) : fmt::format("({} $ {})", object, name);
    word.remove_prefix(dot + 1);
  }
  if (object.empty() || !is_name(word)) return {};
  return fmt::format("a field is written ({0} $ {1}), and a call ({0} @ {1} ...)", object, word);
}

}  // namespace

std::string java_hint(std::string_view word, std::string otherwise) {
  if (word.starts_with('!') && is_name(word.substr(1))) word = "!";
  for (const auto& [java, hint] : kJavaWords)
    if (word == java) return std::string(hint);
  return dotted_hint(word).value_or(std::move(otherwise));
}

std::optional<Diagnostic> java_comment(const Source& source) {
  for (const Span token : tokens_of(source).spans) {
    const std::string_view start = source.text_of(token).substr(0, 2);
    if (start == "//" || start == "/*")
      return Diagnostic{{token.begin, token.begin + 2},
                        fmt::format("'{}' does not begin a comment", start),
                        "a comment runs from ';' to the end of the line, or from #| to |#"};
  }
  return {};
}

}  // namespace heapsum::syntax
