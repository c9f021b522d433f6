// SPDX-License-Identifier: Apache-2.0
// What the user said of inputs, as the search takes it; and what the user did not say.
#pragma once

#include <string>
#include <vector>

#include <heapsum/apps/prob/prob.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/explore/parts.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::prob {

/// The target of the task must outlive the domain. The error is ready to print.
Result<explore::PartDomain, std::string> domain_of(const task::Task& task,
                                                   const Settings& settings);

/// Returns the stubs that a reference of the input may have, and that the scope does not name.
std::vector<std::string> unnamed_stubs(const task::Task& task, const Settings& settings);

/// Returns the Java fields that an input would have, but that the lowered program lacks.
std::vector<std::string> uncounted_fields(const task::Task& task, const Settings& settings);

}  // namespace heapsum::prob
