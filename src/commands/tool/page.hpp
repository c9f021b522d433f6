// SPDX-License-Identifier: Apache-2.0
// What a page says of the methods of a class.
#pragma once

#include <vector>

#include <heapsum/projects/targets.hpp>
#include <heapsum/report/page.hpp>

namespace heapsum::cli {

/// The file of the first method's.
std::vector<report::PageSource> sources_of(const programs::Targets& targets);

}  // namespace heapsum::cli
