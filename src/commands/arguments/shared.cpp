// SPDX-License-Identifier: Apache-2.0
#include "shared.hpp"

#include <algorithm>
#include <cstdlib>

namespace heapsum::options {

task::BoundKinds bounds_not_given(const CLI::App& command) {
  const auto is_given = [&](const char* name) { return command.count(name) > 0; };
  return {.heaps = !is_given("--k") && !is_given("--scope"),
          .rounds = !is_given("--unwind"),
          .arrays = !is_given("--max-array-length")};
}

void add_replay(CLI::App& command, jvm::Trust& into, const programs::Wanted& program,
                const std::string& what) {
  static const std::map<std::string, jvm::Trust> kTrust{
      {"caged", jvm::Trust::caged}, {"off", jvm::Trust::off}, {"trusted", jvm::Trust::trusted}};
  CLI::Option* replay = add_choice(
      command, "--replay", into, kTrust,
      ("Choose how the " + what +
       " of a Java program run on a JVM (default caged)\ncaged: in a sandbox, without access to "
       "files, network or processes\noff: not at all\ntrusted: without the sandbox")
          .c_str());
  only_for_java(replay, program);
}

namespace {

bool has_any_of(const CLI::App& command, std::initializer_list<const char*> names) {
  return std::ranges::any_of(names, [&](const char* name) {
    const CLI::Option* option = command.get_option_no_throw(name);
    return option != nullptr && !option->empty();
  });
}

}  // namespace

bool admits_all_calls(const CLI::App& command) {
  return admits_all_walks(command) && !has_any_of(command, {"--assume-method", "--unknown"});
}

bool admits_all_walks(const CLI::App& command) {
  return !has_any_of(
      command,
      {"--region", "--implementation", "--no-symbolic-null", "--no-symbolic-alias", "--by-contract",
       "--modular", "--k", "--scope", "--unwind", "--max-array-length", "--max-string-length",
       "--bounds", "--call-depth", "--branch-bound", "--max-pc", "--profile"});
}

void add_second_opinion(CLI::App& command, bool& into) {
  static const std::map<std::string, bool> kOpinion{{"on", true}, {"off", false}};
  const char* preset = std::getenv("HEAPSUM_SECOND_OPINION");
  into = preset == nullptr || std::string_view(preset) != "off";
  add_choice(command, "--second-opinion", into, kOpinion,
             "Also run each Java method on a few inputs in the sandbox (default: on, unless "
             "HEAPSUM_SECOND_OPINION is off)");
}

void add_methods(CLI::App& command, task::Settings& how, std::string& of_class,
                 const std::string& doing, const std::string& otherwise) {
  add_text(command, "--class", of_class,
           fmt::format("{} all methods of class C (default: {})", doing, otherwise), "C");
  add_mode(command, how.mode, Modes::symbolic);
  add_sets(command, how);
  add_whole(command, "-j,--jobs", how.jobs, "Work on N methods in parallel; the result is the same",
            kJobs);
}

void check_methods(const CLI::App& command, const task::Settings& how, const std::string& entry,
                   const std::string& of_class) {
  if (how.mode.policy == semantics::PolicyName::concrete)
    throw CLI::ValidationError(fmt::format(
        "--mode: {} needs a symbolic mode; use run for a concrete run", command.get_name()));
  if (!entry.empty() && !of_class.empty())
    throw CLI::ValidationError("--entry and --class exclude each other");
}

}  // namespace heapsum::options
