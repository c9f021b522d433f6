// SPDX-License-Identifier: Apache-2.0
// What unfolding has skipped. The passes that are left out get a search of their own, with the whole invariant and small bounds.
#pragma once

#include "attempt/request.hpp"

namespace heapsum::check {

/// Returns the static fields, by their names in Java, that only the doomed methods of an unfolded invariant read. No verdict depends
/// on what earlier calls have left there.
std::vector<std::string> statics_of_doomed(const task::Task& task);

/// Returns where a brief search of those passes ends, if it needs code that is not lowered yet. That is asked first, since the main
/// search may leave no work for another program.
std::set<syntax::ExprId> code_for_other_passes(const task::Task& task, const Java& java,
                                               Beyond beyond, task::Reporter& reporter);

/// Adds its defects to the method, which is then no safer than that search. Does nothing if no pass was left out.
void search_other_passes(const task::Task& task, const Java& java, Beyond beyond,
                         task::Reporter& reporter, CheckedMethod& checked);

}  // namespace heapsum::check
