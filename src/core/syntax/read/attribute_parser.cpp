// SPDX-License-Identifier: Apache-2.0
#include "attribute_parser.hpp"

#include <algorithm>
#include <charconv>
#include <set>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/syntax/standard.hpp>

#include "attribute_words.hpp"
#include "words.hpp"

namespace heapsum::syntax {

namespace {

// A state has a slot for each element that an input array may have.
constexpr std::uint32_t kLongestInputArray = 1024;
constexpr std::uint32_t kLargestBound = 1'000'000'000;

}  // namespace

bool AttributeParser::is_attribute(DatumId at) const {
  const std::string_view word = expressions_.word_at(at);
  return word.starts_with(':') && is_name(word.substr(1));
}

std::size_t AttributeParser::read(const Items& items, std::size_t next, Field& field) {
  return read_any(items, next, "a field",
                  {{attribute::kGhost, Takes::nothing, [&](DatumId) { field.is_ghost = true; }},
                   {attribute::kOwned, Takes::nothing, [&](DatumId) { field.is_part = true; }},
                   {attribute::kUnshared, Takes::nothing, [&](DatumId) { field.is_sole = true; }}});
}

std::size_t AttributeParser::read(const Items& items, std::size_t next, Class& declared) {
  const auto stream = [&](DatumId at) {
    declared.is_stream = true;
    if (declared.kind != Class::Kind::concrete)
      complaints_.add(expressions_.where(at), "a stream cannot be abstract or an interface");
  };
  const auto never_as = [&](DatumId at) {
    declared.never_as.push_back(expressions_.name(at, "a class"));
    named_classes_.push_back({declared.never_as.back(), expressions_.where(at)});
  };
  return read_any(
      items, next, "a class",
      {{attribute::kStream, Takes::nothing, stream}, {attribute::kNeverAs, Takes::list, never_as}});
}

std::size_t AttributeParser::read(const Items& items, std::size_t next, Method& method) {
  const auto constructor = [&](DatumId at) { set_role(method, Method::Role::constructor, at); };
  const auto wrapper = [&](DatumId at) { set_role(method, Method::Role::wrapper, at); };
  return read_any(
      items, next, "a method",
      {{attribute::kConstructor, Takes::nothing, constructor},
       {attribute::kWrapper, Takes::nothing, wrapper},
       {attribute::kLibrary, Takes::nothing, [&](DatumId) { method.is_library = true; }},
       {attribute::kIntrinsic, Takes::nothing, [&](DatumId) { method.is_intrinsic = true; }}});
}

std::size_t AttributeParser::read(const Items& items, std::size_t next, Program& program) {
  const auto length = [&](DatumId at) {
    program.lengths.insert(number(at, 0, kLongestInputArray));
  };
  const auto iterations = [&](DatumId at) {
    program.independent_iterations = number(at, 0, kLargestBound);
  };
  const auto stack = [&](DatumId at) { program.stack = number(at, 1, kLargestBound); };
  const auto temporary = [&](DatumId at) {
    program.temporaries.insert(expressions_.name(at, "a variable"));
  };
  const auto shown_as = [&](DatumId at) {
    program.entry_called = expressions_.member(at, "a method");
  };
  return read_any(items, next, "the entry point",
                  {{attribute::kArrayLengths, Takes::list, length},
                   {attribute::kIterations, Takes::word, iterations},
                   {attribute::kStack, Takes::word, stack},
                   {attribute::kTemporaries, Takes::list, temporary},
                   {attribute::kShownAs, Takes::word, shown_as}});
}

void AttributeParser::check_named_classes(const Program& program) {
  if (named_classes_.empty()) return;
  std::set<std::string_view> all{kObject, kString};
  for (const StandardClass& c : kStandardClasses) all.insert(c.name);
  for (const Class& c : program.classes) all.insert(c.name);
  for (const Super& named : named_classes_)
    if (!all.contains(named.name) && is_identifier(named.name) && !complaints_.full())
      complaints_.add(named.where, fmt::format("no class {}", quoted(named.name)),
                      did_you_mean(named.name, {all.begin(), all.end()}));
}

std::size_t AttributeParser::read_any(const Items& items, std::size_t next, std::string_view of,
                                      std::initializer_list<Known> known) {
  std::set<std::string_view> seen;
  while (next < items.size() && is_attribute(items[next])) {
    const DatumId at = items[next++];
    const std::string_view word = expressions_.word_at(at);
    const Span where = expressions_.where(at);
    const Known* found = std::ranges::find(known, word, &Known::word);
    if (found == known.end()) {
      std::vector<std::string_view> words;
      for (const Known& one : known) words.push_back(one.word);
      complaints_.add(where, fmt::format("{} is not an attribute of {}", quoted(word), of),
                      fmt::format("{} may have {}", of, fmt::join(words, ", ")));
      continue;
    }
    if (!seen.insert(word).second)
      complaints_.add(where, fmt::format("the attribute {} is given twice", quoted(word)));
    const bool takes_list = found->takes == Takes::list;
    if (found->takes == Takes::nothing)
      found->apply(at);
    else if (next < items.size() && !is_attribute(items[next]) &&
             expressions_.is_list(items[next]) == takes_list)
      apply(*found, items[next++]);
    else
      complaints_.add(where, fmt::format("the attribute {} must be followed by {}", quoted(word),
                                         takes_list ? "a list" : "one value"));
  }
  return next;
}

void AttributeParser::apply(const Known& attribute, DatumId value) {
  if (attribute.takes == Takes::word) return attribute.apply(value);
  for (const DatumId item : tree_.items(value)) attribute.apply(item);
}

void AttributeParser::set_role(Method& method, Method::Role role, DatumId at) {
  if (method.role != Method::Role::ordinary && method.role != role)
    complaints_.add(expressions_.where(at), "a method cannot be both a constructor and a wrapper");
  if (role == Method::Role::constructor && method.kind != Method::Kind::instance)
    complaints_.add(expressions_.where(at), "a constructor cannot be static or abstract");
  method.role = role;
}

std::uint32_t AttributeParser::number(DatumId at, std::uint32_t least, std::uint32_t most) {
  const std::string_view word = expressions_.word_at(at);
  const char* const end = word.data() + word.size();
  std::uint32_t n = 0;
  const auto [rest, error] = std::from_chars(word.data(), end, n);
  if (error == std::errc{} && rest == end && n >= least && n <= most) return n;
  complaints_.add(expressions_.where(at),
                  fmt::format("expected a whole number from {} to {}", least, most));
  return least;
}

}  // namespace heapsum::syntax
