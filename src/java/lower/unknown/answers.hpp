// SPDX-License-Identifier: Apache-2.0
// Methods that answer anything: those of tools for verification that people call in their programs, and those that the user names.
// What the calls of one answer is a list of the input, whose beginning is a static field, so that inputs, replays and tests have it
// as they have any object.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "made/stubs.hpp"
#include "purpose.hpp"

namespace heapsum::lower {

class Answers : Part {
 public:
  Answers(const Part& part, SharedObjects& shared, Stubs& stubs)
      : Part(part), shared_(shared), stubs_(stubs) {}

  /// Methods that a pattern names answer anything too.
  void also(std::vector<std::string> patterns) { patterns_ = std::move(patterns); }
  [[nodiscard]] const std::vector<std::string>& added_patterns() const { return patterns_; }
  [[nodiscard]] bool is_unknown(const MethodPlace& place) const;
  /// What the method does where it answers anything, in Javalite with things of Java in braces.
  std::optional<std::string> text(const MethodPlace& place);
  /// Those that are called.
  [[nodiscard]] const std::vector<JavaNames::Unknown>& asked() const { return asked_; }

 private:
  [[nodiscard]] Purpose purpose() const;
  std::optional<std::string> special_model(const MethodPlace& place);
  std::string next(const MethodPlace& place);
  const std::string& list_of(const MethodPlace& place);

  SharedObjects& shared_;
  Stubs& stubs_;
  std::vector<std::string> patterns_{};
  std::map<std::string, std::string> lists_{};  // classes, by method
  std::vector<JavaNames::Unknown> asked_{};
};

}  // namespace heapsum::lower
