// SPDX-License-Identifier: Apache-2.0
// Follows a concrete run through a method and then through the invariant, and says what broke.
#pragma once

#include <optional>
#include <vector>

#include <heapsum/findings/check.hpp>

#include "failing_test.hpp"
#include "structure.hpp"

namespace heapsum::check {

class BreakageWatch {
 public:
  using Roots = StructurePrinter::Roots;

  explicit BreakageWatch(report::NamedPlaces& places)
      : places_(places), program_(places.program()) {}

  /// Returns the receiver and the parameters of an activation of the method, with their names in the source.
  [[nodiscard]] Roots operands_in(const semantics::Config& c, syntax::MethodId method) const;

  /// A later call replaces an earlier one.
  void begin_method(const semantics::Config& c, Roots roots);
  void begin_invariant(const guard::Terms& terms, const semantics::Config& c, const Roots& roots,
                       semantics::Location subject);
  /// Gets each state of the run.
  void see(const semantics::Config& c);
  void expect_endless(syntax::ExprId at) { endless_at_ = at; }

  report::Breakage take(syntax::MethodId invariant) &&;

 private:
  struct Write {
    syntax::ExprId at;
    semantics::Location holder, value;
  };

  void note_write(const semantics::Config& c);
  void mark(semantics::Location node);
  void add_writes(semantics::Location node);

  report::NamedPlaces& places_;
  const syntax::Program& program_;
  StructurePrinter printer_{places_};
  TestWatch tests_{places_.source()};
  report::Breakage found_;
  std::optional<semantics::Config> at_entry_;
  Roots operands_;
  ShownStructure after_;
  std::vector<Write> writes_;
  semantics::Location subject_, endless_on_;
  bool is_in_invariant_ = false;
  std::optional<syntax::ExprId> endless_at_;
};

}  // namespace heapsum::check
