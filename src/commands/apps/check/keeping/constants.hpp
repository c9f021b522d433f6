// SPDX-License-Identifier: Apache-2.0
// Callers also get objects from static fields, and no checked method has made those. So the invariant must hold of each object of
// the class that its initializer leaves in a field which is not private, such as a constant of an enum.
#pragma once

#include <optional>

#include <heapsum/classfile/class_path.hpp>
#include <heapsum/task/task.hpp>
#include <heapsum/verdict/evidence.hpp>

namespace heapsum::check {

/// Returns a premise that names the first such object on which the invariant fails.
std::optional<verdict::Premise> premise_of_constants(const task::Task& task,
                                                     classfile::ClassPath& classes);

}  // namespace heapsum::check
