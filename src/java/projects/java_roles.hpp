// SPDX-License-Identifier: Apache-2.0
// The parts of a lowered Java program that an unfolded invariant may use, although they allocate or write.
#pragma once

#include <heapsum/lower/lower.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::programs {

syntax::Roles java_roles(const syntax::Program& program, const lower::JavaNames& names);

}  // namespace heapsum::programs
