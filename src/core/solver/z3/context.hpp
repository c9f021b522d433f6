// SPDX-License-Identifier: Apache-2.0
// The context of a session with Z3.
#pragma once

#include <memory>

#include <heapsum/solver/z3_context.hpp>

#include "z3/shared_context.hpp"

namespace heapsum::solver {

/// Returns a context of its own if `shared` is null.
inline std::shared_ptr<Context> context_of(SharedContext* shared) {
  std::shared_ptr<Context> context = shared == nullptr ? nullptr : shared->lock();
  if (!context) context = std::make_shared<Context>();
  if (shared != nullptr) *shared = context;
  return context;
}

}  // namespace heapsum::solver
