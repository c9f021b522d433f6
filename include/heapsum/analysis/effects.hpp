// SPDX-License-Identifier: Apache-2.0
// The effects of Java code: the fields that it reads and writes, what it allocates, and the calls that leave the program.
#pragma once

#include <heapsum/analysis/calls.hpp>

namespace heapsum::analysis {

struct FieldAccess {
  Point at;
  FieldPlace place;
};

struct Effects {
  std::vector<FieldAccess> reads{}, writes{};
  std::vector<Point> element_reads{}, element_stores{};
  /// The methods of the JDK or of missing classes that it calls or refers to.
  std::vector<std::pair<Point, const classfile::MethodRef*>> foreign_calls{};
  std::set<std::string> allocated{};  // classes
  bool creates_function = false;
  bool has_other_call_site = false;  // an invokedynamic, such as a concatenation
  bool calls_abstract = false;       // a caller's implementation may run
  bool has_missing_field = false;

  [[nodiscard]] bool stores() const {
    return !writes.empty() || !element_stores.empty() || has_missing_field;
  }
};

/// Returns the effects of the instructions themselves. Recording whether assertions are enabled is none.
Effects own_effects(Code& code, const std::vector<Point>& points);
Effects own_effects(Code& code, const std::vector<MethodPlace>& methods);
/// Returns the effects of the instructions, and of all that they may run.
Answer<Effects> effects(CallGraph& code, const std::vector<Point>& points, const Reach& how = {});

/// Returns whether the condition of an `assert` in the method changes a variable or an object that outlives it. The method may
/// then do something else without -ea.
Answer<bool> assertion_effects(CallGraph& code, const MethodPlace& method, Edges edges);

}  // namespace heapsum::analysis
