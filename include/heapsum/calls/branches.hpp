// SPDX-License-Identifier: Apache-2.0
// The branches of a class and its nested classes, by the names that a JVM reports (jvm/helper/Branches.java).
//
// A method is "p/C.m(I)V". Its n-th conditional jump or switch adds "#n", and then "j" for the jump, "f" for the next instruction,
// "=KEY" for a case or "d" for the default. Cases with one target are one branch. Class initializers, methods that javac adds and
// the test whether assertions are enabled have no branches.
//
// The n-th handler of a method adds "#hn". It is a goal, but is not counted as a branch. Handlers of any Throwable, which javac
// writes for `finally` and for resources, have no name.
//
// The n-th write to a field of the class adds "#wn". It is no goal, but a test may show it.
#pragma once

#include <cstdint>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <heapsum/programs/api.hpp>

namespace heapsum::calls {

/// As in jvm::TestRun.
using Goals = std::set<std::string>;

inline bool is_write(const std::string& name) { return name.find("#w") != std::string::npos; }

struct Branch {
  std::string method{};
  std::uint32_t line = 0;
  std::vector<std::string> names{};

  [[nodiscard]] bool is_among(const Goals& goals) const;
};

class Branches {
 public:
  Branches() = default;
  Branches(programs::Api& api, const std::string& of_class);

  [[nodiscard]] const std::vector<Branch>& all() const { return all_; }
  /// Returns the branches of the methods among the goals, and of those that they may call.
  [[nodiscard]] std::vector<Branch> behind(const Goals& goals) const;
  /// Those branches, and the handlers of the same methods, are among `met`.
  [[nodiscard]] bool are_all_met(const Goals& goals, const Goals& met) const;

 private:
  [[nodiscard]] Goals methods_behind(const Goals& goals) const;
  void add(const classfile::ClassFile& c, const classfile::Method& m,
           classfile::Hierarchy& hierarchy);

  std::vector<Branch> all_{}, handlers_{};
  std::map<std::string, std::set<std::string>> callees_{};
};

}  // namespace heapsum::calls
