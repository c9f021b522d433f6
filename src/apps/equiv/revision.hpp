// SPDX-License-Identifier: Apache-2.0
// A file or folder as a Git revision has it. The repository, its index and its working tree stay as they are.
#pragma once

#include <memory>
#include <string>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/scratch.hpp>

namespace heapsum::equiv {

struct Checkout {
  cage::Scratch scratch;
  std::string path{};  // of the copy
};

/// The error is ready to print.
Result<std::shared_ptr<const Checkout>, std::string> checked_out(const std::string& revision,
                                                                 const std::string& path);

}  // namespace heapsum::equiv
