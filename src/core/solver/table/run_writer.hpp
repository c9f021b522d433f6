// SPDX-License-Identifier: Apache-2.0
// Writes runs of rows with equal truth, from left to right. A run lasts until the next begins, so it costs a few word operations
// and no branch on its value or length.
#pragma once

#include <span>

#include "table/word_stack.hpp"

namespace heapsum::solver::table {

class RunWriter {
 public:
  /// The rows before `first` keep their values.
  RunWriter(std::span<Bits> words, Row first)
      : words_(words), at_(first / kWordBits), holds_(words[at_].holds), fails_(words[at_].fails) {}

  [[nodiscard]] Bits word(std::size_t w) const {
    if (w < at_) return words_[w];
    return w == at_ ? Bits{holds_, fails_} : rest_of_run();
  }

  /// `value` is the same in all 64 places.
  void begin_run(Row first, Bits value) {
    advance_to(first / kWordBits);
    const Word rest = ~Word{0} << first % kWordBits;
    holds_ ^= (holds_ ^ value.holds) & rest;
    fails_ ^= (fails_ ^ value.fails) & rest;
  }

  /// Continues the last run to the end.
  void finish() { advance_to(words_.size()); }

 private:
  [[nodiscard]] Bits rest_of_run() const { return Bits{holds_, fails_}.spread(kWordBits - 1); }

  void advance_to(std::size_t w) {
    for (; at_ < w; ++at_) {
      words_[at_] = {holds_, fails_};
      const Bits next = rest_of_run();
      holds_ = next.holds;
      fails_ = next.fails;
    }
  }

  std::span<Bits> words_;
  std::size_t at_;
  Word holds_, fails_;  // of the word at_, which is stored when it is complete
};

}  // namespace heapsum::solver::table
