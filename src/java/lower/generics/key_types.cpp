// SPDX-License-Identifier: Apache-2.0
#include "key_types.hpp"

#include <algorithm>

#include <fmt/format.h>

#include "models/braces.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

constexpr const char* kKeyed[] = {"java/util/LinkedHashMap",
                                  "java/util/LinkedHashSet",
                                  "java/util/TreeMap",
                                  "java/util/TreeSet",
                                  "java/util/PriorityQueue",
                                  "java/util/Hashtable",
                                  "java/util/concurrent/ConcurrentHashMap"};
// Order and hash code of these never change. Those of other keys may have, and may be what is wrong with the program.
constexpr std::string_view kValueClasses[] = {"java/lang/Integer",   "java/lang/Long",
                                              "java/lang/Short",     "java/lang/Byte",
                                              "java/lang/Character", "java/lang/String"};

}  // namespace

bool KeyTypes::may_have_keys(const std::string& type) {
  return std::ranges::any_of(kKeyed, [&](const char* c) { return hierarchy_.is_below(c, type); });
}

bool KeyTypes::is_ordered(const std::string& type) {
  return type == "java/util/PriorityQueue" || hierarchy_.is_below(type, "java/util/SortedSet") ||
         hierarchy_.is_below(type, "java/util/SortedMap");
}

Member KeyTypes::noting(const std::string& type, const std::string& of_keys,
                        const std::string& of_values) {
  const std::string key = fmt::format("keys {} {} {}", type, of_keys, of_values);
  if (const auto known = noting_.find(key); known != noting_.end()) return known->second;
  const auto number = static_cast<std::size_t>(
      std::ranges::find(types_, std::pair(of_keys, of_values)) - types_.begin());
  if (number == types_.size()) types_.emplace_back(of_keys, of_values);
  const std::string name =
      methods_.name(key, {fmt::format("promised-to-be-keyed-{}", noting_.size() + 1)});
  methods_.add_function(
      kConstants, name, {type_named(type)}, classes_.type_name(object(type)),
      models_.resolved(
          fmt::format("(if (p0 = null) p0 else (var {{#methods}} it := (cast {{#methods}} p0) in "
                      "(begin (it $ {{field #methods keys! I}} := {}) p0)))",
                      number + 1)));
  return noting_[key] = helper(name);
}

std::string KeyTypes::answer(const std::string& question) {
  const std::string text(*model("#late", question, kept_.late().at(question)));
  if (question == "is-in-order-of-use")
    return classes_.has("java/util/LinkedHashMap") ? models_.resolved(text) : "true";
  if (question == "is-linked-alike")
    return classes_.has("java/util/LinkedHashSet") ? models_.resolved(text) : "true";
  std::string all = "true";
  const bool is_of_values = question.ends_with("-value");
  for (std::size_t i = 0; i < types_.size(); ++i) {
    const std::string& of = is_of_values ? types_[i].second : types_[i].first;
    if (const auto of_constants =
            model("#late", question + "-as-constants", kept_.late().at(question));
        of_constants && !of.starts_with('[') && hierarchy_.is_below(of, std::string(kEnum)))
      all = fmt::format("(if (p0 = {}) {} else {})", i + 1, *of_constants, all);
    else if (is_of_values ? checked_.contains(of)
                          : question == "is-key" || std::ranges::count(kValueClasses, of) > 0)
      all = fmt::format("(if (p0 = {}) {} else {})", i + 1, replaced(text, "KEY", of), all);
  }
  return models_.resolved(all);
}

void KeyTypes::settle() {
  for (const auto& [question, descriptor] : kept_.late()) answer(question);
}

void KeyTypes::add_answers() {
  for (const auto& [question, descriptor] : kept_.late())
    methods_.add_function(kObjectMethods, methods_.name("late " + question, {question}),
                          parameters_of(descriptor), "bool", answer(question));
}

}  // namespace heapsum::lower
