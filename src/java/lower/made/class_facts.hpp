// SPDX-License-Identifier: Apache-2.0
// What models ask a class object: each fact is a static method with a case for every class of which the program names
// the object. Whether it is that one is seen without making it.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "constants.hpp"
#include "initialisers.hpp"
#include "object_methods.hpp"

namespace heapsum::lower {

inline constexpr std::string_view kNewArray = "new-array";  // of so many elements of the class

struct FactForm {
  std::string_view fact, type;  // its parameters, and what it gives
};
inline constexpr FactForm kFacts[] = {{"constants", "(Ljava/lang/Class;)[Ljava/lang/Enum;"},
                                      {"is-array", "(Ljava/lang/Class;)Z"},
                                      {"is-interface", "(Ljava/lang/Class;)Z"},
                                      {"is-enum", "(Ljava/lang/Class;)Z"},
                                      {"is-primitive", "(Ljava/lang/Class;)Z"},
                                      {"is-instance", "(Ljava/lang/Class;Ljava/lang/Object;)Z"},
                                      {"superclass", "(Ljava/lang/Class;)Ljava/lang/Class;"},
                                      {"component", "(Ljava/lang/Class;)Ljava/lang/Class;"},
                                      {kNewArray, "(Ljava/lang/Class;I)Ljava/lang/Object;"},
                                      {"supertypes", "(Ljava/lang/Class;)Ljava/lang/String;"},
                                      {"simple-name", "(Ljava/lang/Class;)Ljava/lang/String;"},
                                      {"canonical-name", "(Ljava/lang/Class;)Ljava/lang/String;"}};

class ClassFacts : Part {
 public:
  ClassFacts(const Part& part, Constants& constants, Initialisers& initialisers,
             ObjectMethods& object_methods)
      : Part(part),
        constants_(constants),
        initialisers_(initialisers),
        object_methods_(object_methods) {}

  /// The static method that tells it of a class object.
  std::string fact(const std::string& name);
  /// Returns the code that tells the fact of one class.
  std::string value_of(const std::string& fact, const std::string& of);
  /// Cases for the class objects that there are; true: more than before.
  bool settle();
  /// Once there are no more: the methods.
  void add_methods();

 private:
  std::string fact_of(const std::string& fact, const std::string& of);
  std::string fact_of_numbers(const std::string& fact, const std::string& of);
  std::string source_name(const classfile::FieldType& type, bool with_outer);
  std::vector<std::string> new_arrays();

  Constants& constants_;
  Initialisers& initialisers_;
  ObjectMethods& object_methods_;
  std::map<std::string, std::vector<std::string>> cases_{};  // by fact
};

}  // namespace heapsum::lower
