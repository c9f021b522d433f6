// SPDX-License-Identifier: Apache-2.0
// The targets of a check. Each is lowered when its turn comes, as far as its paths have asked, and is kept only while there is
// room. Several threads may use it, each with another method.
#pragma once

#include <atomic>
#include <cstddef>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include <heapsum/projects/target_list.hpp>
#include <heapsum/task/task.hpp>

namespace heapsum::check {

/// The names and grounds of a target, without pointers into its class files.
struct TargetOutline {
  std::string owner{}, declared_in{}, method{}, descriptor{};
  assumptions::Used grounds{};
  std::map<std::string, std::string> classes{};
  std::map<std::string, std::vector<std::size_t>> reached{};  // by class, numbers of methods
  programs::ContractFacts contracts{};
};

class Supply {
 public:
  Supply(const programs::TargetList& list, const Budget& budget);
  Supply(const Supply&) = delete;
  Supply& operator=(const Supply&) = delete;

  [[nodiscard]] const programs::TargetList& list() const { return list_; }
  [[nodiscard]] std::size_t size() const { return slots_.size(); }

  /// Returns the supply of one method's code.
  programs::TargetSupply& of(std::size_t at) { return slots_[at].code; }
  /// The method's verdict also rests on the facts of this other program of it.
  void add_grounds(std::size_t at, const lower::JavaNames& other);
  void drop(std::size_t at);
  /// Drops the target if too much is kept.
  void make_room(std::size_t at);

  /// Returns copies of the targets that are kept or can be made in time.
  programs::Targets targets(const std::vector<std::size_t>& methods, task::Deadline deadline);
  /// For each method, the names and grounds of its last target, without a program. There are no names if it was never made.
  [[nodiscard]] const programs::Targets& outlines() const { return outlines_; }
  /// A target could not be made, and that is the end of the check.
  [[nodiscard]] bool has_failed() const { return has_failed_; }
  /// Returns the first such error, or an empty string.
  [[nodiscard]] std::string error() const;

  /// All that attempts at a method leave in a supply, in a form that the supply of another rank can adopt.
  struct Note {
    lower::Extent extent{};
    std::optional<TargetOutline> outline{};
    std::string error{};
  };

  [[nodiscard]] Note note(std::size_t at) const;
  void adopt(std::size_t at, Note note);

 private:
  struct Slot {
    programs::TargetSupply code;
    std::size_t counted = 0;  // its part of kept_exprs_
    std::string error{};
    lower::JavaNames more_grounds{};
  };

  programs::TargetList::Made lowered(std::size_t at, const lower::Demand& demand);
  void count(std::size_t at);

  const programs::TargetList& list_;
  Budget budget_;
  std::vector<Slot> slots_;
  programs::Targets outlines_;
  std::atomic<std::size_t> kept_exprs_ = 0;
  std::atomic<bool> has_failed_ = false;
};

}  // namespace heapsum::check
