// SPDX-License-Identifier: Apache-2.0
// A temporary folder for work that cannot go on without one.
#pragma once

#include <utility>

#include <heapsum/base/files.hpp>
#include <heapsum/cage/scratch.hpp>

namespace heapsum::cage {

/// Throws a WriteFailure.
inline Scratch temporary_folder() {
  auto scratch = Scratch::make();
  if (!scratch) throw WriteFailure("TMPDIR", scratch.error());
  return std::move(scratch).value();
}

}  // namespace heapsum::cage
