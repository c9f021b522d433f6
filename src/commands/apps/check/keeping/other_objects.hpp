// SPDX-License-Identifier: Apache-2.0
// Follows references through a method, to see whether it touches objects of a class beside those of which --keeps asserts the
// invariant. The analysis ignores the order of statements and the callers of a method, and knows fields by their names.
#pragma once

#include <set>
#include <string>

#include <heapsum/report/front_end.hpp>

namespace heapsum::check {

struct KeptClass {
  syntax::ClassId of;
  syntax::MethodId invariant;
  std::set<std::string> read;  // the fields that the invariant reads
};

/// Returns whether the entry may hand out an object of the class that it has built or unlinked, other than as its result, or may
/// write what the invariant reads in an object of the class that is not asserted, or in a part of it.
bool may_break_other_objects(const report::FrontEnd& source, const KeptClass& kept,
                             bool has_failure);

}  // namespace heapsum::check
