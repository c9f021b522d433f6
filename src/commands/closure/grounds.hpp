// SPDX-License-Identifier: Apache-2.0
// The bounds and the trusted facts under which a claim of --inputs built holds, in the words of the report.
#pragma once

#include "bench.hpp"
#include "guards.hpp"
#include "record.hpp"

namespace heapsum::closure {

/// Both are as in Evidence.
struct Grounds {
  std::set<std::string> bounds{};
  std::set<report::TrustedFact> trusted{};
};
Grounds grounds_of(const Bench& bench, const Record& record, const Guards::Found& guards);

/// Returns the one among those bounds that is about arrays and collections as arguments.
std::string bound_of_containers(const LeftOut& left_out);

}  // namespace heapsum::closure
