// SPDX-License-Identifier: Apache-2.0
// The heap of the reference interpreter: the input, and the writes in order. A read has a case for each write to its field.
#pragma once

#include "vocabulary.hpp"

namespace heapsum::certify {

/// A field of an object, or an element of an array.
struct Cell {
  Term holder = kNull;
  ClassId of{};  // the holder's static type
  FieldSlot slot{};
  Term index = kNull;  // of an element
  bool operator==(const Cell&) const = default;
};

/// True if the cells are one wherever their holders and indices are equal.
bool is_same_field(const syntax::Program& program, const Cell& a, const Cell& b);

class WriteLog {
 public:
  struct Write {
    Cell cell;
    Term value;
  };
  struct Read {
    Term value;
    Term is_initial;  // the value is what the input holds there
  };

  explicit WriteLog(Vocabulary& words) : words_(words), terms_(words.terms) {}

  void write(const Cell& cell, Term value) { writes_.push_back({cell, value}); }
  /// The holder must not be null, and an index must be within the array.
  Read read(const Cell& cell);
  /// The content before all writes.
  Term initial(const Cell& cell);
  [[nodiscard]] const std::vector<Write>& writes() const { return writes_; }

 private:
  Term of_input(const Cell& cell, ClassId of);

  Vocabulary& words_;
  TermTable& terms_;
  std::vector<Write> writes_;
};

}  // namespace heapsum::certify
