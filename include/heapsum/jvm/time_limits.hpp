// SPDX-License-Identifier: Apache-2.0
// The wall-clock limits that have cut runs on a JVM. Such a cut may change a label or hide a failure, and another run may not
// have it, so each report names them. Any thread may call these.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace heapsum::jvm {

enum class RunKind : std::uint8_t { replay, seeded_calls };

enum class TimeLimit : std::uint8_t {
  timeout,    // --timeout, or a pass's share of it
  interrupt,  // a signal
  waiting,    // the call sleeps or waits
  silence,    // the JVM has not answered long after the limit of the call
  campaign    // the longest time for one series of seeded calls
};

void note_cut(RunKind run, TimeLimit limit);
/// Notes a limit other than time, which the same reports name.
void note_cut(std::string sentence);
/// Returns a sentence for each kind of cut in this process since the last call.
std::vector<std::string> take_cuts();

}  // namespace heapsum::jvm
