// SPDX-License-Identifier: Apache-2.0
// Collects what the prover has to know of a program with abstract models.
#pragma once

#include <heapsum/lower/lower.hpp>

#include "world/world.hpp"

namespace heapsum::lower {

/// Adds the job's method if it is a primitive. Its body stays unsupported, so a primitive without a rule proves nothing.
/// Notes a refusal if the method needs more than the models have.
void note_primitive(const Job& job, AbstractModels& models);

/// Adds the rest, once nothing more is reached, and gives each subclass that overrides a model the field `overrides-model!`.
/// `is_raw`: the JDK's own bytecode was asked for.
AbstractModels completed(AbstractModels models, World& world, bool is_raw);

}  // namespace heapsum::lower
