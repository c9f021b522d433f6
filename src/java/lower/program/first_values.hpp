// SPDX-License-Identifier: Apache-2.0
// What a nest keeps true is assumed of the values that fields have in the input. That happens where the program reads them, so that
// nothing is made part of the input for it, and only until the program assigns them: within a method it may be false for moments.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "part.hpp"

namespace heapsum::lower {

class FirstValues : Part {
 public:
  explicit FirstValues(const Part& part) : Part(part) {}

  /// Without this nothing is assumed.
  void use() { is_used_ = true; }
  [[nodiscard]] bool is_used() const { return is_used_; }

  [[nodiscard]] bool knows(const FieldPlace& field);
  /// Parts of the collection that the field has.
  unsigned without_null(const FieldPlace& field);
  /// In Javalite, of p0, which was read from the field of p1; it also notes p0 for what relates other fields to it. Empty: nothing is known.
  std::string condition(const FieldPlace& field);
  /// A boolean beside the field, which each assignment must set; empty: there is none.
  std::string mark(const FieldPlace& field);
  /// Gives the marks of all static fields a value: nothing is assumed while the initialiser runs. Empty: there are none.
  std::string mark_statics(const Klass& of, bool value);
  /// Of their arrays.
  [[nodiscard]] const std::set<std::uint32_t>& lengths() const { return lengths_; }

 private:
  const std::vector<assumptions::Fact>& facts(const FieldPlace& field);
  std::string beside(const FieldPlace& field, std::string_view what, std::string_view descriptor);
  std::string related(const FieldPlace& field, const assumptions::Invariant& fact);

  bool is_used_ = false;
  std::set<std::uint32_t> lengths_{};
};

}  // namespace heapsum::lower
