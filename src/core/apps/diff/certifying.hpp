// SPDX-License-Identifier: Apache-2.0
// diff --certify: explores the summary alone, and hands each path to the certifier.
#pragma once

#include "lock_step.hpp"

namespace heapsum::diff {

/// The program must have passed certify::keep_known_intrinsics. Of the settings, the progress and the certificate count.
Walked certified(const task::Task& task, const Settings& settings);

}  // namespace heapsum::diff
