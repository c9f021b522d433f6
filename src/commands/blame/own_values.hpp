// SPDX-License-Identifier: Apache-2.0
// Tells the values that a class makes for itself from those that a caller supplies. Only the latter can be a rejected or null argument.
#pragma once

#include <vector>

#include "argument_flow.hpp"

namespace heapsum::blame {

/// Returns the instruction that fails or, if that is unknown, all of the line.
std::vector<const classfile::Instruction*> suspects_in(const CodeLine& at);

/// Returns whether the class, or one that it nests, may store a null in its field that no caller has passed.
bool may_clear(classfile::ClassPath& classes, const classfile::ClassFile& c,
               const classfile::FieldRef& field);

class OwnValues {
 public:
  /// `stack` has the innermost method first, and is not empty. `types` has the entry's class and its supertypes.
  OwnValues(classfile::ClassPath& classes, const std::vector<CodeLine>& stack,
            std::vector<const classfile::ClassFile*> types, const ArgumentFlow& flow);

  /// Returns whether each cast that may have failed is one of an object that the class has made.
  [[nodiscard]] bool has_cast() const;
  /// Returns whether the null that was dereferenced is a link between such objects.
  [[nodiscard]] bool has_link() const;

 private:
  [[nodiscard]] bool is_node(std::string_view name) const;
  [[nodiscard]] bool is_accepted(std::string_view name, int depth = 0) const;

  classfile::ClassPath& classes_;
  const std::vector<CodeLine>& stack_;
  std::vector<const classfile::ClassFile*> types_;
  const ArgumentFlow& flow_;
};

}  // namespace heapsum::blame
