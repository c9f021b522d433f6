// SPDX-License-Identifier: Apache-2.0
// The methods of a Javalite class as targets.
#pragma once

#include <string>

#include <heapsum/base/source.hpp>
#include <heapsum/projects/target_list.hpp>

namespace heapsum::programs {

/// Lists the entry, or the methods of a class.
Result<TargetList, std::string> javalite_targets(const Result<Source, std::string>& source,
                                                 const Wanted& wanted, const std::string& of_class);

}  // namespace heapsum::programs
