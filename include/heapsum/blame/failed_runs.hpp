// SPDX-License-Identifier: Apache-2.0
// Describes a failure that only a JVM has run, so that it can get a label.
#pragma once

#include <functional>
#include <string>

#include <heapsum/blame/labels.hpp>
#include <heapsum/jvm/fuzzer.hpp>

namespace heapsum::blame {

/// Returns a defect with its kind, line and cause. `is_library` is true of each class that is not the user's.
report::Defect defect_of(const jvm::FailedRun& run, const Labeller& labeller,
                         const std::function<bool(const std::string&)>& is_library);

}  // namespace heapsum::blame
