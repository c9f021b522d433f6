// SPDX-License-Identifier: Apache-2.0
// The targets of a Java program, and those of all methods of a class. Errors are ready to print.
//
//   const auto all = programs::targets_of(wanted, "", 60);  // each method of a class
#pragma once

#include <chrono>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/lower/code_supply.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/programs/target.hpp>
#include <heapsum/projects/java_options.hpp>
#include <heapsum/projects/java_subject.hpp>

namespace heapsum::programs {

/// What lowering knows of a target beyond its program.
struct JavaOrigin {
  std::optional<lower::JavaNames> names{};
  std::optional<lower::Printing> printing{};      // where the program prints
  std::vector<lower::Unsupported> unsupported{};  // what ends paths
  lower::Deferred deferred{};                     // methods that were not lowered yet
};

/// Returns an empty one for a target of Javalite.
const JavaOrigin& java_origin(const Target& target);
/// Makes Java the target's language, and returns its origin for changes.
JavaOrigin& as_java(Target& target);
/// Returns a target without a program, which only names what was lowered.
Target outline_with(lower::JavaNames names);

inline const std::optional<lower::JavaNames>& java_of(const Target& target) {
  return java_origin(target).names;
}
inline const lower::Deferred& deferred_in(const Target& target) {
  return java_origin(target).deferred;
}
using TargetSupply = lower::CodeSupply<Target>;

/// A method of the class that cannot be started in.
struct LeftOut {
  std::string entry, why;
};

struct Targets {
  std::string file{};  // as the user named it
  std::vector<Target> methods{};
  std::vector<LeftOut> left_out{};
  std::shared_ptr<JavaSubject> java{};         // where they are Java
  std::chrono::steady_clock::duration took{};  // to compile and lower them all
};

/// The entry, else the methods of a class that have a body, in the order of the text. `of_class` is empty: the class
/// of the program's entry. Java is lowered within so many seconds; 0: no limit.
Result<Targets, std::string> targets_of(const Wanted& wanted, const std::string& of_class,
                                        double timeout_seconds);

/// What a Java program may be given that it does not know: objects of classes below an interface or abstract class of
/// which it has none, or only stubs. Sentences, or none.
std::vector<std::string> unknown_classes(const Target& target);

}  // namespace heapsum::programs
