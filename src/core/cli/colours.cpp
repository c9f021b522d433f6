// SPDX-License-Identifier: Apache-2.0
#include <heapsum/cli/colours.hpp>

#include <cstdlib>
#include <string_view>

#include <unistd.h>

namespace heapsum::cli {

bool is_dumb_terminal() {
  const char* terminal = std::getenv("TERM");
  return terminal != nullptr && std::string_view(terminal) == "dumb";
}

namespace {

bool is_color_terminal(int stream) {
  const char* forbidden = std::getenv("NO_COLOR");
  return (forbidden == nullptr || *forbidden == '\0') && isatty(stream) != 0 && !is_dumb_terminal();
}

bool are_diagnostics_colored = false;  // a property of standard error, of which a process has one

}  // namespace

bool in_color(options::When color, const std::string& output) {
  if (color != options::When::automatic) return color == options::When::always;
  return output.empty() && is_color_terminal(STDOUT_FILENO);
}

void color_diagnostics(options::When color) {
  are_diagnostics_colored = color == options::When::automatic ? is_color_terminal(STDERR_FILENO)
                                                              : color == options::When::always;
}

std::string highlighted(std::string diagnostic) {
  constexpr std::string_view kPlain = ": error: ", kRed = ": \x1b[1;31merror:\x1b[0m ";
  if (!are_diagnostics_colored) return diagnostic;
  for (std::size_t at = diagnostic.find(kPlain); at != std::string::npos;
       at = diagnostic.find(kPlain, at + kRed.size()))
    diagnostic.replace(at, kPlain.size(), kRed);
  return diagnostic;
}

}  // namespace heapsum::cli
