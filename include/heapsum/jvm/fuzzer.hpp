// SPDX-License-Identifier: Apache-2.0
// Runs a driver many times on a JVM, with seeded values that coverage guides.
//
// Runs are counted and not timed, so a deterministic program gives the same result for the same requests since reset().
// The runs share their static fields, so a failure has to be replayed alone. One thread at a time may use a Fuzzer.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/cage/run.hpp>
#include <heapsum/callers/calls.hpp>
#include <heapsum/callers/iterator_table.hpp>
#include <heapsum/jvm/draws.hpp>
#include <heapsum/jvm/reading.hpp>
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
  std::string message{};       // of a broken law
  std::string subject{};       // the method that breaks it, if the law is about several
};

/// A run of a test's driver. Its goals are the reasons to keep it: each method and branch that the tested calls take in the
/// measured class, the same after "returns" if nothing is thrown and after "called" if it is the tested method's own,
/// "tells METHOD" for a result that is not a default, and "throws EXCEPTION LINE". In varied surroundings, "iterates N" says
/// that the run has iterated over a Set.of or Map.of with N elements, and "initially iterates N" that a class initializer has.
struct TestRun {
  std::string exception{};  // "p.C"; empty: it returns
  Draws draws{};
  std::set<std::string> goals{};
  /// One for each call and observer that ended. Unless the values are given, no observer runs and objects show nothing.
  std::vector<Seen> seen{};
  std::vector<Reading> readings{};  // if the values are given
  /// Of a sample: hashes of its objects with their private state, before and after the tested calls.
  std::int64_t state_before = 0, state_after = 0;
  std::vector<FailedRun::Frame> stack{};  // of the exception, unless the run is a sample
};

struct Campaign {
  std::string method;  // that the driver is to call: "p/C.m(I)V"
  std::uint32_t seed = 0;
  std::uint64_t work = 0;  // about as many microseconds
  bool is_tame = false;    // no number is large
  Strings strings{};       // to start from, the most promising last
  std::size_t spare = 0;   // so many runs of a test are returned although they meet no new goal
  /// A few further runs through each branch are returned. Their goals are only their writes, and their jumps, which are not new.
  bool has_alternatives = false;
  /// So many runs of a test are returned with their results, as far as the work goes.
  std::size_t samples = 0;
  std::set<std::int64_t> numbers{};  // half of the numbers are among these
};

/// The options of `equiv` that say which differences count. A field is "p/C.f", and a method "p/C.m(I)V".
struct WalkRestrictions {
  std::set<std::string>
      ignored{};  // each call starts with the old version's values in these fields
  std::set<std::string>
      assumed{};  // a walk ends where these are false of the old version's operands
  std::set<std::string> unknown{};     // these methods do nothing, and return null, false or 0
  bool compares_only_results = false;  // a walk ends where the states differ
  std::set<std::string> statics{};     // the static fields that are part of those states
};

/// The fact or bound of --inputs built that a walk does not keep.
enum class Liberty : std::uint8_t {
  none,
  callbacks,  // a callback calls the instance
  iteration,  // an iterator is used after a `set` or `put`
  ties,       // a comparator ties all elements
  aliases,    // a variable holds an array or a collection, which may be passed twice
  null
};

/// A request for random walks over the members of a class (docs/decisions/0030-random-walks.md).
struct WalkWish {
  enum class Aim : std::uint8_t {
    differences,    // to the other version; `names` are the methods that may be to blame
    other_results,  // the same, but another exception in place of the old one is none
    tests,  // `names` are the goals that are met, and "shows FAULT" for each fault that is noticed
    failures,  // `names` are the members that may get another instance's handle
    law,       // the same for breaches of the collection law
    checks,  // of a class that has had a search of states; `names` are "p.Thrown p.C LINE" for what it has seen
    keeps,     // the same for --keeps: each live object is tested after every call
    as_before  // the walks of the last request go on
  };

  Aim aim = Aim::as_before;
  std::string of{};
  std::uint64_t work = 0;
  std::set<std::string> names{};
  std::set<std::string> watched{};  // classes whose writes count beside those of the measured one
  std::string other_class_path{};
  bool has_null = false;
  Strings strings{};  // they join the constants of the code, as the numbers do
  std::set<std::int64_t> numbers{};
  WalkRestrictions restrictions{};
  /// By type, as in callers/members.hpp. A walk uses nothing else of the program.
  std::map<std::string, std::set<std::string>> members{}, producers{};
  callers::IteratorTable iterators{};  // a walk for differences or failures keeps its rules
  /// For differences, by member and by edited method. An edited method has 0, and a member that may run one an even number.
  std::map<std::string, std::size_t> distances{};
  std::set<std::string> excluded{};    // these members only build states
  std::set<std::string> invariants{};  // `checks` asserts them after each call
  bool is_careful = false;   // long walks are frequent, and a generic array gets the caller's cast
  bool is_careless = false;  // each walk for differences takes one liberty
  std::uint32_t turn = 0;    // it chooses the seed
};

