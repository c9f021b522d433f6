// SPDX-License-Identifier: Apache-2.0
// Turns the record of a driver that ran on the concrete machine into the results and readings that a JVM would report.
#pragma once

#include <heapsum/calls/pool.hpp>
#include <heapsum/java/scenario.hpp>

namespace heapsum::testgen {

/// `record` is the array that the sequence's driver returned. It has the result of each statement after the setup. If the last
/// is an iterator, the results of its `hasNext` and `next` follow in turn.
jvm::TestRun results_in(const java::Object& record, const java::Heap& heap,
                        const calls::Sequence& sequence, callers::Api& api);

}  // namespace heapsum::testgen
