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
// The n-th call that begins a stream or may change its length adds "#sn=0", "#sn=1" or "#sn=2", for no, one or more elements. If the
// first two differ in a value or in the field f, it also adds "#sn=2()" or "#sn=2(f)". These are goals too, and not branches.
//
// The n-th write to an instance field, outside constructors, adds "#wn", and its redirection to null "#wnr". The n-th call that may be
// one of a setter adds "#wcn", which stands for the writes of its callee. The n-th store into an array adds "#wan" and
// "#wanr", and the n-th block copy "#wdn". They are not goals, but a test may show them.
#pragma once

#include <cstdint>
#include <memory>
#include <set>
#include <string>
#include <vector>

#include <heapsum/callers/api.hpp>

namespace heapsum::calls {

/// As in jvm::TestRun.
using Goals = std::set<std::string>;

inline bool is_write(const std::string& name) { return name.contains("#w"); }

struct Branch {
  std::string method{};
  std::uint32_t line = 0;
  std::vector<std::string> names{};

  [[nodiscard]] bool is_among(const Goals& goals) const;
};

struct Write {
  std::string name{};
  std::string file{}, field{};  // empty: it stands for all stores of its method into arrays
  std::uint32_t line = 0;
};

/// Returns the lines of a method that runs with these goals have come to. An exception within a basic block is not seen.
std::set<std::uint32_t> lines_run(const classfile::MethodPlace& method, const Goals& goals);

/// The class path must outlive it. One thread at a time may use it and its copies.
class Branches {
 public:
  Branches() = default;
  Branches(callers::Api& api, const std::string& of_class);

  [[nodiscard]] const std::vector<Branch>& all() const { return all_; }
  /// Returns the writes of the class, and those of the project that it may run.
  [[nodiscard]] const std::vector<Write>& writes() const { return writes_; }
  /// Returns the branches of the methods among the goals, and of those that they may call.
  [[nodiscard]] std::vector<Branch> behind(const Goals& goals) const;
  /// Those branches, and the handlers and streams of the same methods, are among `met`.
  [[nodiscard]] bool are_all_met(const Goals& goals, const Goals& met) const;

 private:
  struct Nest;

  [[nodiscard]] Goals methods_behind(const Goals& goals) const;
  void add(const classfile::MethodPlace& place);

  std::vector<Branch> all_{};
  std::vector<Branch> others_{};  // the goals of handlers and streams
  std::vector<Write> writes_{};
  std::shared_ptr<Nest> nest_{};
};

}  // namespace heapsum::calls
