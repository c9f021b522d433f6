// SPDX-License-Identifier: Apache-2.0
// Z3 may end the process when it runs out of address space: it throws where nothing may be thrown. So it is not asked where
// little is left.
#pragma once

#include <cstdint>
#include <memory>
#include <mutex>
#include <new>

#include <z3++.h>

#include <heapsum/base/address_space.hpp>

namespace heapsum::solver {

/// Bytes of address space that Z3 needs for a new context, and for a query.
inline constexpr std::uint64_t kRoomForContext = 64U << 20U, kRoomForQuery = 24U << 20U;

/// Throws std::bad_alloc if there is no room for a context. Z3's C++ interface would use a null pointer.
class Context {
 public:
  Context() {
    // No other thread's context may take the room between the test and the allocation.
    static std::mutex one_at_a_time;
    const std::scoped_lock lock(one_at_a_time);
    if (address_space_left() < kRoomForContext) throw std::bad_alloc();
    context_ = std::make_unique<z3::context>();
  }
  z3::context& operator*() { return *context_; }

 private:
  std::unique_ptr<z3::context> context_;
};

}  // namespace heapsum::solver
