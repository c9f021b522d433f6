// SPDX-License-Identifier: Apache-2.0
// The options of each command of the core. Each function adds them to a command of the parser, and says what they fill in.
#pragma once

#include <heapsum/options/options.hpp>

namespace CLI {
class App;
}

namespace heapsum::options {

/// Adds PROGRAM, and the options of the languages that it may be in.
using AddSource = void (*)(CLI::App& command, programs::Wanted& into);
/// The one for Javalite alone.
void add_file(CLI::App& command, programs::Wanted& into);

void add_run(CLI::App& run, Run& into, AddSource add_source);
void add_lower(CLI::App& lower, Lower& into, AddSource add_source);
void add_diff(CLI::App& diff, Diff& into, AddSource add_source);
void add_compare(CLI::App& compare, Compare& into, AddSource add_source);

// The results of these commands are generated from the parser itself.
void add_help(CLI::App& command, Texts& into);
void add_completion(CLI::App& completion, Texts& into);
void add_man(CLI::App& man, Texts& into);

}  // namespace heapsum::options
