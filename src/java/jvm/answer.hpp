// SPDX-License-Identifier: Apache-2.0
// The line with which the replay helper reports a call.
#pragma once

#include <string>

#include <heapsum/jvm/replay.hpp>

namespace heapsum::jvm {

/// Reads "threw p.C T.java:7 T.java:3 | T.java:2< T.java:3<T.java:2".
Ending read_answer(const std::string& answer);
/// Reverses java.net.URLEncoder.
std::string url_decoded(const std::string& word);

}  // namespace heapsum::jvm
