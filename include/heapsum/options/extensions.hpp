// SPDX-License-Identifier: Apache-2.0
// The warning for an output file whose extension suggests another format than it gets.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace CLI {
class App;
}  // namespace CLI

namespace heapsum::options {

enum class DefaultFormat : std::uint8_t { text, html };

/// Warns unless an option has chosen the format. `formats` has the words that the command's --format takes.
void check_extension(const CLI::App& command, const std::string& file,
                     const std::vector<std::string>& formats, DefaultFormat usual);

}  // namespace heapsum::options
