// SPDX-License-Identifier: Apache-2.0
// The texts of -h, --help and --version.
#pragma once

#include <string>

#include <heapsum/options/commands.hpp>

namespace heapsum::options {

/// Of the whole parser. Gives what --help prints where `heapsum` is a command of it.
std::string help_of(const CLI::App& app);
/// Returns what -h prints.
std::string short_help_of(const CLI::App& app);
/// The commit of the build, or empty if it is not known. CMake generates the definition.
extern const char* const kCommit;

/// What --version prints.
std::string version();

}  // namespace heapsum::options
