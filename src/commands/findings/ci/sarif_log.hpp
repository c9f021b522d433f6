// SPDX-License-Identifier: Apache-2.0
// The printer of SARIF 2.1.0, for all commands.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include <heapsum/findings/grounds.hpp>

namespace heapsum::report {

struct SarifLog {
  struct Location {
    std::string path;
    std::uint32_t line = 0, column = 0;
  };
  struct Step {
    Location at;
    std::string message;
  };
  struct Rule {
    std::string id, description;
  };
  /// Empty members are left out.
  struct Finding {
    std::string rule{}, kind{}, level{}, message{};
    std::optional<Location> at{};
    std::map<std::string, std::string> fingerprints{};
    std::vector<Step> flow{};
    std::string label{};
  };
  /// A reason why a method was not covered in full.
  struct Note {
    std::string entry, reason;
    bool is_warning;
  };

  std::string tool_version;
  const Grounds& grounds;
  bool has_columns = false;
  std::vector<Rule> rules{};
  std::vector<Finding> results{};
  std::vector<Note> notes{};
};

void write_sarif(const SarifLog& log, std::ostream& out);

}  // namespace heapsum::report
