// SPDX-License-Identifier: Apache-2.0
// One context of Z3 for several solvers of one thread. Each context takes 16 MB in Z3 4.8, however small its queries are.
#pragma once

#include <memory>

namespace heapsum::solver {

class Context;

/// The context lives as long as a solver uses it.
using SharedContext = std::weak_ptr<Context>;

}  // namespace heapsum::solver
