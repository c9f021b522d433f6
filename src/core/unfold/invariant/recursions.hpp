// SPDX-License-Identifier: Apache-2.0
// Finds the recursive methods and the loops that the assumptions of a program may run.
#pragma once

#include <heapsum/unfold/plan.hpp>

namespace heapsum::unfold {

/// Their roots are not chosen yet.
std::vector<Recursion> recursions_of(const syntax::Program& program, const syntax::Roles& roles);

/// Returns the loops that a call of the method may run, and at least one method of each cycle of calls.
std::vector<Recursion> recursions_under(const syntax::Program& program, const syntax::Roles& roles,
                                        syntax::MethodId first);

/// Throws a Misfit if a loop has the head of one around it, so that each would be a part of the other.
void refuse_tangled_loops(const std::vector<Recursion>& all);

/// Returns the methods that the entry may run beside its assumptions, itself included.
std::set<syntax::MethodId> methods_of_entry(const syntax::Program& program,
                                            const syntax::Roles& roles);

/// Returns the call graph of the code that a folded evaluation may visit. The roles must outlive it.
syntax::CallGraph folded_code(const syntax::Program& program, const syntax::Roles& roles);

/// Returns the argument if the expression calls one of `Roles::identities`, and else the expression.
syntax::ExprId without_identity(const syntax::Program& program, const syntax::Roles& roles,
                                syntax::ExprId e);

/// True if a part of the expression jumps to a loop or a block around it.
bool jumps_out_of(const syntax::Program& program, syntax::ExprId whole);

}  // namespace heapsum::unfold
