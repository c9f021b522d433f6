// SPDX-License-Identifier: Apache-2.0
// The knowledge that `check` takes from `scan`: the bugs that call sequences reach, and the defects that a baseline has.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/findings/check.hpp>
#include <heapsum/jvm/fuzzer.hpp>
#include <heapsum/jvm/replay.hpp>
#include <heapsum/projects/project.hpp>
#include <heapsum/projects/target_list.hpp>

namespace heapsum::check {

struct ReachedBug {
  programs::Entry entry;  // the method of the call that fails
  report::Defect defect;  // with its calls, and the name of its file without a folder
};

/// Calls on a JVM that break the law of containers or of collections.
struct WrongResult {
  struct Suspect {
    std::string method;   // "m(I)V"; empty: the class has it from the JDK
    std::string meaning;  // that the law has assumed; it continues "it"
  };

  std::string owner{};
  bool is_of_interface = false;     // otherwise the names of the methods suggest the law
  std::vector<Suspect> suspects{};  // the likeliest first
  report::Defect defect{};          // as ReachedBug has it, at the method that stands for the law
};

/// Lowering resolves the name that --entry gives.
programs::Entry resolved_entry(const programs::TargetList& list, std::size_t at,
                               const Budget& budget);

class BriefScans {
 public:
  virtual ~BriefScans() = default;

  /// Starts the JVMs that `sample` and the replays will need, so that they get ready beside other work.
  virtual void start_ahead() = 0;
  /// Runs seeded calls of all methods in the sandbox, unless it has done so. The calls of a method that is `proved` safe only test
  /// that proof, and end once they have taken all its branches.
  virtual void sample(const std::set<programs::Entry>& proved) = 0;
  /// Searches these methods for longer, and with the solver.
  virtual void search(const std::set<programs::Entry>& methods) = 0;
  /// Runs random walks on the JVM of the seeded calls. Returns none without a sandbox, and none that fail by their environment.
  virtual std::vector<jvm::Walk> walk(const jvm::WalkWish& wish) = 0;
  /// Tests the classes that are containers or collections, in the sandbox. Those with the fewest calls come first in each class.
  virtual std::vector<WrongResult> test_laws(const std::vector<std::string>& classes) = 0;
  [[nodiscard]] virtual const std::vector<ReachedBug>& bugs() const = 0;
  /// Returns the machine that replays their failures, whose JVM the check shares.
  [[nodiscard]] virtual const jvm::Machine& machine() const = 0;
  /// Sets `fingerprint` and `is_known`.
  virtual void mark_known(const std::vector<report::Defect*>& defects) const = 0;
};

}  // namespace heapsum::check
