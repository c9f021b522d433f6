// SPDX-License-Identifier: Apache-2.0
// A Javalite program that is no file: `wanted.program` is what messages call it. Otherwise as read.
#pragma once

#include <string>

#include <heapsum/base/result.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/programs/wanted.hpp>

namespace heapsum::programs {

Result<Target, std::string> read_text(std::string text, const Wanted& wanted);

}  // namespace heapsum::programs
