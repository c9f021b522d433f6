// SPDX-License-Identifier: Apache-2.0
// The options of commands that take a whole Java project.
#pragma once

#include <CLI/CLI.hpp>

#include <heapsum/programs/wanted.hpp>

namespace heapsum::options {

/// After add_program or add_source: further targets, --include, --exclude and --class-path-file.
void add_project(CLI::App& command, programs::Wanted& into);

}  // namespace heapsum::options
