// SPDX-License-Identifier: Apache-2.0
// A set of the constants of a small enum.
#pragma once

#include <initializer_list>

namespace heapsum::analysis {

template <typename Enum>
class Flags {
 public:
  constexpr Flags() = default;
  constexpr Flags(std::initializer_list<Enum> all) {
    for (const Enum one : all) bits_ |= 1U << static_cast<unsigned>(one);
  }
  static constexpr Flags all() {
    Flags every;
    every.bits_ = ~0U;
    return every;
  }

  [[nodiscard]] constexpr bool empty() const { return bits_ == 0; }
  [[nodiscard]] constexpr bool meets(Flags other) const { return (bits_ & other.bits_) != 0; }
  [[nodiscard]] constexpr bool has(Enum one) const { return meets({one}); }
  [[nodiscard]] constexpr Flags with(Flags more) const {
    more.bits_ |= bits_;
    return more;
  }
  [[nodiscard]] constexpr Flags without(Flags less) const {
    less.bits_ = bits_ & ~less.bits_;
    return less;
  }

 private:
  unsigned bits_ = 0;
};

}  // namespace heapsum::analysis
