// SPDX-License-Identifier: Apache-2.0
// The rule of ownership for the methods that a selection leaves out. A selected method may write a caller's array or object only if
// that is nobody's part, which is so if no method takes or hands out a part. They are analysed only when such a write is found.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <mutex>
#include <string>

#include <heapsum/apps/check/check.hpp>

#include "contents/members.hpp"
#include "footprint.hpp"

namespace heapsum::check {

/// Several threads may use it.
class UnselectedMethods {
 public:
  UnselectedMethods(const programs::TargetList& list, const Settings& settings, task::Deadline end)
      : list_(list), settings_(settings), end_(end) {}

  /// The target is that of a selected method, and must outlive the result.
  [[nodiscard]] OthersKeepRule beside(const programs::Target& target);

 private:
  using Lowering = std::function<std::shared_ptr<const programs::Target>(MemberCode)>;

  [[nodiscard]] bool keep_rule(const std::string& owner);
  [[nodiscard]] bool keep_rule_in_java(const std::string& owner) const;
  [[nodiscard]] bool keep_rule_in_javalite(const std::string& owner) const;
  [[nodiscard]] bool keeps_rule(const Lowering& method) const;

  const programs::TargetList& list_;
  const Settings& settings_;
  task::Deadline end_;
  std::mutex mutex_;
  std::map<std::string, bool> known_;  // by class
};

}  // namespace heapsum::check
