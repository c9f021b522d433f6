// SPDX-License-Identifier: Apache-2.0
// A heap file may give a string or a builder in the JDK's own fields, as bytes and a coder.
#pragma once

#include <heapsum/report/findings.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

/// Returns the heap with such objects in the fields of their models, where the program has those.
HeapLiteral with_modelled_strings(const syntax::Program& program, HeapLiteral heap);

}  // namespace heapsum::report
