// SPDX-License-Identifier: Apache-2.0
// The list of front ends: Java where this build has it, and else Javalite.
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/base/edition.hpp>
#include <heapsum/programs/input_files.hpp>

#include "java_front_end.hpp"
#include "read.hpp"

namespace heapsum::programs {

bool may_be_java(const std::string& program) {
  if constexpr (kIsFullBuild) return is_java(program) || may_hold_classes(program);
  return is_java(program);
}

Result<Target, std::string> read(const Wanted& wanted, double timeout_seconds, const Probe& probe) {
  if (!is_java(wanted.program)) return read_javalite(wanted);
  if constexpr (kIsFullBuild) return read_java(wanted, timeout_seconds, probe);
  return Failure{
      fmt::format("{}: error: is a Java program\n  hint: {}\n", wanted.program, kHintOfCoreBuild)};
}

std::shared_ptr<const report::FrontEnd> Target::front_end() const {
  if constexpr (kIsFullBuild)
    if (java) return java_front_end(*this);
  return std::make_shared<const report::FrontEnd>(program);
}

Target as_javalite(Target target) {
  for (std::string& reason : target.front_end()->missing_inputs())
    target.not_checked.push_back(std::move(reason));
  target.java.reset();
  return target;
}

InputFiles input_files(const Wanted& wanted) {
  if constexpr (kIsFullBuild)
    if (may_be_java(wanted.program)) return java_input_files(wanted);
  if (std::error_code missing; !std::filesystem::is_regular_file(wanted.program, missing))
    return {};
  return {{std::filesystem::absolute(wanted.program).lexically_normal().string()}};
}

std::string jdk_of(const Wanted& wanted) {
  if constexpr (kIsFullBuild)
    if (may_be_java(wanted.program)) return described_jdk(wanted);
  return {};
}

}  // namespace heapsum::programs
