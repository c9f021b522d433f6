// SPDX-License-Identifier: Apache-2.0
// `private final Comparator<T> order = (a, b) -> …`: each object of the class has that lambda there.
#pragma once

#include <optional>

#include "java/hierarchy.hpp"

namespace heapsum::lower {

/// The call site whose lambda, which captures nothing or the object, is all that is assigned to the final field.
std::optional<LambdaSite> lambda_in(const FieldPlace& field);

}  // namespace heapsum::lower
