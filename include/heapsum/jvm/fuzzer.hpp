// SPDX-License-Identifier: Apache-2.0
// Runs a driver many times on a JVM, with seeded values that coverage guides.
//
// Runs are counted and not timed, so a deterministic program gives the same result for the same requests since reset().
// The runs share their static fields, so a failure has to be replayed alone. One thread at a time may use a Fuzzer.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include <heapsum/cage/run.hpp>
#include <heapsum/jvm/draws.hpp>
#include <heapsum/jvm/replay.hpp>

namespace heapsum::jvm {

using Strings = std::vector<std::vector<char16_t>>;

struct FailedRun {
  struct Frame {
    std::string owner{}, method{};  // "p/C" and "m"
    std::uint32_t line = 0;
  };
  std::string exception{};  // "p.C"; empty: the run does not end
  Draws draws{};
  std::vector<Frame> stack{};  // the innermost first, without the driver
};

struct Campaign {
  std::string method;  // that the driver is to call: "p/C.m(I)V"
  std::uint32_t seed = 0;
  std::uint64_t work = 0;  // about as many microseconds
  bool is_tame = false;    // no number is large
  Strings strings{};       // to start from, the most promising last
};

struct Fuzzed {
  enum class End : std::uint8_t {
    done,
    late,         // the patience is over
    blocked,      // a run sleeps or waits
    stuck,        // a run stays inside the JDK, or leaves no memory
    exited,       // a run ends the JVM
    refused,      // the JVM does not load the driver
    unavailable,  // there is no JVM, or it does not start
    no_sandbox,
  };
  End end = End::done;
  std::string why{};          // refused, unavailable, no_sandbox
  bool is_built = false;      // a run came to the driver's last call
  bool is_called = false;     // and it entered the method
  bool is_saturated = false;  // the last runs took no new branch
  unsigned unreached = 100;   // percent of the branches in the methods that the runs entered
  Draws witness{};            // of the call that covered the most
  Strings strings{};          // of the runs that took a new branch, in their order
  std::vector<FailedRun> failures{};
};

class HelperSession;

class Fuzzer {
 public:
  Fuzzer(std::string home, Trust trust);
  Fuzzer(const Fuzzer&) = delete;
  Fuzzer& operator=(const Fuzzer&) = delete;
  ~Fuzzer();

  /// Later runs load their classes anew, from this class path.
  void reset(const std::string& class_path);
  Fuzzed search(const DriverClasses& driver, const Campaign& campaign,
                const cage::Patience& patience);
  /// Returns the same failure with the most ordinary values that it finds; nothing if it does not fail again.
  /// It prefers positive values for the parameters in `positive`.
  std::optional<FailedRun> shrink(const DriverClasses& driver, const Draws& draws,
                                  const std::vector<std::size_t>& positive,
                                  const cage::Patience& patience);

 private:
  Fuzzed ask(const DriverClasses& driver, const std::string& request,
             const cage::Patience& patience);

  std::unique_ptr<HelperSession> session_;
  bool is_reset_ = false;
};

}  // namespace heapsum::jvm
