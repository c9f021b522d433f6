// SPDX-License-Identifier: Apache-2.0
// Checks with Z3 that the paths of a summary are exact, without the engine's solvers or its rules for the heap (docs/diff.md).
//
// Promise: if no path has a flaw, `finish` finds none and no query stays open, then each input within the bounds takes exactly one
// of the paths, which has its decisions, outcome, result and final heap. src/core/certify/README.md has the argument.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <ostream>
#include <string>
#include <vector>

#include <heapsum/base/budget.hpp>
#include <heapsum/report/graph.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::certify {

/// What the engine says about one path. None of it is trusted.
struct Claim {
  const semantics::Config& ended;  // its history must have the forced decisions too
  const report::PathGraph& graph;
  /// Proposes an input of the path. If that is wrong or missing, Z3 looks for one.
  std::function<std::optional<semantics::InputHeap>()> witness{};
};

struct Flaw {
  enum class Kind : std::uint8_t {
    lost_input,
    no_input,
    overlap,
    control,
    condition,
    result,
    final_heap,
    unreported_bound,
    concrete_run
  };
  Kind kind;
  std::optional<syntax::ExprId> where{};
  std::optional<semantics::InputHeap> input{};
  std::uint64_t path = 0;  // from 1; a lost input leaves this path at `where`
};
std::string_view sentence(Flaw::Kind kind);

struct Counts {
  std::uint64_t paths = 0, witnesses = 0;
  std::uint64_t refuted = 0;                  // queries
  std::map<std::string, std::uint64_t> open;  // checks without an answer, by their reason
  std::uint64_t work = 0;                     // in the units of --max-work
};

struct Options {
  Budget budget{};
  std::uint64_t work_of_query = 10'000'000;
  std::optional<std::uint64_t> max_work{};
  std::ostream* certificate = nullptr;  // gets the queries in SMT-LIB
  std::string subject{};                // lines for its head: the program and the options
};

/// Makes the machine run the bodies of those intrinsics that the certifier does not know. Call it before the exploration.
void keep_known_intrinsics(syntax::Program& program);

class Certifier {
 public:
  /// The program must outlive it.
  Certifier(const syntax::Program& program, const semantics::Bounds& bounds,
            const Options& options);
  Certifier(const Certifier&) = delete;
  Certifier& operator=(const Certifier&) = delete;
  ~Certifier();

  /// Paths may come in any order. Depth first is the fastest.
  std::optional<Flaw> add(const Claim& claim);
  /// Checks that the paths so far are all.
  std::optional<Flaw> finish();
  /// Ends the written certificate. Unless every path was checked and `finish` has found no flaw, no solver accepts it.
  void close();
  [[nodiscard]] const Counts& counts() const;

 private:
  class Checks;
  std::unique_ptr<Checks> checks_;
};

}  // namespace heapsum::certify
