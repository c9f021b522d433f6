// SPDX-License-Identifier: Apache-2.0
// Tells a length or a size from the other numbers with which code compares an index. It is evidence for labels, and proves nothing.
#pragma once

#include <cstdint>

#include <heapsum/analysis/data_flow.hpp>

namespace heapsum::blame {

/// An inclusive limit may be the last index.
enum class IndexLimit : std::uint8_t { inclusive, exclusive };

/// The value is from a method of the class. A constant or a field counts only if the class uses it as a length or counts with it.
bool may_be_size(const classfile::ClassFile& c, const analysis::ValueOrigin& value,
                 IndexLimit limit);

}  // namespace heapsum::blame
