// SPDX-License-Identifier: Apache-2.0
// The call sequences of programs/sequences.hpp that both versions can run, as a subject.
#pragma once

#include "pairs.hpp"

namespace heapsum::equiv {

struct CalledVersions {
  const ClassFiles& files;
  const MergedClasses& merged;  // outlives the subject
  callers::Api& api;            // of the old version
};

inline std::string name_of_sequences(const std::string& of) {
  return classfile::java_name(of) + " (call sequences)";
}

Subject sequences_of(const CalledVersions& versions, const CallsWish& wish, std::size_t calls);

}  // namespace heapsum::equiv
