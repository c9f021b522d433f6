// SPDX-License-Identifier: Apache-2.0
// Says what lowering has generated, and what the classes, fields and methods of the JDK are, for the analyses of Javalite.
#pragma once

#include <set>

#include <heapsum/lower/lower.hpp>
#include <heapsum/syntax/roles.hpp>

namespace heapsum::lower {

/// The program is checked. A class of the JDK counts as the user's if the entry or one of the invariants is in it.
syntax::Roles roles_of(const syntax::Program& program, const JavaNames& names,
                       const std::set<syntax::MethodId>& invariants);

}  // namespace heapsum::lower
