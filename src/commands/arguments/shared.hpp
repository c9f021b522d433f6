// SPDX-License-Identifier: Apache-2.0
// The flags that the commands beyond the core have in common, as in heapsum/options/common.hpp.
#pragma once

#include <string>

#include <heapsum/arguments/commands.hpp>

#include <heapsum/options/common.hpp>

namespace heapsum::options {

/// Adds the options of add_source and add_entry.
void add_program(CLI::App& command, programs::Wanted& into);
/// An option that is refused with a Javalite program.
void only_for_java(CLI::Option* option, const programs::Wanted& what);

/// No given option bounds the inputs or assumes something about them.
bool admits_all_calls(const CLI::App& command);
/// The same, apart from --assume-method and --unknown.
bool admits_all_walks(const CLI::App& command);
void use_lawful_elements(const CLI::App& command, programs::Wanted& into);
/// Returns the bounds that --bounds auto may raise. A scope says how large heaps are.
task::BoundKinds bounds_not_given(const CLI::App& command);
/// Of commands that run Java programs. `what`: what is replayed or run.
void add_replay(CLI::App& command, jvm::Trust& into, const programs::Wanted& program,
                const std::string& what);
void add_second_opinion(CLI::App& command, bool& into);
/// Of commands that look at every method of a class. `doing`: "Check".
void add_methods(CLI::App& command, task::Settings& how, std::string& of_class,
                 const std::string& doing, const std::string& otherwise = "the entry's class");

/// The flags of add_methods do not contradict each other or --entry.
void check_methods(const CLI::App& command, const task::Settings& how, const std::string& entry,
                   const std::string& of_class);
/// --nullable-by-default
void add_nullable(CLI::App& command, programs::Wanted& into);

}  // namespace heapsum::options
