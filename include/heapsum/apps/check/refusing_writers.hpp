// SPDX-License-Identifier: Apache-2.0
// Tries the writers of a structure in the state in which its iterator has thrown (callers/writers.hpp).
#pragma once

#include <heapsum/apps/check/attempt.hpp>

namespace heapsum::check {

/// Returns the calls of a driver that has failed with these values, and the record of a writer that refuses that state too.
callers::Calls calls_of_failure(const drivers::Drivers& drivers, const drivers::Driver& driver,
                                const jvm::Draws& draws, const report::Defect& failure,
                                const Attempt& attempt);

}  // namespace heapsum::check
