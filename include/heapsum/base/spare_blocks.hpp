// SPDX-License-Identifier: Apache-2.0
// SpareBlocks<Size>: memory that a thread has just freed, for its next objects of that size. A step of the machine frees a frame and
// makes one; the general allocator took a fifth of the time of a concrete run. A thread keeps few blocks, and none after its end.
#pragma once

#include <cstddef>
#include <new>
#include <utility>

namespace heapsum {

template <std::size_t Size>
class SpareBlocks {
 public:
  [[nodiscard]] static void* take() {
    if (first_ == nullptr) return allocated();
    ++room_;
    return std::exchange(first_, first_->next);
  }

  /// Requires: `take` gave it.
  static void give(void* block) {
    if (room_ == 0) return ::operator delete(block);
    --room_;
    first_ = ::new (block) Block{first_};
  }

 private:
  struct Block {
    Block* next;
  };
  static_assert(Size >= sizeof(Block));
#ifdef __SANITIZE_ADDRESS__
  static constexpr std::size_t kMost = 0;  // the sanitizer must see each block freed
#else
  static constexpr std::size_t kMost = 256;
#endif

  /// There is room from the thread's first allocation to its end.
  struct Keeper {
    Keeper() { room_ = kMost; }
    ~Keeper() {
      while (first_ != nullptr) ::operator delete(std::exchange(first_, first_->next));
      room_ = 0;
    }
  };
  [[gnu::noinline]] static void* allocated() {
    static thread_local const Keeper keeper;
    return ::operator new(Size);
  }

  static constinit inline thread_local Block* first_ = nullptr;
  static constinit inline thread_local std::size_t room_ = 0;
};

}  // namespace heapsum
