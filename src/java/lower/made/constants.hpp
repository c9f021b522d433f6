// SPDX-License-Identifier: Apache-2.0
// Strings and class objects that the program names: each is made when it is asked for first, by a static method of its
// own. Bodies and models ask for them; facts about classes ask which class objects there are.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "program/part.hpp"

namespace heapsum::lower {

class Constants : Part {
 public:
  struct ClassObject {
    std::string of, field;  // the static field that has it, where it was made
  };

  explicit Constants(const Part& part) : Part(part) {}

  /// The object that is the constant, in Javalite.
  std::string text(std::string_view literal);
  std::string class_object(const std::string& name);
  /// Returns the class whose object the constant with this name is, or an empty string.
  [[nodiscard]] std::string class_of(const std::string& constant) const {
    const auto at = classes_by_constant_.find(constant);
    return at == classes_by_constant_.end() ? "" : at->second;
  }
  /// Those that were asked for.
  [[nodiscard]] const std::vector<ClassObject>& class_objects() const { return class_objects_; }
  /// The static method that gives the constant that equals a string, or null. `equals`: the name of that method of strings.
  std::string pool(const std::string& equals);
  /// Once all constants are known.
  void add_pool();

 private:
  struct Made {
    std::string call, field, name;
  };

  Made make(const std::string& of, const std::string& body);

  std::map<std::string, std::string, std::less<>> texts_{};  // calls, by literal
  std::map<std::string, std::string> of_classes_{};          // calls, by class
  std::map<std::string, std::string> classes_by_constant_{};
  std::vector<ClassObject> class_objects_{};
  std::string equals_{};  // empty: nobody asked for the pool
  std::size_t count_ = 0;
};

}  // namespace heapsum::lower
