// SPDX-License-Identifier: Apache-2.0
// The concrete pass: drivers run on a JVM in the sandbox. A failure that is to be shown is shrunk, and replayed alone.
#pragma once

#include <set>

#include <heapsum/jvm/fuzzer.hpp>

#include "methods.hpp"
#include "search.hpp"

namespace heapsum::scan {

struct ConcreteContext {
  const Group& group;
  const programs::Drivers& drivers;
  const Collection& collection;
  const std::set<report::Label>& shown;
  jvm::Fuzzer& fuzzer;
};

/// The attempt has the deadline, and the JVM for the replays.
Found run_concretely(const ConcreteContext& context, const Search& search,
                     const check::Attempt& attempt);

}  // namespace heapsum::scan
