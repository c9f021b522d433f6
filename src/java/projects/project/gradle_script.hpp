// SPDX-License-Identifier: Apache-2.0
// Splits a script in Groovy or Kotlin into statements of tokens. It knows brackets, comments and strings, and no further grammar.
#pragma once

#include <cstddef>
#include <cstdint>
#include <filesystem>
#include <span>
#include <string>
#include <vector>

namespace heapsum::programs {

struct ScriptToken {
  enum class Kind : std::uint8_t { name, string, symbol };

  Kind kind;
  std::string text;  // of a string, without its quotes
};

using ScriptTokens = std::span<const ScriptToken>;

struct ScriptStatement {
  std::vector<ScriptToken> context{};  // the heads of the blocks around it, the outermost first
  std::vector<ScriptToken> tokens{};
  std::size_t line = 0;
};

/// The head of a block is a statement too. Returns none if the file cannot be read.
std::vector<ScriptStatement> statements_of_script(const std::filesystem::path& file);

}  // namespace heapsum::programs
