// SPDX-License-Identifier: Apache-2.0
// The tests and writes of a path with deferred sets, in words. They are worded in the order of the program, and each only with
// what came before it. So a path takes over the lines that it has in common with the path before it, and its text is the same
// as if it were the first.
#pragma once

#include <vector>

#include "describe/conditions.hpp"
#include "describe/simplify/simple_path.hpp"

namespace heapsum::report {

class PathLines {
 public:
  explicit PathLines(const guard::Terms& terms) : conditions_(terms) {}

  /// Keeps the lines with which the path begins too, and their words. Call it before a Naming uses the words.
  void go_back_for(const SimplePath& path);
  /// Words the other lines of that path.
  void add_rest(SimplePath& path, Naming& naming);

  /// Words the path's overwritten writes, except those that would need a further short name. It leaves the words as they were.
  std::vector<PathLog::Overwritten> overwritten(SimplePath& path, Naming& naming);

  Words& words() { return words_; }
  [[nodiscard]] const Conditions& conditions() const { return conditions_; }
  [[nodiscard]] const std::vector<PathLog::Write>& writes() const { return writes_; }

 private:
  /// The state after a line.
  struct Step {
    SimplePath::Line line{};
    bool depends_on_end = false;
    semantics::AccessPathPtr place{};  // of a write; the words have its address
    Journal::Mark words = 0;
    Conditions::Size conditions{};
    std::size_t writes = 0;
  };

  std::vector<SimplePath::Line> lines_;
  std::vector<Step> steps_;
  Words words_;
  Journal::Mark start_ = words_.journal.mark();
  Conditions conditions_;
  std::vector<PathLog::Write> writes_;
};

}  // namespace heapsum::report
