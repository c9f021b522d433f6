// SPDX-License-Identifier: Apache-2.0
// A driver as data: statements with choices. A script is written out twice, with all its choices for javac, and with the
// choices of one counterexample for people.
#pragma once

#include <cstddef>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/programs/drivers.hpp>

namespace heapsum::programs {

inline constexpr int kMostRepeats = 40;

/// A parameter or local variable of the driver.
struct Slot {
  enum class Kind : std::uint8_t {
    parameter,
    variable,
    expression  // a variable that is used once; people see its value in its place
  };
  Kind kind;
  std::string type;  // as Java writes it
};

struct Statement;
using Block = std::vector<Statement>;

struct Statement {
  enum class Kind : std::uint8_t {
    assignment,  // slot = text
    action,      // text
    condition,   // the driver gives up unless text holds; people do not see it
    choice,      // the parameter `slot` selects an option, and the last if it is out of range
    repetition   // text runs for i from 1 to the parameter `slot`
  };
  Kind kind;
  std::string text{};  // Java, in which Script::use stands for slots
  std::size_t slot = 0;
  std::vector<Block> options{};
};

struct Script {
  std::vector<Slot> slots{};
  Block setup{};
  Block last{};  // the call of the method
  std::optional<std::size_t> receiver{};

  /// Returns the text that stands for a slot.
  static std::string use(std::size_t slot);
};

struct DriverLine {
  std::string text;
  bool is_optional;  // the driver still has its use if it gives up here instead
};

/// Returns the source of a class with the static method `main`.
std::vector<DriverLine> driver_source(const Script& script, const std::string& name);

std::vector<std::string> chosen_java(const Script& script, const java::Scenario& scenario,
                                     Notation notation);

}  // namespace heapsum::programs
