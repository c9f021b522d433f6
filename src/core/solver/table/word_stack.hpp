// SPDX-License-Identifier: Apache-2.0
// Storage for the bit vectors of a case table. It grows in chunks, so a large table is never copied.
#pragma once

#include <cstdint>
#include <vector>

#include "table/rows.hpp"

namespace heapsum::solver::table {

/// A formula's value in 64 rows. The bits of dead rows mean nothing.
struct Bits {
  Word holds = 0, fails = 0;
  [[nodiscard]] Word open() const { return ~(holds | fails); }
  /// Returns the value of one row in all 64 places.
  [[nodiscard]] Bits spread(std::uint32_t bit) const {
    return {0 - (holds >> bit & 1U), 0 - (fails >> bit & 1U)};
  }
};

inline constexpr Bits kAllHold{~Word{0}, 0}, kAllFail{0, ~Word{0}};

class WordStack {
 public:
  [[nodiscard]] std::uint32_t size() const { return size_; }
  /// Words above the size keep their values.
  void resize(std::uint32_t size) { size_ = size; }

  /// Makes room for `count` adjacent words at the top. It may raise the size, and invalidates pointers.
  void reserve(std::uint32_t count) {
    if (size_ % kChunk + count > kChunk) size_ += kChunk - size_ % kChunk;
    if (size_ / kChunk == chunks_.size()) chunks_.emplace_back(kChunk);
    if (size_ >= kChunk || chunks_[0].size() >= size_ + count) return;
    if (size_ > kFewWords) chunks_[0].reserve(kChunk);  // pages cost nothing until they are used
    chunks_[0].resize(size_ + count);
  }

  [[nodiscard]] const Bits* at(std::uint32_t i) const {
    return chunks_[i / kChunk].data() + i % kChunk;
  }
  Bits* top() { return chunks_[size_ / kChunk].data() + size_ % kChunk; }

 private:
  static constexpr std::uint32_t kChunk = 1U << 16U, kFewWords = 512;
  std::vector<std::vector<Bits>> chunks_{1};
  std::uint32_t size_ = 0;
};

}  // namespace heapsum::solver::table
