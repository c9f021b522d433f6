// SPDX-License-Identifier: Apache-2.0
// Hints for Java's notation in a Javalite program. `void`, `boolean` and `return` remain valid names, so their hints
// apply only where they name nothing.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include <heapsum/base/source.hpp>

namespace heapsum::syntax {

/// Says how Javalite writes a word of Java, such as `boolean`, `&&` or `a.b`. Returns `otherwise` for any other word.
[[nodiscard]] std::string java_hint(std::string_view word, std::string otherwise = {});

/// Finds the first comment in Java's notation. Its words and brackets would cause errors far from it.
[[nodiscard]] std::optional<Diagnostic> java_comment(const Source& source);

}  // namespace heapsum::syntax
