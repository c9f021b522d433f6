// SPDX-License-Identifier: Apache-2.0
// The declarations and statements of a Java source with their comments, which class files do not keep.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum::blame {

class Outline {
 public:
  /// Any text is accepted.
  explicit Outline(std::string_view text);

  /// Returns the simple names after @throws and @exception in the comments of the declarations around the line.
  [[nodiscard]] std::set<std::string> documented_at(std::uint32_t line) const;
  /// The same for all methods of this name.
  [[nodiscard]] std::set<std::string> documented_for(std::string_view method) const;
  /// The line, or a statement or declaration around it, has `// heapsum: ignore` or @SuppressWarnings("heapsum").
  [[nodiscard]] bool is_suppressed(std::uint32_t line) const;

 private:
  /// A statement up to its semicolon, or the head of a block.
  struct Part {
    std::string comments{}, code{};
    std::uint32_t first_line = 0, last_line = 0;  // the last includes the block
  };
  class Reader;

  std::vector<Part> parts_{};
  std::set<std::uint32_t> marked_lines_{};
};

}  // namespace heapsum::blame
