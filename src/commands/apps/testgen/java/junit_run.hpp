// SPDX-License-Identifier: Apache-2.0
// Generated tests, compiled by javac and run by JUnit.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include "junit.hpp"

namespace heapsum::testgen {

struct JUnitRun {
  std::size_t ran = 0;
  std::map<std::string, std::string> failed;      // by test: what JUnit says of it, on one line
  std::map<std::string, std::string> unsteady{};  // by test: why it ends differently in two runs
};

/// `several`: JUnit runs once for each order of Set.of and Map.of in heapsum/jvm/orders.hpp.
enum class Orders : std::uint8_t { any, several };

struct JUnitTrouble {
  std::string message;
  bool is_of_source = false;                     // the tests do not compile
  std::map<std::string, std::string> refused{};  // by test: what javac says of it
};

/// The sources are below the settings' folder. Fails where there is no JUnit or no cage, where they do not compile, or
/// where JUnit does not run them all.
Result<JUnitRun, JUnitTrouble> run_junit(const programs::JavaPlace& java,
                                         const std::vector<SourceFile>& files,
                                         const Settings& settings, Orders orders);

}  // namespace heapsum::testgen
