// SPDX-License-Identifier: Apache-2.0
// The source of a class of JUnit tests.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace heapsum::java {

enum class JUnit : std::uint8_t { four, five };

struct TestMethod {
  std::string name{};
  std::vector<std::string> comment{};  // lines
  std::vector<std::string> statements{};
  int timeout_seconds = 0;  // 0: none
};

struct TestClass {
  /// Importing JUnit's annotation would hide a class Test of the package.
  enum class Imports : std::uint8_t { none, assertions, assertions_and_test };

  std::string name{};  // an internal name
  std::string comment{};
  JUnit version = JUnit::four;
  Imports imports = Imports::none;
  bool is_public = true;
  std::string annotation{};
  std::string before{};  // source between the opening brace and the tests
  std::vector<TestMethod> tests{};
  std::string after{};
};

std::string source_of(const TestClass& tests);
/// Returns the package declaration for the class with this internal name, and an empty line.
std::string package_lines(const std::string& name);

}  // namespace heapsum::java
