// SPDX-License-Identifier: Apache-2.0
// Why a result does not cover every input: one sentence each. None: it does.
#pragma once

#include <string>
#include <vector>

#include <heapsum/explore/engine.hpp>
#include <heapsum/report/gap.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::task {

std::vector<std::string> reasons(const Task& task, const explore::Result& result);

/// Returns the reasons with their kinds, without those of the program.
std::vector<report::Gap> gaps_of_search(const Task& task, const explore::Result& result,
                                        const BoundKinds& accepted = {});

/// Those of them that no bound and no limit removes: what the program that is explored leaves out of the one that was
/// given.
std::vector<std::string> reasons_of_program(const Task& task);

/// The flags that bound the input heap: "--k 3 and --scope Node=2".
std::string input_bounds(const Task& task);
/// The flags that bound its arrays.
std::string longest(const semantics::Bounds& bounds);

/// The bounds that left something out.
BoundKinds left_out_by(const explore::Result& result);

/// Nothing but these bounds is a reason.
bool are_all_reasons(const BoundKinds& bounds, const Task& task, const explore::Result& result);

}  // namespace heapsum::task
