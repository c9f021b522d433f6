// SPDX-License-Identifier: Apache-2.0
#include "model_text.hpp"

#include <memory>

#include <fmt/format.h>

#include "models/braces.hpp"

namespace heapsum::lower {

std::string ModelText::resolved(std::string_view model_text) {
  return with_names(model_text,
                    [&](const std::vector<std::string>& words) { return named(words); });
}

std::string ModelText::named(const std::vector<std::string>& words) {
  if (words[0] == "text") {
    std::string literal = words[1];
    for (std::size_t i = 2; i < words.size(); ++i) literal += " " + words[i];
    return constants_.text(literal == "\\n" ? "\n" : literal);
  }
  if (words[0] == "pool")
    return constants_.pool(called(std::string(kString), "equals", "(Ljava/lang/Object;)Z"));
  if (words[0] == "is-concrete") return is_symbolic() ? "false" : "true";
  if (words[0] == "has-input") return has_input_ ? "true" : "false";
  if (words[0] == "release") {
    constexpr int kMajorOfJavaZero = 44;
    return std::to_string(hierarchy_.find(std::string(kString)).file->major_version -
                          kMajorOfJavaZero);
  }
  if (words[0] == "class-of") return object_methods_.class_of_array();
  if (words[0] == "copy") return object_methods_.copy();
  if (words[0] == "like") return object_methods_.array_like();
  if (words[0] == "fact") return class_facts_.fact(words[1]);
  if (words[0] == "start") return initialisers_.started_or_null(words[1]);
  if (words[0] == "call") return called(words[1], words[2], words[3]);
  if (words[0] == "own")
    return methods_.request_own(hierarchy_.method(words[1], words[2], words[3]).value()).name;
  return fields_.named(words);
}

std::string ModelText::called(const std::string& of, const std::string& name,
                              const std::string& descriptor) {
  const auto place = of.starts_with('#') ? std::nullopt : hierarchy_.method(of, name, descriptor);
  if (place && name == "<init>") return methods_.request_constructor(*place, of).name;
  if (place) {
    const bool is_virtual = !place->method->flags.is_static() && !place->method->flags.is_private();
    if (is_virtual) methods_.call_on_objects(of, *place);
    return methods_.request(*place).name;
  }
  return methods_.of_model(fmt::format("model {}.{}{}", of, name, descriptor),
                           {of, name, descriptor},
                           [&](std::string_view body) { return resolved(body); });
}

}  // namespace heapsum::lower
