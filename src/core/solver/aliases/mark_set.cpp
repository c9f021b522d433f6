// SPDX-License-Identifier: Apache-2.0
#include "aliases/mark_set.hpp"

#include <algorithm>

namespace heapsum::solver::aliases {

/// The words of a set in either form. The first and the last one are not zero, unless the set is empty.
class MarkSet::Windows {
 public:
  explicit Windows(const MarkSet& set) : own_(set.bits()) {
    if (set.is_wide()) {
      first = set.first_window();
      end = first + set.window_count();
      words_ = set.block() + kHeader;
    } else if (!set.empty()) {
      first = set.window();
      end = first + 1;
    }
  }
  Windows(const Windows&) = delete;
  Windows& operator=(const Windows&) = delete;

  std::uint64_t operator[](std::uint32_t window) const { return words_[window - first]; }

  std::uint32_t first = 0, end = 0;

 private:
  std::uint64_t own_;
  const std::uint64_t* words_ = &own_;
};

MarkSet::MarkSet(std::uint32_t window, std::uint64_t bits)
    : code_(bits << kShift | std::uint64_t{window} << 1U | kEmpty) {
  if (window >= kWindowsInCode) allocate(*this, window, window + 1).front() = bits;
}

/// Requires that the set owns no block.
std::span<std::uint64_t> MarkSet::allocate(MarkSet& set, std::uint32_t first, std::uint32_t end) {
  auto* block = new std::uint64_t[kHeader + end - first]();
  block[kOwners] = 1;
  block[kRange] = std::uint64_t{end - first} << 32U | first;
  set.code_ = std::bit_cast<std::uint64_t>(block);
  return {block + kHeader, end - first};
}

void MarkSet::release() {
  if (--block()[kOwners] == 0) delete[] block();
}

std::uint32_t MarkSet::common_of_wide(const MarkSet& other) const {
  const Windows a(*this), b(other);
  for (std::uint32_t w = std::max(a.first, b.first); w < std::min(a.end, b.end); ++w)
    if ((a[w] & b[w]) != 0) return least(w, a[w] & b[w]);
  return guard::kAbsent;
}

bool MarkSet::includes_wide(const MarkSet& other) const {
  const Windows a(*this), b(other);
  if (b.first < a.first || b.end > a.end) return false;
  for (std::uint32_t w = b.end; w-- > b.first;)
    if ((b[w] & ~a[w]) != 0) return false;
  return true;
}

MarkSet MarkSet::with_wide(const MarkSet& other) const {
  if (includes(other)) return *this;
  if (other.includes(*this)) return other;
  const Windows a(*this), b(other);
  const std::uint32_t first = std::min(a.first, b.first);
  MarkSet both;
  const std::span<std::uint64_t> words = allocate(both, first, std::max(a.end, b.end));
  for (const Windows* part : {&a, &b})
    for (std::uint32_t w = part->first; w < part->end; ++w) words[w - first] |= (*part)[w];
  return both;
}

MarkSet MarkSet::without(const MarkSet& other) const {
  const Windows all(*this);
  const auto left = [&](std::uint32_t w) { return all[w] & ~other.bits_of(w); };
  std::uint32_t first = all.first, end = all.end;
  while (first < end && left(first) == 0) ++first;
  while (first < end && left(end - 1) == 0) --end;
  if (end - first <= 1) return first == end ? MarkSet() : MarkSet(first, left(first));
  MarkSet rest;
  const std::span<std::uint64_t> words = allocate(rest, first, end);
  for (std::uint32_t w = first; w < end; ++w) words[w - first] = left(w);
  return rest;
}

}  // namespace heapsum::solver::aliases
