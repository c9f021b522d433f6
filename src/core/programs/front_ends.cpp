// SPDX-License-Identifier: Apache-2.0
// Chooses the front end of a program: that of the language which is wanted, and else Javalite's.
#include <filesystem>

#include <fmt/format.h>

#include <heapsum/programs/language.hpp>

#include <heapsum/programs/read.hpp>

namespace heapsum::programs {
namespace {

/// Returns null for a program of Javalite.
const Language* language_of(const Wanted& wanted) {
  const Language* language = wanted.options.language;
  return language != nullptr && language->may_name(wanted.program) ? language : nullptr;
}

}  // namespace

Result<Target, std::string> read(const Wanted& wanted, double timeout_seconds, const Probe& probe) {
  if (!is_java(wanted.program)) return read_javalite(wanted);
  if (const Language* language = language_of(wanted))
    return language->read(wanted, timeout_seconds, probe);
  return Failure{
      fmt::format("{}: error: is a Java program\n  hint: {}\n", wanted.program, kHintOfCoreBuild)};
}

std::shared_ptr<const report::FrontEnd> Target::front_end() const {
  if (origin.language != nullptr) return origin.language->front_end(*this);
  return std::make_shared<const report::FrontEnd>(program);
}

Target as_javalite(Target target) {
  for (std::string& reason : target.front_end()->missing_inputs())
    target.not_checked.push_back(std::move(reason));
  target.origin = {};
  return target;
}

bool reads_contracts(const Wanted& wanted) {
  if (!is_java(wanted.program)) return true;
  const Language* language = language_of(wanted);
  return language != nullptr && language->reads_contracts(wanted);
}

InputFiles input_files(const Wanted& wanted) {
  if (const Language* language = language_of(wanted)) return language->input_files(wanted);
  if (std::error_code missing; !std::filesystem::is_regular_file(wanted.program, missing))
    return {};
  return {{std::filesystem::absolute(wanted.program).lexically_normal().string()}};
}

std::string jdk_of(const Wanted& wanted) {
  const Language* language = language_of(wanted);
  return language != nullptr ? language->library_of(wanted) : "";
}

}  // namespace heapsum::programs
