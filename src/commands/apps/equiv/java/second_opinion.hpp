// SPDX-License-Identifier: Apache-2.0
// The second opinion on a pair: a JVM runs the class files of both versions on the inputs of task/samples.hpp.
#pragma once

#include "attempt.hpp"

namespace heapsum::equiv {

/// Adds the first difference to an attempt that has none, if the settings ask for an opinion. The task is about `pair.before`.
Attempt with_second_opinion(Attempt attempt, const Pair& pair, const task::Task& task,
                            const Context& context);

inline bool wants_second_opinion(const Settings& settings) {
  return settings.has_second_opinion && settings.trust == jvm::Trust::caged;
}

}  // namespace heapsum::equiv
