// SPDX-License-Identifier: Apache-2.0
// What one search on a JVM hands to the next. `scan` and the pool keep the same, so they plan the same calls.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>

#include <heapsum/calls/schedule.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/jvm/fuzzer.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::calls {

/// The numbers with which a method can be called on a JVM.
enum class Numbers : std::uint8_t { any, small, none };

/// A method that gets stuck is tried with small numbers. One that is stuck again, waits or ends the JVM is left alone.
Numbers numbers_after(Numbers before, jvm::Fuzzed::End end);

/// The searches of one method.
struct Samples {
  std::uint32_t count = 0;
  Numbers numbers = Numbers::any;
  std::optional<drivers::DriverWish> prefix{};  // calls that built an object, for the solver

  /// Returns the wish of a further sample.
  drivers::DriverWish next(const programs::Entry& entry, const Round& round);
};

/// Returns the wish whose earlier calls have the values of the best run, and whose last calls are symbolic.
drivers::DriverWish after_prefix(drivers::DriverWish drawn, const jvm::Fuzzed& fuzzed);

/// The strings that took new branches. Later searches start from them, so a parser is not explored from the beginning for
/// each method and round.
class StringCorpus {
 public:
  /// A string that is found again counts as new.
  void add(const jvm::Strings& found);
  [[nodiscard]] jvm::Strings newest(std::size_t most) const;

 private:
  jvm::Strings strings_{};
};

}  // namespace heapsum::calls
