// SPDX-License-Identifier: Apache-2.0
// A second test of a refusal. The labels guess from the bytecode that the caller is to blame for a failure, and they lean towards
// that, so that `scan` reports few false bugs. Exit code 0 must not rest on a guess that the failing path contradicts.
#pragma once

#include "frontier.hpp"

namespace heapsum::closure {

/// The run of the call has thrown, not by a `throw` of the program, and has no argument that explains the exception.
bool has_blameless_arguments(World& world, const Run& run, const Move& call,
                             const report::Cause& cause, const analysis::Parameters& sources);

}  // namespace heapsum::closure
