// SPDX-License-Identifier: Apache-2.0
// Z3 may end the process when it runs out of address space: it throws where nothing may be thrown. So it is not asked where
// little is left.
#pragma once

#include <cstdint>
#include <memory>
#include <new>
#include <type_traits>

#include <z3++.h>

namespace heapsum::solver {

/// Bytes of address space that Z3 needs for a new context, and for a query.
inline constexpr std::uint64_t kRoomForContext = 64U << 20U, kRoomForQuery = 24U << 20U;

/// Throws std::bad_alloc if Z3 gives no context. Z3's C++ interface would use the null pointer.
class Context {
 public:
  Context() : raw_(made()), scope_(raw_.get()) {}
  z3::context& operator*() { return scope_(); }

 private:
  struct Delete {
    void operator()(Z3_context c) const { Z3_del_context(c); }
    void operator()(Z3_config c) const { Z3_del_config(c); }
  };
  using Raw = std::unique_ptr<std::remove_pointer_t<Z3_context>, Delete>;
  using Config = std::unique_ptr<std::remove_pointer_t<Z3_config>, Delete>;

  static Raw made() {
    const Config config(Z3_mk_config());
    Raw context(config ? Z3_mk_context_rc(config.get()) : nullptr);
    if (!context) throw std::bad_alloc();
    return context;
  }

  Raw raw_;
  z3::scoped_context scope_;
};

}  // namespace heapsum::solver
