// SPDX-License-Identifier: Apache-2.0
// The closure of the states that the constructors and methods of a Java class build (docs/reference/java-commands.md).
//
// Every member runs symbolically from every state, until no new state within a bound on the objects of each class appears. A state
// keeps all fields and forgets only facts, so the states cover those of all call sequences. Whatever the search cannot follow is
// an obstacle, and evidence with an obstacle shows only the failures that it has.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/analysis/data_flow.hpp>
#include <heapsum/base/budget.hpp>
#include <heapsum/callers/refusals.hpp>
#include <heapsum/callers/structures.hpp>
#include <heapsum/drivers/call_drivers.hpp>
#include <heapsum/drivers/drivers.hpp>
#include <heapsum/findings/check.hpp>

namespace heapsum::closure {

/// The bound on the objects of a class begins at the first, and may be raised to the second.
inline constexpr std::uint32_t kNodes = 5, kMostNodes = 20;
/// With --inputs built, a second bound begins here. It is for states with an iterator, a kept node or a second instance.
inline constexpr std::uint32_t kNodesWithHandles = 3;
/// With --inputs built, a length that the caller chooses takes each value up to this.
inline constexpr int kChosenLength = 4;
/// In Site::thrown, for an invariant that does not hold. A run without an end has an empty string there.
inline constexpr std::string_view kBrokenInvariant = "-";

using Rule = report::StateSearch::Rule;

struct Line {
  std::string owner{};  // an internal name
  std::uint32_t number = 0;
  auto operator<=>(const Line&) const = default;
};

/// The user's innermost line of a failure, and the class that is thrown.
struct Site {
  Line line{};
  std::string thrown{};
  auto operator<=>(const Site&) const = default;
};
Site site_of(const report::Cause& cause);

struct Obstacle {
  Rule rule{};
  std::string what{};  // "Line.addAll(Collection)"; empty: the search as a whole
  std::string why{};   // it continues `what` to a sentence
  /// If set, this method changes no state, and the obstacle concerns only its own failures.
  const classfile::Method* only_for = nullptr;
  std::string pattern{};         // with which --exclude removes the obstacle; empty if none does
  bool is_out_of_scope = false;  // the code uses the caller's objects, the clock or characters

  [[nodiscard]] std::string sentence() const { return what.empty() ? why : what + " " + why; }
};

/// A failure in some state that is not due to the arguments of its call.
struct Reached {
  const classfile::Method* method = nullptr;  // of the last call
  Site site{};
  bool is_odd = false;  // an earlier call passes null, or a call is of an internal helper
  std::optional<report::Defect> confirmed{};  // with its calls
  /// The calls pass an object of the structure, or an argument to a node, so they may break a rule that the class only documents.
  bool passes_nodes = false;
  bool is_of_plain_loop = false;  // as in report::Cause
};

/// The members, by Member::shown, of which no sequence fails or differs within a size.
struct Covered {
  std::set<std::string> members{};
  std::uint32_t nodes = 0;
  std::set<std::string> bounded{}, bounds{}, counters{};  // as in Evidence, and so is the next
  std::set<report::TrustedFact> trusted{};
  std::uint32_t with_handles = 0;  // as in Evidence
};

struct Evidence {
  std::string owner{};
  /// The search ended for so many objects of each class. If it was stopped, that holds for a single instance and no odd calls.
  std::uint32_t nodes = 0;
  std::uint64_t states = 0, work = 0;
  std::vector<Reached> failures{};
  std::set<Site> refusals{};
  std::set<Site> passed_on{};  // those of them that are the JDK's, and bugs by their label alone
  std::vector<Obstacle> obstacles{};
  std::set<const classfile::Method*> called{};
  std::set<Line> lines{};            // that ran
  std::set<std::string> bounded{};   // those of which a call left too many: "Line.Cell objects"
  std::set<std::string> counters{};  // fields that are trusted not to overflow
  bool has_writable_fields = false;  // callers can build states of the owner without a call
  bool has_endless_path = false;     // a loop or a recursion was cut
  std::set<std::string>
      bounds{};  // those beside `nodes` that left something out: "one detached handle"
  std::set<report::TrustedFact> trusted{};
  std::set<report::RefusedCall> refused{};
  std::set<std::string> only_returned{};  // classes of the program whose objects the caller drops
  std::set<std::string> helpers{};        // that ran only as the public members call them
  std::set<std::string> invariants{};     // those of the request that ran
  std::size_t members = 0;
  Covered covered{};
  std::set<std::string> excluded{};    // members
  std::set<std::string> unfollowed{};  // those of them that may build states which the search lacks
  std::set<std::string> costly{};  // patterns of the members that hand out more than an iterator
  /// The patterns of the members that have built an instance, and of those that have stored an element.
  std::set<std::string> builders{}, fillers{};
  /// The bound for states with an iterator, a kept node or a second instance. It says nothing unless it is below `nodes`.
  std::uint32_t with_handles = kMostNodes + 1;
  bool is_stopped = false;  // by a limit, within the first bounds
  bool is_of_pair = false;
  std::set<std::string> uncompared{};  // members that only the new version has
  std::set<std::string> entered{};  // of a pair: "p/C.m" for each method that ran in either version

