// SPDX-License-Identifier: Apache-2.0
// A file or folder as a Git revision has it. The repository, its index and its working tree stay as they are.
#pragma once

#include <memory>
#include <string>

#include <heapsum/apps/equiv/equiv.hpp>
#include <heapsum/base/result.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/projects/build_sources.hpp>

namespace heapsum::equiv {

struct Checkout {
  std::shared_ptr<const cage::Scratch> scratch{};  // has the old files
  Sources sources{};                       // the old version uses no source of the working tree
  std::vector<programs::BuildGap> gaps{};  // of both versions
};

/// Resolves the revision of `given`. Rank 0 shares the files with the helpers of the job. The error is ready to print.
Result<Checkout, std::string> checked_out(const Sources& given, cluster::Job* job);

}  // namespace heapsum::equiv
