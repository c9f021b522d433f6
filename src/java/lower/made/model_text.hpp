// SPDX-License-Identifier: Apache-2.0
// What models call things of Java, and the methods that only models have. Whoever lowers a model asks.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "class_facts.hpp"

namespace heapsum::lower {

class ModelText : Part {
 public:
  ModelText(const Part& part, Constants& constants, Initialisers& initialisers,
            ObjectMethods& object_methods, ClassFacts& facts)
      : Part(part),
        constants_(constants),
        initialisers_(initialisers),
        object_methods_(object_methods),
        class_facts_(facts) {}

  /// A model's text, with what it calls things of Java (models.hpp).
  std::string resolved(std::string_view model_text);
  /// The name of a method or constructor, which is reached; also of one that only models have.
  std::string called(const std::string& of, const std::string& name, const std::string& descriptor);

 private:
  std::string named(const std::vector<std::string>& words);

  Constants& constants_;
  Initialisers& initialisers_;
  ObjectMethods& object_methods_;
  ClassFacts& class_facts_;
};

}  // namespace heapsum::lower
