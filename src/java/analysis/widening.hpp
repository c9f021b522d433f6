// SPDX-License-Identifier: Apache-2.0
// What declared types say about the objects of hidden classes. Unlike a trace of values, they do not depend on aliases.
#pragma once

#include <set>
#include <string_view>

#include <heapsum/analysis/code.hpp>

namespace heapsum::analysis {

/// Returns the own classes of which the code may pass, store or return a value under a type that callers can name.
std::set<std::string_view> widened_classes(Code& code);

}  // namespace heapsum::analysis
