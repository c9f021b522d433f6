// SPDX-License-Identifier: Apache-2.0
// The closure of the states that the constructors and methods of a Java class build (docs/linked.md).
//
// Every member runs symbolically from every state, until no new state of at most kNodes objects of each class appears. A state
// keeps all fields and forgets only facts, so the states cover those of all call sequences. Whatever the search cannot follow is
// an obstacle, and evidence with an obstacle shows only the failures that it has.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/programs/drivers.hpp>
#include <heapsum/report/check.hpp>

namespace heapsum::closure {

inline constexpr std::uint32_t kNodes = 5;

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
};

/// A failure in some state that is not due to the arguments of its call.
struct Reached {
  const classfile::Method* method = nullptr;  // of the last call
  Site site{};
  bool is_odd = false;  // an earlier call passes null, or a call is of an internal helper
  std::optional<report::Defect> confirmed{};  // with its calls
};

struct Evidence {
  std::string owner{};
  /// The search ended for so many objects of each class. If it was stopped, that holds for a single instance and no odd calls.
  std::uint32_t nodes = 0;
  std::uint64_t states = 0, work = 0;
  std::vector<Reached> failures{};
  std::set<Site> refusals{};
  std::vector<Obstacle> obstacles{};
  std::set<const classfile::Method*> called{};
  std::set<Line> lines{};            // that ran
  std::set<std::string> bounded{};   // the classes of which a call left too many objects
  std::set<std::string> counters{};  // fields that are trusted not to overflow
  bool has_writable_fields = false;  // callers can build states of the owner without a call

  /// Only calls build the owner's states, the search got beyond trivial ones, the line ran, and it did not fail in this way.
  [[nodiscard]] bool is_outside(const Site& site) const;
  /// Returns what the evidence says about these failures of a method, which a report shows as so many findings.
  [[nodiscard]] report::StateSearch about(const classfile::Method* method,
                                          const std::vector<Site>& sites,
                                          std::size_t findings) const;
};

struct Replayed {
  std::optional<report::Defect> defect{};
  std::uint64_t work = 0;
};

struct Request {
  std::string owner{};                           // an internal name
  std::set<const classfile::Method*> methods{};  // all their failures are replayed
  /// These are replayed in any method. The search ends once all are confirmed.
  std::set<Site> suspects{};
  std::set<Site> known{};  // they need no replay
  std::uint64_t most_work = 0;
  Budget budget{};
  /// The class is not the JDK's, and not the user's either.
  std::function<bool(const std::string&)> is_library{};
  std::function<report::Label(const report::Cause&)> label{};
  /// Looks for values with which the driver fails at the site.
  std::function<Replayed(const programs::Driver&, const Site&)> replay{};
};

/// Returns the class whose states a method of this one runs in: itself, or the one that hands out its objects.
std::string structure_of(programs::Api& api, const std::string& owner);
/// The fields of the class lead to a class outside the JDK, or in its own file, that refers to itself.
bool is_linked(programs::Api& api, const std::string& owner);

/// The result depends on the clock only if the budget's deadline passes.
Evidence close(programs::Api& api, const programs::Drivers& drivers, const Request& request);

}  // namespace heapsum::closure