  /// Only calls build the owner's states, the search got beyond trivial ones, the line ran, and it did not fail in this way.
  [[nodiscard]] bool is_outside(const Site& site) const;
  /// Returns what the evidence says about these failures of a method, which a report shows as so many findings.
  [[nodiscard]] report::StateSearch about(const classfile::Method* method,
                                          const std::vector<Site>& sites,
                                          std::size_t findings) const;
  /// Returns why calls that end in the method may fail in more than the confirmed ways. Null stands for all methods.
  [[nodiscard]] std::vector<Obstacle> doubts(const classfile::Method* method) const;
  /// Returns the sentence that holds if there is no doubt and no failure, of all methods or of the named one.
  [[nodiscard]] std::string claim(const std::string& method) const;
  /// Returns the search as a report shows it, with what it has covered and what would close it despite these doubts.
  [[nodiscard]] report::StateSearch summary(const std::vector<Obstacle>& open) const;
};

struct Replayed {
  std::optional<report::Defect> defect{};
  std::uint64_t work = 0;
};

enum class Aim : std::uint8_t {
  labels,      // tell whether calls reach the suspects, within the first bound
  suspects,    // the same, but raise the bound until their lines have run
  any_failure  // of public calls, under the trusted facts of --inputs built
};

/// What the bytecode and the source say of a failure.
struct Blame {
  report::Label label{};           // it can add a bug, and excuses nothing with --inputs built
  analysis::Parameters sources{};  // of the outermost call; the failing operand comes from them
  bool is_documented = false, is_ignored = false;
  callers::Throw::By by = callers::Throw::By::jvm;
  bool rejects_data = false;  // an iterator does so, by a documented throw in a plain loop
};

/// The new version of a pair. Its classes have the names of twins.hpp.
struct OtherVersion {
  enum class Caller : std::uint8_t { careful, passes_null };
  /// Both versions have the method, with the same code. The class has its original name.
  std::function<bool(const std::string& of, const classfile::Method&)> is_unchanged{};
  /// Returns whether a JVM shows that the last of these calls, with their values, ends differently.
  std::function<bool(const std::vector<drivers::TracedCall>&, Caller)> differs{};
};

struct Request {
  std::string owner{};  // an internal name
  std::set<const classfile::Method*>
      methods{};  // all their failures are replayed; empty: those of every method
  /// These are replayed in any method. The search ends once all are confirmed.
  std::set<Site> suspects{};
  std::set<Site> known{};  // they need no replay
  std::uint64_t most_work = 0;
  Budget budget{};
  /// The class is not the JDK's, and not the user's either.
  std::function<bool(const std::string&)> is_library{};
  std::function<Blame(const report::Cause&)> blame{};
  /// Looks for values with which the driver fails at that site, and which callers::breach admits.
  std::function<Replayed(const drivers::Driver&, const Reached&, const drivers::Callable& last)>
      replay{};
  /// The same for a refusal, whose calls the report shows. Without it, refusals have no calls.
  std::function<Replayed(const drivers::Driver&, const Site&)> example{};
  /// The baseline has the defect, so the search goes on.
  std::function<bool(const report::Defect&)> is_known{};
  Aim aim = Aim::labels;
  std::vector<std::string> invariants{};  // as --assume-method names them
  /// The plain members get up to half of the work first, so that an open class has some that are covered.
  bool puts_plain_first = false;
  /// The failures and obstacles of the method do not count. It only builds states. Its name may end in a descriptor.
  std::function<bool(std::string_view of, std::string_view method)> is_excluded{};
  /// If set, both versions get each call, and the search looks for differences in place of failures.
  std::optional<OtherVersion> other{};
};

/// The result depends on the clock only if the budget's deadline passes.
Evidence close(callers::Api& api, const drivers::Drivers& drivers, const Request& request);

}  // namespace heapsum::closure
