// SPDX-License-Identifier: Apache-2.0
// Strings. Each has a *name*, which equal strings share. Lengths, units and searches are functions of names.
// A string never changes, so a new result of a model counts as older than all allocations. Only `new String` allocates.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "state/memory.hpp"

namespace heapsum::prover {

class Strings {
 public:
  Strings(Memory& m, syntax::ClassId string);

  Value literal(const std::u16string& text);
  /// Returns a new string or any older one. With an index, it is a function of that.
  Value any(Symbol function, Term index);
  Symbol any_function();
  Value of_unit(Term unit);
  /// Returns the text of a literal, and an empty one for any other string.
  [[nodiscard]] std::u16string text_of(Term string) const;
  /// Returns whether a string that is not an input is in the JVM's pool.
  Term is_pooled(Term string);

  /// Names of strings are not negative.
  Term name(Term string);
  Term length(Term name);
  Term unit(Term name, Term index);

 private:
  Term name_of_text(const std::u16string& text);

  Memory& m_;
  Terms& t_;
  const Kind allocated_;
  const Symbol name_, length_, unit_, name_of_unit_, is_pooled_;
  std::vector<std::u16string> texts_;  // by name
  std::map<std::u16string, Term> names_of_texts_;
  std::unordered_map<Term, Term> known_names_;  // by string
};

}  // namespace heapsum::prover
