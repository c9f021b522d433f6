// SPDX-License-Identifier: Apache-2.0
// An immutable set of marks (guard::TraceView::marks). It takes one word. Marks that are close to each other are in that word,
// and copies of a wider set share its block, so a closure of n terms needs no matrix of n² bits.
#pragma once

#include <bit>
#include <cstdint>
#include <span>
#include <utility>

#include <heapsum/guard/trace/entries.hpp>

namespace heapsum::solver::aliases {

class MarkSet {
 public:
  MarkSet() = default;
  static MarkSet only(std::uint32_t mark) {
    return {mark / kWindow, std::uint64_t{1} << mark % kWindow};
  }
  MarkSet(const MarkSet& other) : code_(other.code_) {
    if (is_wide()) ++block()[kOwners];
  }
  MarkSet(MarkSet&& other) noexcept : code_(std::exchange(other.code_, kEmpty)) {}
  MarkSet& operator=(MarkSet other) noexcept {
    std::swap(code_, other.code_);
    return *this;
  }
  ~MarkSet() {
    if (is_wide()) release();
  }

  [[nodiscard]] bool empty() const { return code_ == kEmpty; }
  /// Returns the least mark that both sets have, or kAbsent.
  [[nodiscard]] std::uint32_t common(const MarkSet& other) const {
    if (is_wide()) return common_of_wide(other);
    const std::uint64_t both = bits() & other.bits_of(window());
    return both == 0 ? guard::kAbsent : least(window(), both);
  }
  [[nodiscard]] bool intersects(const MarkSet& other) const {
    return common(other) != guard::kAbsent;
  }
  [[nodiscard]] bool includes(const MarkSet& other) const {
    if (other.is_wide()) return code_ == other.code_ || includes_wide(other);
    return (other.bits() & ~bits_of(other.window())) == 0;
  }
  [[nodiscard]] MarkSet with(const MarkSet& other) const {
    if (is_wide() || other.is_wide() || window() != other.window()) return with_wide(other);
    MarkSet both;
    both.code_ = code_ | other.code_;
    return both;
  }
  [[nodiscard]] MarkSet without(const MarkSet& other) const;

 private:
  // An odd code has the marks of one window in its high bits, and below them the window's number. An even code is the address of a
  // block, which has a header and then a word for each window from the first to the last.
  static constexpr std::uint32_t kWindow = 56, kShift = 64 - kWindow;
  static constexpr std::uint32_t kWindowsInCode = 1U << (kShift - 1);
  static constexpr std::uint64_t kEmpty = 1;
  static constexpr std::size_t kOwners = 0, kRange = 1, kHeader = 2;
  class Windows;

  MarkSet(std::uint32_t window, std::uint64_t bits);
  static std::span<std::uint64_t> allocate(MarkSet& set, std::uint32_t first, std::uint32_t end);
  void release();

  static std::uint32_t least(std::uint32_t window, std::uint64_t bits) {
    return window * kWindow + static_cast<std::uint32_t>(std::countr_zero(bits));
  }
  [[nodiscard]] bool is_wide() const { return code_ % 2 == 0; }
  [[nodiscard]] std::uint64_t* block() const { return std::bit_cast<std::uint64_t*>(code_); }
  [[nodiscard]] std::uint64_t bits() const { return code_ >> kShift; }
  [[nodiscard]] std::uint32_t window() const {
    return static_cast<std::uint32_t>(code_ / 2 % kWindowsInCode);
  }
  [[nodiscard]] std::uint32_t first_window() const {
    return static_cast<std::uint32_t>(block()[kRange]);
  }
  [[nodiscard]] std::uint32_t window_count() const {
    return static_cast<std::uint32_t>(block()[kRange] >> 32U);
  }
  [[nodiscard]] std::uint64_t bits_of(std::uint32_t w) const {
    if (!is_wide()) return w == window() ? bits() : 0;
    const std::uint32_t index = w - first_window();  // it wraps if w is before the first
    return index < window_count() ? block()[kHeader + index] : 0;
  }
  [[nodiscard]] std::uint32_t common_of_wide(const MarkSet& other) const;
  [[nodiscard]] bool includes_wide(const MarkSet& other) const;
  [[nodiscard]] MarkSet with_wide(const MarkSet& other) const;

  std::uint64_t code_ = kEmpty;
};

}  // namespace heapsum::solver::aliases
