// SPDX-License-Identifier: Apache-2.0
// The bodies of the inexact functions of Math. The result for known numbers is computed, and any other is symbolic within the
// function's range. MathResult.java has the ranges, and MathSeries.java computes what is native in Java 17.
#pragma once

#include <optional>
#include <string>

#include "java/java.hpp"
#include "purpose.hpp"

namespace heapsum::lower {

/// Returns a model's text (models/models.hpp), or nothing if the method's own code is to run.
std::optional<std::string> math_model(Hierarchy& hierarchy, const MethodPlace& place,
                                      Purpose purpose);

}  // namespace heapsum::lower
