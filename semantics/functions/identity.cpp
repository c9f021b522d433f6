// SPDX-License-Identifier: Apache-2.0
#include "functions/identity.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/semantics/identity.hpp>

#include "policies/policy.hpp"

namespace heapsum::semantics {

namespace {

IdentityObserver*& identity_observer() {
  thread_local IdentityObserver* observer = nullptr;
  return observer;
}

bool is_observed(const Step& s, const Reference& r) {
  return r.is_certain() && r.location().is_input() && identity_observer() != nullptr &&
         s.policy.name != PolicyName::concrete;
}

}  // namespace

ObservedIdentities::ObservedIdentities(IdentityObserver& observer)
    : outer_(std::exchange(identity_observer(), &observer)) {}

ObservedIdentities::~ObservedIdentities() { identity_observer() = outer_; }

void note_compared(const Step& s, const Config& c, const Reference& a, const Reference& b) {
  if (!is_observed(s, a) || !is_observed(s, b) || a.location() == b.location()) return;
  const auto [older, newer] = std::minmax({a.location(), b.location()});
  identity_observer()->compared(s.program, c.heap.input(older), c.heap.input(newer));
}

void note_written(const Step& s, const Config& c, const Reference& object) {
  if (is_observed(s, object)) identity_observer()->written(c.heap[object.location()].of);
}

void note_left_out(ClassId of) {
  if (identity_observer() != nullptr) identity_observer()->left_out(of);
}

}  // namespace heapsum::semantics
