// SPDX-License-Identifier: Apache-2.0
// The tests that the common rules make of references, as formulas over the guards of their listed sets.
#include "policies/policy.hpp"

namespace heapsum::semantics {
namespace {

Formula may_be_stored(const Step& s, Config& c, const Reference& array, const Reference& v) {
  Formula fits = v.guard_of(Location::null());
  for (const auto& [guard, l] : objects_of(s, array)) {
    const ClassId of = syntax::element_type(s.program, c.heap[l].of).of;
    fits = s.terms.either(fits, s.terms.both(guard, instance_guard(s, c, v, of)));
  }
  return fits;
}

Formula passes_cast(const Step& s, Config& c, const Reference& r, ClassId of) {
  return s.terms.either(r.guard_of(Location::null()), instance_guard(s, c, r, of));
}

Value field_if_certain(const Step&, const Config& c, const Reference& r, FieldSlot f) {
  return r.is_certain() && r.location().is_object() ? c.heap[r.location()].fields[f.index()]
                                                    : Value{};
}

}  // namespace

const ReferenceTests kListedTests{
    .same = [](const Step& s, Config&, const Reference& a,
               const Reference& b) { return same_reference(s, a, b); },
    .instance = [](const Step& s, Config& c, const Reference& r,
                   ClassId of) { return instance_guard(s, c, r, of); },
    .fits = passes_cast,
    .storable = may_be_stored,
    .length = [](const Step& s, Config& c, const Reference& r) { return length_of(s, c, r); },
    .peek = field_if_certain};

}  // namespace heapsum::semantics
