// SPDX-License-Identifier: Apache-2.0
// The class files of the models. cmake/compile_models.cmake generates the definition.
#pragma once

#include <span>
#include <string_view>

namespace heapsum::models {

struct EmbeddedClass {
  std::string_view name;  // internal, as compiled: java/util/HashMap_Entries
  bool is_required;
  std::string_view bytes;
};

std::span<const EmbeddedClass> embedded_classes();
/// Returns those of src/java/models/abstract.
std::span<const EmbeddedClass> abstract_classes();

}  // namespace heapsum::models
