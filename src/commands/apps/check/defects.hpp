// SPDX-License-Identifier: Apache-2.0
// From the paths of a method that fail to defects: each gets an input, and is told only where replays meet it.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/task/desk.hpp>

#include "attempt/request.hpp"
#include "keeping/kept_paths.hpp"
#include "ledger.hpp"

namespace heapsum::check {

struct Defects {
  std::vector<verdict::Confirmed> confirmed{};
  std::vector<report::Defect> unconfirmed{};
  std::set<Site> failing{};           // where the confirmed ones are first thrown
  std::set<Site> overflows{};         // of these; the stack may be full at any call
  std::vector<std::string> doubts{};  // about what failed only on inputs that no calls make
  std::set<syntax::ExprId>
      deferred{};        // the bodies that a replay needed, and that are not lowered yet
  bool is_late = false;  // a path got no input before the deadline
};

/// Whether recursions that were cut are tried on a virtual machine for a StackOverflowError.
enum class Recursions : std::uint8_t { left, tried };

/// The exploration of one method.
struct Explored {
  const task::Task& task;
  task::Desk& desk;
  report::NamedPlaces& places;
  const Ledger& ledger;
  const KeptPaths& kept;
  const std::set<semantics::OutcomeKind>& ignored;

  /// As the user wrote it.
  [[nodiscard]] report::PlaceInSource place_of(syntax::ExprId at) const;
};

/// The defects of first paths that were confirmed during the search.
using EarlyDefects = std::map<Ledger::Origin, report::Defect>;
std::optional<report::Defect> confirmed_at_once(const Explored& explored, const Java& java,
                                                const Ledger::Origin& origin,
                                                const semantics::Config& path);

Defects defects_of(const Explored& explored, const Java& java, Recursions recursions,
                   EarlyDefects early);

}  // namespace heapsum::check
