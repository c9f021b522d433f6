// SPDX-License-Identifier: Apache-2.0
// Writers for the grounds of a verdict.
#pragma once

#include <ostream>

#include <nlohmann/json.hpp>

#include <heapsum/findings/check.hpp>

namespace heapsum::report {

/// Writes the proved facts, by class.
void write_proved(const Grounds& grounds, std::ostream& out);
/// Methods that throw one exception themselves share a line.
std::vector<std::string> refusal_lines(const Grounds& grounds);
/// Writes what the safe methods of a Java program rest on. Writes nothing if no method is safe.
void write_trusted(const CheckFindings& findings, std::ostream& out);
/// Returns the object that JSON and SARIF reports have under "assumptions".
nlohmann::json to_json(const Grounds& grounds);
nlohmann::json to_json(const StateSearch& search);

}  // namespace heapsum::report
