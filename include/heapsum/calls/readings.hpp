// SPDX-License-Identifier: Apache-2.0
// The readings of a run in the words of its sequence, and the readings that two runs can be compared by.
#pragma once

#include <map>
#include <span>
#include <string>
#include <vector>

#include <heapsum/calls/pool.hpp>

namespace heapsum::calls {

/// Returns the readings that start from the run's result with this index, without a kCut.
std::span<const jvm::Reading> readings_of(const jvm::TestRun& run, std::size_t result);
/// Returns the hash of each kCut, by the index of its result.
std::map<std::size_t, std::int64_t> unread_in(const jvm::TestRun& run);
/// Returns the text of a value as a Java string has it between its quotes.
std::string text_of(const jvm::Seen& seen);
/// Replaces each "@2@" by the variable or the call of that result.
std::string in_java(std::string expression, const Sequence& sequence);
/// The reading advances an iterator or declares a variable, so later ones may need it.
bool prepares(const jvm::Reading& reading);

struct ReadingPair {
  const jvm::Reading *first, *second;
};

/// Pairs the readings of each result, as long as both runs evaluate the same expressions. Sharing is left out after the runs
/// have parted, since one may then lack a name for the shared object.
std::vector<ReadingPair> paired_readings(const jvm::TestRun& first, const jvm::TestRun& second);

}  // namespace heapsum::calls
