// SPDX-License-Identifier: Apache-2.0
#include "key_types.hpp"

#include <algorithm>
#include <memory>

#include <fmt/format.h>

#include "models/braces.hpp"
#include "models/models.hpp"

namespace heapsum::lower {

namespace {

constexpr const char* kKeyed[] = {"java/util/LinkedHashMap", "java/util/LinkedHashSet",
                                  "java/util/TreeMap", "java/util/TreeSet",
                                  "java/util/PriorityQueue"};
// Order and hash code of these never change. Those of other keys may have, and may be what is wrong with the program.
constexpr std::string_view kValueClasses[] = {"java/lang/Integer",   "java/lang/Long",
                                              "java/lang/Short",     "java/lang/Byte",
                                              "java/lang/Character", "java/lang/String"};

}  // namespace

bool KeyTypes::may_have_keys(const std::string& type) {
  return std::ranges::any_of(kKeyed,
                             [&](const char* c) { return parts_.hierarchy.is_below(c, type); });
}

bool KeyTypes::is_ordered(const std::string& type) {
  return type == "java/util/PriorityQueue" ||
         parts_.hierarchy.is_below(type, "java/util/SortedSet") ||
         parts_.hierarchy.is_below(type, "java/util/SortedMap");
}

Member KeyTypes::noting(const std::string& type, const std::string& of_keys) {
  const std::string key = fmt::format("keys {} {}", type, of_keys);
  if (const auto known = noting_.find(key); known != noting_.end()) return known->second;
  const auto number = static_cast<std::size_t>(std::ranges::find(keys_, of_keys) - keys_.begin());
  if (number == keys_.size()) keys_.push_back(of_keys);
  const std::string name =
      parts_.methods.name(key, {fmt::format("promised-to-be-keyed-{}", noting_.size() + 1)});
  const auto parameter = std::make_shared<classfile::MethodDescriptor>();
  parameter->parameters.push_back(
      {classfile::TypeKind::reference, 0, parts_.hierarchy.find(type).name});
  parts_.methods.add_static(
      std::string(kConstants), name, parameter, parts_.classes.type_name(object(type)),
      parts_.models.resolved(
          fmt::format("(if (p0 = null) p0 else (var {{#methods}} it := (cast {{#methods}} p0) in "
                      "(begin (it $ {{field #methods keys! I}} := {}) p0)))",
                      number + 1)));
  return noting_[key] = {parts_.classes.made(kConstants).name, name, {}};
}

std::string KeyTypes::answer(const std::string& question) {
  const std::string text(*model("#late", question, parts_.kept.late().at(question)));
  if (question == "is-in-order-of-use")
    return parts_.classes.has("java/util/LinkedHashMap") ? parts_.models.resolved(text) : "true";
  if (question == "is-linked-alike")
    return parts_.classes.has("java/util/LinkedHashSet") ? parts_.models.resolved(text) : "true";
  std::string all = "true";
  for (std::size_t i = 0; i < keys_.size(); ++i)
    if (question == "is-key" ||
        std::ranges::find(kValueClasses, keys_[i]) != std::end(kValueClasses))
      all = fmt::format("(if (p0 = {}) {} else {})", i + 1, replaced(text, "KEY", keys_[i]), all);
  return parts_.models.resolved(all);
}

void KeyTypes::settle() {
  for (const auto& [question, descriptor] : parts_.kept.late()) answer(question);
}

void KeyTypes::add_answers() {
  for (const auto& [question, descriptor] : parts_.kept.late())
    parts_.methods.add_static(std::string(kObjectMethods),
                              parts_.methods.name("late " + question, {question}),
                              std::make_shared<classfile::MethodDescriptor>(
                                  *classfile::parse_method_descriptor(descriptor)),
                              "bool", answer(question));
  parts_.methods.add_texts();
}

}  // namespace heapsum::lower
