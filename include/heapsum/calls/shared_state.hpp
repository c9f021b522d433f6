// SPDX-License-Identifier: Apache-2.0
// The methods by which the tests of other classes may change what the tests of one class see, if all run in one JVM.
//
// It is an estimate that only chooses calls. Their runs show which results they change.
#pragma once

#include <string>
#include <vector>

#include <heapsum/callers/api.hpp>
#include <heapsum/projects/project.hpp>

namespace heapsum::calls {

/// The field is static or belongs to the constants of an enum, and a test may change it or its object.
bool is_shared_state(const classfile::ClassFile& owner, const classfile::Field& f);

/// Returns entries of `classes` outside the class that lead to such a field which the class may read. The nearest come first.
std::vector<programs::Entry> disturbers_of(callers::Api& api, const std::string& of_class,
                                           const std::vector<std::string>& classes);

}  // namespace heapsum::calls
