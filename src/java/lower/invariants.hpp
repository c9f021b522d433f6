// SPDX-License-Identifier: Apache-2.0
// Makes the lowered code of assumed invariants cheaper, by what analysis/invariant_code.hpp finds. No path changes.
//
// Calls on private collections go to the models of models/texts/light.txt. That happens after the JDK's methods were lowered, so
// the input has the same classes as without it, and the analysis knows all of them.
#pragma once

#include <map>
#include <set>
#include <vector>

#include "jobs.hpp"

namespace heapsum::lower {

class Invariants {
 public:
  explicit Invariants(World& world) : world_(world) {}

  void add(const MethodPlace& invariant) { assumed_.push_back(invariant); }
  /// Makes lower_all do the work.
  void lighten_in(Wish& wish, const MethodPlace& entry);
  /// Declares the methods of read-only invariants `pure`, which lets the search look ahead. The program is checked.
  void mark_pure(syntax::Program& program) const;

 private:
  void lighten(const MethodPlace& entry);

  World& world_;
  std::vector<MethodPlace> assumed_{};
  std::map<const classfile::Method*, std::vector<syntax::MethodId>> lowered_{};
  std::set<syntax::MethodId> read_only_{};
};

}  // namespace heapsum::lower
