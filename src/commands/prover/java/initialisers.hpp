// SPDX-License-Identifier: Apache-2.0
// Class initializers that run before the method, and not at their first use. In a loop they would be forgotten.
//
// The time of an initializer does not matter if it ends, is in no cycle, writes only its own static fields and new objects, and
// reads nothing that the method writes. The evaluation checks all this. An initializer that fails a check runs at its first use.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "state/memory.hpp"

namespace heapsum::prover {

/// One evaluation completes it for the next.
struct EarlyInitialisers {
  struct Start {
    std::string name;         // of the flag, or of the method that returns a class object
    syntax::MethodId method;  // that has the expression
    syntax::ExprId at;
  };

  std::vector<Start> starts{};
  std::set<std::string> seen{};
  bool is_final = false;  // no more are added

  void add(Start start);
};

/// Watches the accesses of the early initializers.
class InitialiserWatch {
 public:
  explicit InitialiserWatch(Memory& m) : m_(m) {}

  void begin();
  /// Returns whether the initializer since begin() has passed the checks.
  bool end();
  void fail() { has_passed_ = false; }

  /// The initializer of this Javalite class begins, ends, or is found to have begun.
  void enter(std::string of) { running_.push_back(std::move(of)); }
  void leave() { running_.pop_back(); }
  void note_begun(const std::string& of);
  void note_static(ColumnId column, const std::string& name) { statics_.try_emplace(column, name); }

  /// Returns whether a write since the last end() may have changed what an early initializer has read.
  [[nodiscard]] bool is_contradicted() const;

 private:
  void note(Memory::Access access, ColumnId column, Value object);

  Memory& m_;
  std::vector<std::string> running_;
  std::map<ColumnId, std::string> statics_;  // "C.f"
  std::map<ColumnId, Kinds> read_;           // of older objects
  Time begun_ = 0, ended_ = 0;
  std::size_t writes_ = 0;  // before the last end()
  bool has_passed_ = true;
};

}  // namespace heapsum::prover
