// SPDX-License-Identifier: Apache-2.0
// Follows references through a method, to see whether it touches objects of a class beside those of which --keeps asserts the
// invariant. The analysis ignores the order of statements and the callers of a method, and knows fields by their names.
#pragma once

#include <set>
#include <string>

#include <heapsum/report/front_end.hpp>

namespace heapsum::check {

/// Returns whether the entry may hand out a new object of the class other than as its result, or may write one of the `read`
/// fields in an object of the class that is not asserted, or in a part of it.
bool may_break_other_objects(const report::FrontEnd& source, syntax::MethodId invariant,
                             syntax::ClassId of, const std::set<std::string>& read);

}  // namespace heapsum::check
