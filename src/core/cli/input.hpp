// SPDX-License-Identifier: Apache-2.0
// Files that say what inputs are.
#pragma once

#include <string>

#include <heapsum/base/result.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::cli {

/// Returns an empty literal if no file is named. Errors are ready to print.
Result<report::HeapLiteral, std::string> read_heap(const std::string& file,
                                                   const std::string& encoding);

/// From the literal of a file; without a file, the entry's object with default fields. Errors are ready to print.
Result<semantics::InputHeap, std::string> read_input(const std::string& file,
                                                     const report::HeapLiteral& literal,
                                                     const report::FrontEnd& source);

}  // namespace heapsum::cli
