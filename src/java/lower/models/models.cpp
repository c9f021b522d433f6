// SPDX-License-Identifier: Apache-2.0
#include "models.hpp"

#include <algorithm>
#include <map>
#include <string>

#include <heapsum/lower/origins.hpp>
#include <heapsum/models/models.hpp>

#include "braces.hpp"

namespace heapsum::lower {

namespace {

using ModelTexts = std::map<std::string, std::string, std::less<>>;

std::string key(std::string_view owner, std::string_view name, std::string_view descriptor) {
  return std::string(owner) + " " + std::string(name) + " " + std::string(descriptor);
}

/// What is said of one type of elements stands before what is said of all.
void add(const std::string& key, const std::string& body, ModelTexts& all) {
  if (key.find('?') == std::string::npos) return void(all[key] = body);
  for (const char* type : {"Z", "B", "C", "S", "I", "J", "F", "D", "Ljava/lang/Object;"})
    all.try_emplace(replaced(key, "?", type), replaced(body, "?", type));
}

/// A line that is no comment is the key of what is indented below it.
void read(std::string_view file, ModelTexts& all) {
  for (std::size_t at = 0; at < file.size();) {
    const std::size_t end = file.find('\n', at);
    const std::string_view line = file.substr(at, end - at);
    at = end + 1;
    if (line.empty() || line[0] == ' ' || line[0] == ';') continue;
    std::size_t last = at;
    while (last < file.size() && (file[last] == ' ' || file[last] == '\n'))
      last = file.find('\n', last) + 1;
    add(std::string(line), std::string(file.substr(at, last - at)), all);
    at = last;
  }
}

ModelTexts read() {
  ModelTexts all;
  for (const std::string_view file : models::javalite_files()) read(file, all);
  return all;
}

const ModelTexts& model_texts() {
  static const ModelTexts all = read();
  return all;
}

}  // namespace

std::set<std::pair<std::string, std::string>> model_fields(const std::string& of) {
  static const auto by_class = [] {
    std::map<std::string, std::set<std::pair<std::string, std::string>>> all;
    for (const auto& [method, text] : model_texts())
      with_names(text, [&](const std::vector<std::string>& words) {
        if (words[0] == "field") all[words[1]].emplace(words[2], words[3]);
        return std::string();
      });
    return all;
  }();
  const auto at = by_class.find(of);
  if (at == by_class.end()) return {};
  return at->second;
}

bool model_loses_state(std::string_view internal_name) {
  const std::string name(internal_name);
  const std::string constructor = name + " <init> ", allocation = "(new {" + name + "})";
  return !model_texts().contains(name + " keeps-state") &&
         std::ranges::any_of(model_texts(), [&](const auto& one) {
           return one.first.starts_with(constructor) ||
                  one.second.find(allocation) != std::string::npos;
         });
}

bool excludes_subclasses(const std::string& internal_name) {
  return model_texts().contains(internal_name + " excludes-subclasses");
}

std::optional<std::string_view> model(std::string_view owner, std::string_view name,
                                      std::string_view descriptor) {
  const ModelTexts& all = model_texts();
  const auto found = all.find(key(owner, name, descriptor));
  return found == all.end() ? std::nullopt : std::optional<std::string_view>(found->second);
}

std::optional<std::string_view> silent_model(std::string_view owner, std::string_view name,
                                             std::string_view descriptor) {
  constexpr std::string_view kSilent[] = {"()V",  "(Z)V", "(C)V", "(I)V",
                                          "(J)V", "(F)V", "(D)V", "(Ljava/lang/String;)V"};
  const bool prints = owner == "java/io/PrintStream" && (name == "print" || name == "println");
  if (prints && std::ranges::find(kSilent, descriptor) != std::end(kSilent)) return "true";
  if (owner == "java/lang/Throwable" && name == "printStackTrace" && descriptor == "()V")
    return "(begin (if ((this $ {field java/lang/Throwable depth I}) = 1) "
           "(this @ {call java/lang/Throwable toString ()Ljava/lang/String;}) else null) true)";
  return model(owner, name, descriptor);
}

}  // namespace heapsum::lower
