// SPDX-License-Identifier: Apache-2.0
// The parser of the command line, for any list of commands.
#pragma once

#include <cstddef>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/options/commands.hpp>

namespace heapsum::options {

/// A command as the parser offers it.
struct Offer {
  std::string name, text;
  std::function<void(CLI::App&)> add_options{};
  bool is_divided = false;  // into units of work, so it takes the options of Job
  std::string section{};    // of the help
};

/// What a program says of itself.
struct About {
  std::string start;        // where to begin, at the end of the help
  std::string hint{};       // for a command that it does not have
  std::string libraries{};  // the versions of those that the core lacks
};

struct Parsed {
  std::optional<std::size_t> command{};  // none: help, the version or a mistake was shown
  bool is_mistake = false;
  When color = When::automatic;  // of diagnostics
  Job job{};
};

/// Prints help, the version or the mistake itself. The commands are in the order of the help.
Parsed read(int argc, char** argv, const std::vector<Offer>& commands, const About& about);

}  // namespace heapsum::options
