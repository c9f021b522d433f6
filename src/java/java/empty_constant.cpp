// SPDX-License-Identifier: Apache-2.0
#include <heapsum/java/empty_constant.hpp>

namespace heapsum::java {

std::optional<std::string_view> empty_constant(const Object& object) {
  const bool is_optional = object.of.starts_with("java/util/Optional");
  if (!is_optional && object.of != "java/time/Period") return {};
  const bool has_flag = is_optional && object.of != "java/util/Optional";
  for (const auto& [member, type, value] : object.fields)
    if ((!has_flag || member.name == "isPresent") && !is_default(value)) return {};
  return is_optional ? "EMPTY" : "ZERO";
}

}  // namespace heapsum::java
