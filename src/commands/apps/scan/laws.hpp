// SPDX-License-Identifier: Apache-2.0
// The search for broken laws, in both passes. A JVM shrinks each counterexample, gives its values, and replays it alone.
#pragma once

#include <heapsum/drivers/laws.hpp>

#include "concrete.hpp"

namespace heapsum::scan {

/// The failures have their calls and values, but no source location. The fuzzer has the classes of the laws.
Found search_laws(const ConcreteContext& context, const Search& search,
                  const check::Attempt& attempt);

/// A method that may have the fault.
struct NamedSuspect {
  std::string signature;  // "add(int,Object)"
  std::string meaning;    // that the law has assumed; it continues "it"
};
/// Returns the likeliest first. Requires: the defect is not located yet.
std::vector<NamedSuspect> suspects_of(const report::Defect& defect);

/// Says which law the defect breaks, and where.
void locate(report::Defect& defect, const drivers::LawCase& law, const std::string& subject = {});

}  // namespace heapsum::scan
