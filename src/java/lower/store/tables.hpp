// SPDX-License-Identifier: Apache-2.0
// The generated methods that have a case for each class object, array class or string constant of a program. A linked program gets
// a new body for one when it has more of these. Each case is a method of the store, so a failure keeps its expression.
#pragma once

#include <map>
#include <string>
#include <utility>
#include <vector>

#include "stored_code.hpp"

namespace heapsum::lower {

/// Declares them in a new store.
void declare_tables(StoredCode& code);

/// The tables of one linked program. All members require the store's lock.
class Tables {
 public:
  Tables(StoredCode& code, const syntax::Program& program) : code_(code), program_(program) {}

  /// The program has declared this method of the class of constants.
  void note_method(const syntax::Method& method);
  /// The program has this field of the class of constants.
  void note_field(const std::string& name);
  /// Returns the table with the cases that the program needs now.
  StoredBody body(syntax::MethodId id);

 private:
  std::string fact_text(const FactForm& form);
  std::string class_of_array_text();
  std::string array_like_text();
  std::string pool_text();
  std::string call_case(const ModelName& table, const std::string& of,
                        std::function<std::string()> text);
  [[nodiscard]] std::vector<syntax::ClassId> arrays() const;
  std::string descriptor(syntax::Type type);

  StoredCode& code_;
  const syntax::Program& program_;
  std::vector<std::string> strings_{}, class_objects_{};                     // names of constants
  std::map<syntax::MethodId, std::pair<std::size_t, StoredBody>> bodies_{};  // for so many cases
};

}  // namespace heapsum::lower
