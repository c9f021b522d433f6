// SPDX-License-Identifier: Apache-2.0
// Drivers: generated programs that build a method's receiver and arguments as a caller has to, and then call the method. Their
// parameters select the constructors, factories and calls, and supply the numbers and strings. So what fails in a driver fails
// for a caller (docs/decisions/0013-calls-that-lead-to-a-defect.md).
//
// A driver starts with fresh static fields. It returns true after the call, and false if building the input fails.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/java/scenario.hpp>
#include <heapsum/programs/api.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

/// The name of each driver's class and source file begins with this.
inline constexpr std::string_view kDriver = "HeapsumDriver";

struct DriverWish {
  std::string owner, method;  // "p/C" and "m(I)V"
  std::size_t calls = 0;      // that change the input between its construction and the method
  bool is_repeated = false;   // the one call is made up to 40 times
};

enum class Notation : std::uint8_t {
  statements,  // "Stack stack = new Stack(1);", "stack.pop();"
  calls        // "new Stack(1)", "pop()"
};

class Drivers {
 public:
  /// Compiles the drivers in one run of javac, or in a few if it refuses some. Fails, in a sentence, if javac cannot run.
  static Result<std::unique_ptr<Drivers>, std::string> make(Api& api, const JavaPlace& place,
                                                            const std::vector<DriverWish>& wishes,
                                                            const cage::Patience& patience);
  Drivers(const Drivers&) = delete;
  Drivers& operator=(const Drivers&) = delete;
  ~Drivers();

  /// Failures at the lines of these clauses are those of contracts.
  void use_clauses(std::vector<ClausePlace> clauses);
  /// Says why a wish has no driver; empty if it has one.
  [[nodiscard]] const std::string& obstacle(std::size_t wish) const;
  /// Several threads may call it at once. The target's program grows while it runs (lower/store.hpp), so it serves one
  /// thread and cannot be copied.
  [[nodiscard]] std::shared_ptr<const Target> target(std::size_t wish) const;

  /// Returns the Java that the driver executes in the scenario. It is written for the package of the method's class.
  [[nodiscard]] std::vector<std::string> java(std::size_t wish, const java::Scenario& scenario,
                                              Notation notation) const;
  /// The class path with the drivers.
  [[nodiscard]] const JavaPlace& place() const;

 private:
  struct Content;
  explicit Drivers(std::unique_ptr<Content> content);

  std::unique_ptr<Content> content_;
};

}  // namespace heapsum::programs
