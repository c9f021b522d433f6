// SPDX-License-Identifier: Apache-2.0
// An observer learns of each step at which a lazy policy could tell an input object from a copy of it. It changes no step.
#pragma once

#include <heapsum/semantics/heap.hpp>

namespace heapsum::semantics {

class IdentityObserver {
 public:
  virtual ~IdentityObserver() = default;
  /// The program has compared two different input objects.
  virtual void compared(const syntax::Program& in, const InputObject& older,
                        const InputObject& newer) = 0;
  /// The program has written to a field of an input object of this class.
  virtual void written(ClassId of) = 0;
  /// The scope has no room for another object of this class.
  virtual void left_out(ClassId of) = 0;
};

/// While this lives, the symbolic machines of the thread tell the observer.
class ObservedIdentities {
 public:
  explicit ObservedIdentities(IdentityObserver& observer);
  ~ObservedIdentities();
  ObservedIdentities(const ObservedIdentities&) = delete;
  ObservedIdentities& operator=(const ObservedIdentities&) = delete;

 private:
  IdentityObserver* outer_;
};

}  // namespace heapsum::semantics
