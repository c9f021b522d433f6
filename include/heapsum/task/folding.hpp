// SPDX-License-Identifier: Apache-2.0
// The plan by which `unfold` and the proof for trees read the invariants of a target.
#pragma once

#include <string>

#include <heapsum/programs/target.hpp>
#include <heapsum/unfold/unfolder.hpp>

namespace heapsum::task {

/// The error names each obstacle, with its place.
Result<unfold::Plan, std::string> plan_of(const programs::Target& target);

/// The front end must outlive them.
unfold::Names names_of(const report::FrontEnd& source);

}  // namespace heapsum::task
