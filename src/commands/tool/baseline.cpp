// SPDX-License-Identifier: Apache-2.0
#include "baseline.hpp"

#include <heapsum/base/read_files.hpp>

#include <heapsum/cli/output_kinds.hpp>

namespace heapsum::cli {

Result<OutputPtr, std::string> open_new_baseline(const options::Labels& labels) {
  allow_update(labels.baseline);
  return open_output(labels.new_baseline, {}, baseline_output());
}

}  // namespace heapsum::cli
