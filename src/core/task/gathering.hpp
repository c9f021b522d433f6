// SPDX-License-Identifier: Apache-2.0
// The paths and costs that one worker of a shared exploration has gathered since its last report.
#pragma once

#include <set>
#include <string>
#include <utility>
#include <vector>

#include <heapsum/explore/way.hpp>
#include <heapsum/report/writers.hpp>
#include <heapsum/task/desk.hpp>

namespace heapsum::task {

struct Gathered {
  std::vector<std::pair<explore::Way, report::RenderedPath>> paths{};
  report::Stats costs{};
};

Gathered gathered_in(const std::string& bytes);

class Gathering {
 public:
  Gathering(const syntax::Program& program, const Desk& desk) : program_(program), desk_(desk) {}

  /// Returns how to describe the path. It needs no example if this worker alone has seen enough paths that come before it.
  report::Formulas formulas_at(const explore::Way& way, report::Formulas wanted);
  void add(const explore::Way& way, report::RenderedPath path);
  [[nodiscard]] bool is_much() const;
  /// Returns the bytes of a Gathered, and begins another.
  std::string take();

 private:
  const syntax::Program& program_;
  const Desk& desk_;
  Gathered gathered_{};
  std::set<explore::Way> first_ways_{};
  std::size_t bytes_ = 0;
  solver::Stats asked_{};  // at the last `take`
  semantics::RuleCounts fired_{};
};

}  // namespace heapsum::task
