// SPDX-License-Identifier: Apache-2.0
// Objects whose invariant a method may break, and of which --keeps asserts nothing.
#pragma once

#include <optional>

#include <heapsum/programs/target.hpp>
#include <heapsum/report/gap.hpp>

namespace heapsum::check {

/// Returns a gap if the method writes what an invariant reads and has no object to assert it of, or if it may build or change an
/// object of that class beside those of which it is asserted. A constructor that has a failure may leave its own object so.
std::optional<report::Gap> unasserted_objects(const programs::Target& target, bool has_failure);

}  // namespace heapsum::check
