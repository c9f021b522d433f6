// SPDX-License-Identifier: Apache-2.0
// Recovers the accesses to an allocated array from its elements. The machine keeps such an array element by element, so after
// `a[i] := v` element j is `if i = j then v else` its old value, and a read at k has a case for each element.
//
// Each step here is an identity of values, so a wrong guess at an access gives a longer text and never a false one.
#pragma once

#include <optional>
#include <vector>

#include "describe/ranges.hpp"
#include "describe/simplify/names.hpp"

namespace heapsum::report {

class Elements {
 public:
  struct Write {
    guard::NumberTerm index;
    guard::Content value;
  };

  Elements(NameTable& names, const Ranges& ranges)
      : names_(names), terms_(names.terms()), ranges_(ranges) {}

  /// Returns writes, oldest first, that give these elements to an array that is filled with `fill`.
  std::vector<Write> writes_for(const std::vector<guard::Content>& elements,
                                const guard::Content& fill);
  /// Returns `if k = i then v else …` for a value that reads at k behind such writes. Returns any
  /// other value as it is.
  guard::Content read_over_writes(const guard::Content& value);

 private:
  /// `index = value`, or its negation.
  struct Test {
    guard::NumberTerm index;
    std::int64_t value = 0;
    bool holds = true;
  };
  /// The elements from `first` on. One that a later write hides has no value.
  struct Slots {
    std::int64_t first = 0;
    std::vector<std::optional<guard::Content>> values{};
    std::vector<Write> writes{};  // that lead from these values to the given ones, newest first
  };

  [[nodiscard]] std::vector<Test> tests_in(const guard::Content& value) const;
  void add_tests(guard::Formula f, int depth, std::vector<Test>& tests) const;
  guard::Formula under(guard::Formula f, const Test& test, int& work);
  guard::Content first_case_under(const guard::Content& value, const Test& test);
  guard::Content under(guard::Content value, const Test& test);
  std::optional<Write> last_write(const Slots& slots);
  void undo_writes(Slots& slots);
  static void add_constant_writes(Slots& slots, const guard::Content& fill);
  std::optional<Slots> as_read(const guard::Content& value, guard::NumberTerm index);
  guard::NumberTerm given(guard::Formula condition, guard::NumberTerm t, int depth);
  guard::Content chosen(guard::NumberTerm index, const std::vector<Write>& newest_first,
                        const guard::Content& otherwise);

  NameTable& names_;
  guard::Terms& terms_;
  const Ranges& ranges_;
};

}  // namespace heapsum::report
