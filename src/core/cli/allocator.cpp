// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/allocator.hpp>

#include <algorithm>
#include <cstdint>
#include <limits>
#include <new>

#include <malloc.h>
#include <sys/mman.h>
#include <unistd.h>

#include <heapsum/base/address_space.hpp>

namespace heapsum::cli {

namespace {

constexpr int kMebibyte = 1 << 20;

/// glibc reserves 64 MB for the arena of each thread, and tries again at every allocation if that fails. Either can take the
/// room that another thread has just counted on for Z3, which then crashes.
void limit_arenas(std::uint64_t addresses) {
  constexpr std::uint64_t kRoomOfArena = 1U << 30U, kMostArenas = 1024;
  mallopt(M_ARENA_MAX,
          static_cast<int>(std::clamp<std::uint64_t>(addresses / kRoomOfArena, 1, kMostArenas)));
}

/// Page faults take a tenth of a short run. So the heap grows once in advance, and that part asks for huge pages.
void start_with_huge_pages() {
  constexpr int kStart = 60 * kMebibyte, kUsualPad = 128 << 10;
  // Any setting stops glibc from adapting these two, so they get the largest values that it would choose.
  mallopt(M_MMAP_THRESHOLD, 32 * kMebibyte);
  mallopt(M_TRIM_THRESHOLD, 64 * kMebibyte);
  mallopt(M_TOP_PAD, kStart);
  char* const begin = static_cast<char*>(sbrk(0));
  void* volatile block =
      ::operator new (std::size_t{2} * kUsualPad);  // volatile keeps the compiler from dropping it
  ::operator delete(block);
  madvise(begin, static_cast<std::size_t>(static_cast<char*>(sbrk(0)) - begin), MADV_HUGEPAGE);
  mallopt(M_TOP_PAD, kUsualPad);
}

}  // namespace

void tune_allocator() {
  if (const std::uint64_t addresses = address_space_left();
      addresses != std::numeric_limits<std::uint64_t>::max())
    limit_arenas(addresses);
  else
    start_with_huge_pages();
}

}  // namespace heapsum::cli
