// SPDX-License-Identifier: Apache-2.0
// Shrinking: a program loses declarations and expressions for as long as it still shows a failure.
#pragma once

#include <functional>
#include <string>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::generate {

/// Gets the text of a program, which may be ill-typed.
using Fails = std::function<bool(const std::string& text)>;

/// Returns the text of a failing program that no single edit can shorten. Requires: `program` fails, and its names are not
/// resolved.
std::string shrunk(syntax::Program program, const Fails& fails);

}  // namespace heapsum::generate
