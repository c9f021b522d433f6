// SPDX-License-Identifier: Apache-2.0
// A call of a Java method on an input heap, made by a Java virtual machine.
//
//   jvm::Machine machine(java_home, class_path, jvm::Trust::caged);
//   const jvm::Ending end = machine.run(scenario, names, 10s, {.latest = jvm::Clock::now() + 60s});
//
// The machine is started at the first call and asked again and again. Each call has the classes of the class path
// loaded anew, so that their static fields are as at the start. A machine that ends, or in which something goes on after
// a call, is replaced. docs/reference/java.md says what a call can and cannot do.
#pragma once

#include <chrono>
#include <cstdint>
#include <functional>
#include <memory>
#include <mutex>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/base/result.hpp>
#include <heapsum/cage/run.hpp>
#include <heapsum/cage/scratch.hpp>
#include <heapsum/java/scenario.hpp>
#include <heapsum/lower/lower.hpp>
#include <heapsum/semantics/input_heap.hpp>

namespace heapsum::jvm {

struct SourceFrame {
  std::string file;
  int line;  // less than 1: unknown
  bool operator==(const SourceFrame&) const = default;
};

/// A line that a call went through, and the one that it came from; in the order in which they came first.
struct SourceLine {
  SourceFrame at, before;  // before: of the first there is none
};

struct Ending {
  // impossible: there is no such input in Java · absent: there is no machine, or it does not start
  // ended: the machine itself, in the midst of the call · late: there was no time left to ask
  enum class Kind : std::uint8_t {
    returned,
    threw,
    timed_out,
    impossible,
    absent,
    no_cage,
    ended,
    late,
    cancelled
  };
  Kind kind = Kind::absent;
  std::string exception{};             // threw: "p.C"
  std::vector<SourceFrame> frames{};   // threw: the innermost first; at most 64
  std::string why{};                   // impossible, absent, no_cage, ended
  std::vector<SourceLine> lines{};     // of the program, where they are known; at most 2000
  std::vector<std::string> refused{};  // what the call tried and the cage refused: "to delete /a/b"
  bool has_moved_keys =
      false;  // of a collection of the input, which add and put do not make as it was
  /// If it was asked for: access paths after the call, with their values, breadth first. "#n" is object n of the input.
  std::vector<std::pair<std::string, std::string>> state{};
};

/// The state that a call leaves: its result, what it prints, and what the input and some static fields reach.
struct Observed {
  using Field =
      std::pair<std::string, std::string>;  // the internal name of its class, and its name
  bool is_result_only = false;
  bool are_inputs_by_identity = false;  // strings and boxes of the input too
  std::vector<Field> statics{}, ignored{};
};
/// Returns the lines to put before those of a call, for Ending::state.
std::string observing_lines(const Observed& observed);

/// Where a call leaves what another run went through: the last line in common, and the first that is not. Nothing where
/// it has no other line.
std::optional<SourceLine> parting(const Ending& ending,
                                  const std::function<bool(const SourceFrame&)>& is_common);

/// For people: "it throws java.lang.ArithmeticException at Div.java:3".
std::string worded(const Ending& ending);

/// The call, a line a thing, as helper/Replay.java reads it. Fails where lowering made what the input has.
Result<std::string, std::string> call_lines(const java::Scenario& scenario,
                                            const lower::JavaNames& names);

/// How far a user trusts the program that a machine is to run. caged: as the cage allows, else not at all · trusted:
/// without walls · off: it is not run.
enum class Trust : std::uint8_t { caged, trusted, off };

class Machine {
 public:
  /// The class path without the runtime's classes. An empty home: there is no Java. `trust` is not off.
  Machine(std::string home, const std::string& class_path, Trust trust);
  /// Shares the JVM of `host`, and has a class path of its own.
  Machine(const Machine& host, std::string class_path);
  Machine(const Machine&) = delete;
  Machine& operator=(const Machine&) = delete;
  ~Machine();

  /// Later calls load their classes from this class path. A JVM that runs already is kept: it gets a copy of each folder
  /// that its sandbox cannot read, and does not see later files there.
  void use(const std::string& class_path);
  /// Returns an empty folder that is never copied, for classes that are written between calls. It lasts as long as the machine.
  std::string new_folder();
  /// Begins to prepare the machine, without waiting for it.
  void warm_up();
  /// Also starts its JVM, for a caller that is sure to need it.
  void start_ahead();
  /// One call at a time, whoever asks. The call itself may take `at_most`.
  Ending run(const java::Scenario& scenario, const lower::JavaNames& names,
             std::chrono::milliseconds at_most, const cage::Patience& patience);
  /// The same for the result of call_lines.
  Ending run(const std::string& call, std::chrono::milliseconds at_most,
             const cage::Patience& patience);

 private:
  class Session;

  std::shared_ptr<Session> session_;
  std::string class_path_{};
};

/// A class with `make`, `set`, `get` and `call`, for what no source can reach: without a package line.
std::string_view reflection_source();

}  // namespace heapsum::jvm
