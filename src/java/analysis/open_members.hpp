// SPDX-License-Identifier: Apache-2.0
// The members that a caller can use.
#pragma once

#include <heapsum/analysis/code.hpp>

namespace heapsum::analysis {

bool is_open(classfile::AccessFlags member);
/// Returns the methods of the hidden classes of an object that override one which callers can name, or stand behind a bridge.
std::vector<MethodPlace> callable_on(Code& code, const Klass& of);

}  // namespace heapsum::analysis
