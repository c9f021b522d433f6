// SPDX-License-Identifier: Apache-2.0
#pragma once

#include "policies/policy.hpp"

namespace heapsum::semantics::summary {

/// Returns whether φx may hold. If so, the path goes on with a model of φx. The new object will exist in that model, so
/// queries about the object need no search.
bool adopt_model(const Step& s, Config& c, Formula when);

/// Initialises each of the places where it is the one that is meant and uninitialised. Where the
/// bounds leave nothing to point to, c ends as cut.
void initialise(const Step& s, Config& c, const Places& places);

/// The same with one choice for all places, which are fields of r. Returns false, and does nothing, where that does not apply.
bool initialise_together(const Step& s, Config& c, const Reference& r, const Places& places);

/// θ_null ∪ θ_alias ∪ θ_new of the unknown that is the content under φx (`when`); nothing where no
/// heap within the bounds has φx on this path. `kept` is the part of φx that the guards must
/// repeat.
std::optional<LocationSet> summarise(const Step& s, Config& c, const Discovery& d, Formula when,
                                     Formula kept);

}  // namespace heapsum::semantics::summary
