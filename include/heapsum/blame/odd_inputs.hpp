// SPDX-License-Identifier: Apache-2.0
// The rejections that only the input shows. They apply to code without a source, whose documentation may forbid that input.
#pragma once

#include <string_view>

#include <heapsum/drivers/drivers.hpp>
#include <heapsum/findings/check.hpp>

namespace heapsum::blame {

/// Returns the reason, or an empty string. The defect is in the method, and its input is the smallest that was found.
std::string_view rejection_by_input(const report::Defect& defect,
                                    const drivers::InputTraits& traits,
                                    const classfile::ClassFile& c, const classfile::Method& m);

}  // namespace heapsum::blame
