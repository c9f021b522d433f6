// SPDX-License-Identifier: Apache-2.0
// Null, ρ and new [ehs, fig. 8] as sets of kinds. It says of a term what functions/targets.cpp says of listed locations.
#pragma once

#include <heapsum/guard/trace/view.hpp>
#include <heapsum/semantics/machine.hpp>

namespace heapsum::semantics::deferred {

struct Vocabulary {
  const syntax::Program& program;
  const Bounds& bounds;
  guard::Signature& signature;
};

/// Requires that some holder is an object that has the slot.
const guard::Access& field_access(const Vocabulary& s, guard::KindSet holders, FieldSlot f);
const guard::Access& parameter_access(const Vocabulary& s, LocalSlot x);

}  // namespace heapsum::semantics::deferred
