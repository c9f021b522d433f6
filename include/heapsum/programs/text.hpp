// SPDX-License-Identifier: Apache-2.0
// A Javalite program that is no file: `wanted.program` is what messages call it. Otherwise as read and list_targets.
#pragma once

#include <string>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/target_list.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

Result<Target, std::string> read_text(std::string text, const Wanted& wanted);
Result<TargetList, std::string> list_targets_of_text(std::string text, const Wanted& wanted,
                                                     const std::string& of_class);

}  // namespace heapsum::programs
