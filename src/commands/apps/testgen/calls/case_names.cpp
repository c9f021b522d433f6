// SPDX-License-Identifier: Apache-2.0
#include "case_names.hpp"

#include <algorithm>
#include <array>
#include <cctype>
#include <map>
#include <set>

#include <fmt/format.h>

namespace heapsum::testgen {

namespace {

using drivers::JavaStatement;
using drivers::Role;

constexpr std::size_t kSuffixes = 5;

std::string capitalized_word(std::string_view text) {
  std::string word;
  for (const char c : text)
    if (std::isalnum(static_cast<unsigned char>(c)) != 0) word += c;
  if (!word.empty()) word[0] = static_cast<char>(std::toupper(static_cast<unsigned char>(word[0])));
  return word;
}

std::string result_suffix(const jvm::TestRun& run) {
  constexpr std::int64_t kLargest = 9999;
  constexpr std::size_t kLongest = 12;
  if (!run.exception.empty() || run.seen.empty()) return {};
  const auto& [kind, value] = run.seen[0];
  if (kind == jvm::Seen::kString && value.units.size() <= kLongest)
    return value.units.empty() ? "Empty"
                               : capitalized_word(calls::literal_of(run.seen[0]).value_or(""));
  if (!std::string_view("BSIJ").contains(kind)) return {};
  if (value.bits > kLargest || value.bits < -kLargest) return value.bits < 0 ? "Negative" : "Large";
  return fmt::format("{}{}", value.bits < 0 ? "Minus" : "", std::abs(value.bits));
}

/// Names the most unusual argument in the calls.
std::string mark_of(std::string words, std::string_view prefix) {
  constexpr auto kMarks =
      std::to_array<std::pair<std::string_view, std::string_view>>({{" null ", "Null"},
                                                                    {R"( "" )", "Empty"},
                                                                    {" {} ", "Empty"},
                                                                    {"MIN_VALUE", "MinValue"},
                                                                    {"MAX_VALUE", "MaxValue"},
                                                                    {"NaN", "NaN"},
                                                                    {" -", "Negative"},
                                                                    {" 0 ", "Zero"}});
  std::ranges::replace_if(
      words, [](char c) { return c == '(' || c == ')' || c == ','; }, ' ');
  for (const auto& [mark, name] : kMarks)
    if (words.contains(mark)) return fmt::format("{}{}", prefix, name);
  return {};
}

std::string setup_suffix(const std::vector<JavaStatement>& statements) {
  std::string calls;
  for (const JavaStatement& s : statements)
    if (s.role == Role::setup) calls += s.expression;
  return mark_of(calls, "_on");
}

/// Tells overloads apart: "_ofStringInt".
std::string parameter_suffix(const programs::Entry& entry) {
  const auto type = classfile::parse_method_descriptor(
      std::string_view(entry.method).substr(entry.method.find('(')));
  std::string words;
  for (const classfile::FieldType& parameter :
       type ? type->parameters : std::vector<classfile::FieldType>()) {
    const std::string name = java_name(parameter);
    words += capitalized_word(name.substr(name.find_last_of(".$") + 1)) +
             (parameter.is_array() ? "s" : "");
  }
  return words.empty() ? "" : "_of" + words;
}

/// Names the last call that changes an object, and says how often it is made.
std::string history_suffix(const std::vector<JavaStatement>& statements) {
  std::vector<std::string> names;
  for (const JavaStatement& s : statements) {
    const std::string callee = s.expression.substr(0, s.expression.find('('));
    if (s.role == Role::setup && s.variable.empty() && callee != s.expression)
      names.push_back(capitalized_word(callee.substr(callee.rfind('.') + 1)));
  }
  if (names.empty()) return {};
  const auto times = std::ranges::count(names, names.back());
  return "_after" + names.back() + (times == 1 ? "" : fmt::format("{}Times", times));
}

}  // namespace

std::vector<std::string> suffixes_of(const calls::Sequence& sequence, const jvm::TestRun& run) {
  if (sequence.walk) return std::vector<std::string>(kSuffixes);
  const auto tested = std::ranges::find(sequence.statements, Role::tested, &JavaStatement::role);
  return {result_suffix(run),
          tested == sequence.statements.end() ? "" : mark_of(tested->expression, "_with"),
          parameter_suffix(sequence.entry), history_suffix(sequence.statements),
          setup_suffix(sequence.statements)};
}

void name_cases(std::vector<CallTest>& tests) {
  for (std::size_t n = 0; n < kSuffixes; ++n) {
    std::map<std::string, std::set<std::string>> by_name;
    for (const CallTest& t : tests) by_name[t.source.name].insert(t.suffixes.at(n));
    for (CallTest& t : tests)
      if (by_name.at(t.source.name).size() > 1) t.source.name += t.suffixes.at(n);
  }
}

}  // namespace heapsum::testgen
