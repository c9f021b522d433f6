// SPDX-License-Identifier: Apache-2.0
// The invariants of DriverWish::kept.
#pragma once

#include <heapsum/callers/api.hpp>
#include <heapsum/java/scenario.hpp>

namespace heapsum::drivers {

/// Returns the instance method that the invariant names.
const classfile::Method& invariant_of(callers::Api& api, const java::KeptInvariant& kept);

}  // namespace heapsum::drivers
