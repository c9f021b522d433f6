// SPDX-License-Identifier: Apache-2.0
// Writers for the grounds of a verdict.
#pragma once

#include <nlohmann/json.hpp>

#include <heapsum/findings/check.hpp>
#include <heapsum/report/statements.hpp>

namespace heapsum::report {

/// Returns the proved facts, by class.
Statements proved_facts(const Grounds& grounds);
/// Methods that throw one exception themselves share a line.
std::vector<std::string> refusal_lines(const Grounds& grounds);
/// Returns what the safe methods of a Java program rest on, or nothing if no method is safe.
Statements trusted_facts(const CheckFindings& findings);
/// Returns the object that JSON and SARIF reports have under "assumptions".
nlohmann::json to_json(const Grounds& grounds);
nlohmann::json to_json(const StateSearch& search);

}  // namespace heapsum::report
