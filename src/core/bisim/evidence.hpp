// SPDX-License-Identifier: Apache-2.0
// The evidence that two states are related. Their successors share most of their parts with them, so the next comparison looks
// only at what a step has changed, and its cost does not grow with the path.
#pragma once

#include <memory>
#include <vector>

#include "homomorphism.hpp"

namespace heapsum::bisim {

/// The parts of a state that its successors share. The machine copies a shared part before it changes it.
struct Snapshot {
  semantics::Heap heap;
  guard::Path path;
  semantics::Environment env;
  semantics::Continuation kont;
  semantics::Inputs inputs;
  semantics::History history;
  guard::Formula condition;  // the path under h
};

struct Interpretation;

struct Evidence {
  std::shared_ptr<Homomorphism> h;
  Snapshot left, right;
  guard::Formula together;  // φ_s ∧ HC
  /// A guard that h picks is not simply true. HC then depends on the values, so all of them are compared again.
  bool has_guards = false;
  std::shared_ptr<const Interpretation> interpretation{};  // with deferred sets, in place of h
};

Snapshot snapshot(const semantics::Config& c, guard::Formula condition);

/// True if the state has discovered the same of the input, so that h is the same.
bool has_same_input(const semantics::Config& c, const Snapshot& before);
bool extends_path(const semantics::Config& c, const Snapshot& before);

/// True if one is a copy of the other.
bool is_copy(const semantics::Value& a, const semantics::Value& b);
bool is_copy(const semantics::Environment& a, const semantics::Environment& b);

/// Returns the allocated objects that the step after the snapshot may assign to.
std::vector<semantics::Location> assigned_objects(const syntax::Program& program,
                                                  const Snapshot& before);

}  // namespace heapsum::bisim
