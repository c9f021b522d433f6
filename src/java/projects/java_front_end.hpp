// SPDX-License-Identifier: Apache-2.0
// The parts of Java as a programs::Language.
#pragma once

#include <heapsum/programs/input_files.hpp>
#include <heapsum/programs/target.hpp>

namespace heapsum::programs {

Target java_target(const Wanted& wanted, lower::Lowered lowered);

/// True for a folder, an archive, or what looks like the name of a package.
bool may_hold_classes(const std::string& name);
Result<Target, std::string> read_java(const Wanted& wanted, double timeout_seconds,
                                      const Probe& probe);
std::shared_ptr<const report::FrontEnd> java_front_end(const Target& target);
InputFiles java_input_files(const Wanted& wanted);
std::string described_jdk(const Wanted& wanted);

}  // namespace heapsum::programs
