// SPDX-License-Identifier: Apache-2.0
// Javalite's names for Java's: letters, digits and '-', none of them reserved, each given once. Classes begin
// with a capital letter and variables do not, so that a variable never hides a class.
#pragma once

#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

namespace heapsum::lower {

/// Each key has a name of its own.
class Names {
 public:
  /// The name of the key: the first wish that is free, or the last with a number.
  const std::string& of(const std::string& key, const std::vector<std::string>& wishes);
  /// Nobody gets it.
  void take(std::string_view name) { taken_.emplace(name, ""); }
  /// Returns the key that has the name, or an empty string.
  [[nodiscard]] std::string key_of(const std::string& name) const;

 private:
  std::unordered_map<std::string, std::string> by_key_{};
  std::unordered_map<std::string, std::string> taken_{};  // the inverse
};

/// "Inner", "Outer-Inner", "p-Outer-Inner"
std::vector<std::string> class_wishes(std::string_view internal_name);
/// Of methods, fields, variables.
std::string member_name(std::string_view java_name);
std::string variable_name(std::string_view java_name);

// Lowering and its models mark what they generate with a character that no name from Java keeps.
// The marks become attributes of the program, and mean nothing outside this module.
/// A field that ends in '!'.
bool is_ghost_name(std::string_view name);
/// A variable that contains '!'.
bool is_temporary_name(std::string_view name);
/// A generated class that ends in '?'.
bool is_stream_name(std::string_view internal_name);

}  // namespace heapsum::lower
