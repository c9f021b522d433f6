// SPDX-License-Identifier: Apache-2.0
// The methods of a class or of a project, whose targets are made one by one, when they are asked for.
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <string>
#include <vector>

#include <heapsum/programs/target.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::programs {

/// Each method of a Javalite class with more than so many gets just the part of the program that it can call.
inline constexpr std::size_t kFewMethods = 100;

struct TargetList {
  using Made = TargetSupply::Made;

  std::string file{};  // as the user named it
  std::vector<Entry> methods{};
  std::vector<LeftOut> left_out{};
  std::set<Entry> speculative{};  // as in assumptions::HiddenEntry
  /// Returns the target of one of `methods`, or an error that is ready to print. Several threads may call it at once.
  std::function<Made(std::size_t, const lower::Demand&)> target{};
  std::shared_ptr<Project> project{};          // null: Javalite
  std::shared_ptr<JavaSubject> java{};         // of the first class; null: Javalite
  std::chrono::steady_clock::duration took{};  // to compile and list them
  std::vector<std::string> helpers{};  // Javalite: "C.m" that only an invariant of --keeps calls
  /// Javalite with --entry: lists all methods of a class of the same program.
  std::function<Result<TargetList, std::string>(const std::string&)> whole_class{};

  /// Returns the lowering of one method, for a supply. The list must outlive it.
  [[nodiscard]] TargetSupply::Lowering lowering_of(std::size_t at) const {
    return [this, at](const lower::Demand& demand) { return target(at, demand); };
  }
  /// It has several Java files, so an error in one method is not the end of all.
  [[nodiscard]] bool is_project() const { return project && !project->is_single(); }
};

/// Lists the methods that targets_of would make, or those of a project.
Result<TargetList, std::string> list_targets(const Wanted& wanted, const std::string& of_class,
                                             double timeout_seconds);

/// The same for a Javalite program that is no file: `wanted.program` is what messages call it.
Result<TargetList, std::string> list_targets_of_text(std::string text, const Wanted& wanted,
                                                     const std::string& of_class);

/// Makes all targets of the list within so many seconds, and refuses options that apply to none of them.
/// With `instructions`, Java is lowered only so far (lower/demand.hpp), unless such options need all code.
Result<Targets, std::string> all_targets(const TargetList& list, const Wanted& wanted,
                                         double timeout_seconds,
                                         std::optional<std::size_t> instructions = {});

/// Lists the one entry of a Javalite program.
TargetList list_of_entry(Target target);

/// Lists the methods of one of the project's files.
TargetList list_of(const std::shared_ptr<Project>& project, const std::string& file);

}  // namespace heapsum::programs
