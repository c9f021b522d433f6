// SPDX-License-Identifier: Apache-2.0
#include "page.hpp"

#include <heapsum/apps/view/view.hpp>

namespace heapsum::cli {

std::vector<report::PageSource> sources_of(const programs::Targets& targets) {
  if (targets.methods.empty()) return {};
  return view::sources(targets.methods.front());
}

}  // namespace heapsum::cli
