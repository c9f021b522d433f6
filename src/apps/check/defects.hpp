// SPDX-License-Identifier: Apache-2.0
// From the paths of a method that fail to defects: each gets an input, and is told only where replays meet it.
#pragma once

#include <set>
#include <string>
#include <vector>

#include <heapsum/task/desk.hpp>

#include "ledger.hpp"
#include "method.hpp"

namespace heapsum::check {

struct Defects {
  std::vector<report::Defect> confirmed{}, unconfirmed{};
  Failing failing{};   // of the confirmed ones, and where they are shown
  Failing rethrown{};  // the same for those that a handler throws again, by their first throw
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
  report::DescribedPlaces& places;
  const Ledger& ledger;

  /// As the user wrote it.
  [[nodiscard]] report::PlaceInSource place_of(syntax::ExprId at) const;
};

Defects defects_of(const Explored& explored, const Java& java, Recursions recursions);

}  // namespace heapsum::check
