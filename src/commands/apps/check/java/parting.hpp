// SPDX-License-Identifier: Apache-2.0
// Explains why a JVM did not reproduce a counterexample.
#pragma once

#include <string>

#include <heapsum/jvm/replay.hpp>

namespace heapsum::check {

/// Names the first line of the JVM's run that the concrete machine does not come to, as the end of a sentence. Empty if
/// there is none.
std::string parting(const syntax::Program& program, const jvm::Ending& end,
                    const semantics::InputHeap& input);

}  // namespace heapsum::check