/// A shrunk walk.
struct Walk {
  struct Call {
    std::string member{};  // "p/C.m(I)V", with the declared type of the receiver
    std::string statement{}, expression{}, variable{};  // in Java
    std::string result{};                               // a descriptor
  };

  std::string code{};     // for Fuzzer::repeat_walk
  std::size_t focus = 0;  // the call that has the cause
  std::vector<std::string>
      names{};  // the methods to blame, the likeliest first, or the faults that it notices
  std::vector<Call> calls{}, typed_calls{};  // javac may refuse those with type arguments
  callers::Calls as_data{};
  Liberty liberty = Liberty::none;
  std::optional<FailedRun>
      failure{};  // `checks` has none for a broken invariant, which is the last call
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
  bool is_built = false;      // a run came to the driver's last call, or a walk had an object
  bool is_called = false;     // and it entered the method, or a walk an edited one
  bool is_saturated = false;  // the last runs took no new branch
  unsigned unreached = 100;   // percent of the branches in the methods that the runs entered
  Draws witness{};            // of the call that covered the most
  Strings strings{};          // of the runs that took a new branch, in their order
  /// Walks for differences have at most one: that of an initializer, a resource, or the only calls that build an object.
  std::vector<FailedRun> failures{};
  /// They met a goal for the first time since reset(). Walks for differences have one, with the new version's branches in the edits.
  std::vector<TestRun> tests{};
  std::vector<TestRun> samples{};
  std::vector<Walk> walks{};
  std::uint64_t work = 0;   // of walks
  bool is_refused = false;  // the sandbox refused something, so a run would do more without it
};

class HelperSession;

class Fuzzer {
 public:
  /// varied: identity hash codes are real, and the date, the locale and the time zone are not the user's.
  enum class Surroundings : std::uint8_t { fixed, varied };

  Fuzzer(std::string home, Trust trust, Surroundings surroundings = Surroundings::fixed);
  Fuzzer(const Fuzzer&) = delete;
  Fuzzer& operator=(const Fuzzer&) = delete;
  ~Fuzzer();

  /// Later runs load their classes anew, from this class path.
  /// The drivers of tests need the internal name of a class whose branches are measured.
  void reset(const std::string& class_path, const std::string& measured = {});
  /// The branches of these classes count as those of the measured one.
  void measure_also(std::set<std::string> classes) { also_measured_ = std::move(classes); }
  /// Starts the JVM for that class path, without waiting for it.
  void start_ahead();
  /// Later runs iterate over Set.of and Map.of in this order (orders.hpp). Only varied surroundings may have another than 0.
  void use_order(std::int64_t number) { order_ = number; }
  /// Runs the driver of a test on these values, as search() does on its own.
  Fuzzed offer(const DriverClasses& driver, const std::string& method, const Draws& draws,
               const cage::Patience& patience);
  /// Runs a test whose values are given. Returns nothing unless it returns, or throws what a test can expect.
  std::optional<TestRun> repeat(const DriverClasses& driver, const std::string& method,
                                const cage::Patience& patience);
  /// Runs such a test once more for each jump that it takes, with that negated, and without each write that changes a field.
  /// Returns those for which a result changes. This leaves the static fields in a state that the program cannot reach.
  std::set<std::string> shown_branches(const DriverClasses& driver, const cage::Patience& patience);
  /// Runs a driver on the samples of another JVM. Returns the runs in that order, or only the first ones.
  std::vector<TestRun> resample(const DriverClasses& driver, const std::vector<TestRun>& samples,
                                const cage::Patience& patience);
  Fuzzed search(const DriverClasses& driver, const Campaign& campaign,
                const cage::Patience& patience);
  /// Returns the same failure with the most ordinary values that it finds; nothing if it does not fail again.
  /// It prefers positive values for the parameters in `positive`.
  std::optional<FailedRun> shrink(const DriverClasses& driver, const Draws& draws,
                                  const std::vector<std::size_t>& positive,
                                  const cage::Patience& patience);

  /// Runs the driver with numbers from 1 to 8 and strings that are not empty, near these values. Returns the failures.
  std::vector<FailedRun> with_ordinary_values(const DriverClasses& driver, const Draws& draws,
                                              const cage::Patience& patience);

  /// Walks on classes of their own. The search for differences returns at the first new one.
  Fuzzed walk(const WalkWish& wish, const cage::Patience& patience);
  /// Runs a walk among the drivers. A call that throws has a Reading::kThrown with the exception's name, or "-" if it does not end.
  std::optional<TestRun> repeat_walk(const std::string& code, const cage::Patience& patience);

 private:
  Fuzzed ask(const DriverClasses& driver, const std::string& request,
             const cage::Patience& patience);

  std::unique_ptr<HelperSession> session_;
  std::string class_path_{}, measured_{};
  std::set<std::string> also_measured_{};
  bool is_reset_ = false;
  std::int64_t order_ = 0;
};

/// Replays a scenario, and returns its methods, branches and exception as the goals of a TestRun; nothing if it cannot run.
std::optional<std::set<std::string>> goals_of(Machine& java, const std::string& call,
                                              const classfile::ClassFile& measured,
                                              const cage::Patience& patience);

}  // namespace heapsum::jvm
