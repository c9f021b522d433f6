// SPDX-License-Identifier: Apache-2.0
// The random walks that test a class beyond the bounds of its search of states (docs/reference/java-commands.md).
//
// They call what that search has run, and all public members of a class that it has left open. They keep its trusted facts and
// its refusals, and support no verdict.
#pragma once

#include <heapsum/apps/check/brief_scans.hpp>
#include <heapsum/apps/check/states.hpp>
#include <heapsum/projects/selection.hpp>

namespace heapsum::check {

struct SearchedClass {
  const closure::Evidence& found;
  const programs::Selection& selection;
  StateSearcher& searcher;
  const std::vector<std::string>& invariants;  // as --assume-method names them
  bool is_open = false;                        // none of its methods has passed
};

struct WalkedFailure {
  const classfile::Method* method = nullptr;  // of the last call; null for a field
  report::Defect defect{};                    // with its calls
};

struct Walked {
  std::vector<WalkedFailure> failures{};
  std::set<report::RefusedCall> refused{};  // those that the search has not seen
};

Walked walk_beyond(const SearchedClass& searched, BriefScans& scans, task::Work work);

}  // namespace heapsum::check
