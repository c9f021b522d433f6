// SPDX-License-Identifier: Apache-2.0
// Sources whose methods say by their names what check must find.
#pragma once

#include <string>

#include "java/java_tests.hpp"

namespace heapsum::testing {

/// A method with Wrong in its name is a violation, one with Open is inconclusive, and each other one is neither.
inline void expect_named_verdicts(const nlohmann::json& found, std::size_t at_least) {
  ASSERT_TRUE(found.is_object());
  EXPECT_GE(found["methods"].size(), at_least) << found["methods"].dump(1);
  for (const nlohmann::json& m : found["methods"]) {
    const std::string entry = m["entry"];
    const std::string method = entry.substr(entry.rfind('.'));
    const bool is_wrong = method.contains("Wrong");
    const bool is_open = method.contains("Open");
    EXPECT_EQ(m["verdict"] == "violation", is_wrong) << m.dump(1);
    EXPECT_EQ(m["verdict"] == "inconclusive", is_open) << m.dump(1);
  }
}

inline nlohmann::json checked_within_bounds(const std::string& source) {
  return checked_java(source,
                      {"--accept", "k,unwind,arrays", "--bounds", "fixed", "--induction", "off"});
}

}  // namespace heapsum::testing
