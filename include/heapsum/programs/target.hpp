// SPDX-License-Identifier: Apache-2.0
// From what is wanted to targets: a program with one entry method each. Errors are ready to print.
//
//   const auto target = programs::read(wanted, 60);         // the entry that is wanted
#pragma once

#include <chrono>
#include <functional>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/base/source.hpp>
#include <heapsum/programs/contract_facts.hpp>
#include <heapsum/programs/wanted.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/syntax/ast.hpp>
#include <heapsum/syntax/question.hpp>

namespace heapsum::programs {

/// A clause of a contract: a line of the program, and where the user wrote it.
struct ClausePlace {
  std::string file;
  std::uint32_t line;  // in the program
  Place place;
  std::string text;
  std::string written_in;  // `file`, or a specification file
};

struct Target {
  std::string file{};  // as the user named it
  syntax::Program program;
  std::shared_ptr<const syntax::Program>
      code{};  // where methods are run by their contract: the same with their own bodies
  std::vector<std::string> assumed{};      // those invariants that say something of the entry
  std::vector<std::string> in_regions{};   // fields and parameters that are in regions
  OfLanguage origin{};                     // of a program that was translated
  std::vector<std::string> not_checked{};  // of the entry's contract
  ContractFacts contracts{};
  std::vector<ClausePlace> clauses{};          // of all contracts of the source
  std::chrono::steady_clock::duration took{};  // to compile and lower a Java program
  Purpose purpose = Purpose::run;              // of a Java program
  std::string encoding{};                      // of the source of a Java program
  std::optional<syntax::Question> question{};

  /// Returns the source language of the program. The target must outlive it.
  [[nodiscard]] std::shared_ptr<const report::FrontEnd> front_end() const;
};

/// Explores a program with deferred methods. It returns where paths met unsupported code or tested a class; nothing if unsure.
using Probe = std::function<std::optional<std::set<syntax::ExprId>>(const Target&)>;

/// The entry that is wanted, else the program's own. Java is lowered within so many seconds; 0: no limit.
/// With a probe, it is lowered on demand.
Result<Target, std::string> read(const Wanted& wanted, double timeout_seconds,
                                 const Probe& probe = {});

/// Returns the target with Javalite as its front end, so that reports leave nothing of a lowered program out.
Target as_javalite(Target target);

}  // namespace heapsum::programs
