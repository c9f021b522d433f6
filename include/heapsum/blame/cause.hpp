// SPDX-License-Identifier: Apache-2.0
// Finds the cause of a Java failure by running its input on the concrete machine.
#pragma once

#include <cstddef>
#include <optional>
#include <vector>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/findings/check.hpp>
#include <heapsum/naming/java_view.hpp>

namespace heapsum::blame {

/// The first throw of the exception that ends a run.
struct Raised {
  semantics::OutcomeKind kind;
  std::vector<explore::Active> stack;  // the innermost first
};

/// `input` takes the path, which ends in an error. Returns nothing if the stack is unwound, and no concrete run tells.
std::optional<Raised> first_raised(const syntax::Program& program,
                                   const semantics::InputHeap& input,
                                   const semantics::Config& failed);
/// The same by a concrete run alone, for a program that can catch exceptions.
std::optional<Raised> first_raised(const syntax::Program& program,
                                   const semantics::InputHeap& input, std::uint64_t most_steps);
/// The expression throws what a variable holds, as `finally`, `synchronized` and many handlers do.
bool throws_variable(const syntax::Program& program, syntax::ExprId at);

/// Returns the parameters that the path has decided to be null.
std::vector<std::size_t> null_arguments(const syntax::Program& program,
                                        const semantics::Config& ended);

/// Returns the active methods of a state that is at `at`, the innermost first.
std::vector<explore::Active> active_methods(const syntax::Program& program,
                                            const semantics::Config& state, syntax::ExprId at);

/// Returns a cause with nothing but the stack and what it says of the input.
report::Cause cause_at(const report::JavaView& java, const semantics::InputHeap& input,
                       const std::vector<explore::Active>& stack);

/// `input` takes the path, which ends in an error.
report::Cause cause_of(const report::JavaView& java, const lower::JavaNames& names,
                       const semantics::InputHeap& input, const semantics::Config& failed);

}  // namespace heapsum::blame
