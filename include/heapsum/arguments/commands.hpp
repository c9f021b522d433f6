// SPDX-License-Identifier: Apache-2.0
// The options of each command beyond the core, as in heapsum/options/commands.hpp.
#pragma once

#include <string>
#include <vector>

#include <heapsum/arguments/arguments.hpp>
#include <heapsum/options/commands.hpp>

namespace heapsum::options {

/// The AddSource for Javalite and Java.
void add_source(CLI::App& command, programs::Wanted& into);

/// As they are given, before Check::reports is made of them.
struct CheckFlags {
  std::vector<ReportWish> reports{};
  ReportKind format = ReportKind::text;
  std::string output{};
  bool quiet = false;
  bool are_raised = false;  // bounds
};

void add_check(CLI::App& check, Check& into, CheckFlags& flags);
void add_view(CLI::App& view, View& into, CheckFlags& flags);
void add_scan(CLI::App& command, Scan& into);
void add_equiv(CLI::App& command, Equiv& into);
void add_testgen(CLI::App& testgen, Testgen& into);
void add_enumerate(CLI::App& enumerate, Enumerate& into);
void add_sample(CLI::App& sample, Sample& into);
void add_prob(CLI::App& prob, Prob& into);
void add_effects(CLI::App& effects, Effects& into);
void add_contract(CLI::App& contract, Contract& into);
void add_show(CLI::App& show, Show& into);
void add_weave(CLI::App& command, Weave& into);
void add_java_library(CLI::App& command, JavaLibrary& into);

}  // namespace heapsum::options
