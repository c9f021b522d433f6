// SPDX-License-Identifier: Apache-2.0
// Source text, places in it, and diagnostics about it.
//
// Promise: every complaint about a user's file is a Diagnostic, and prints as
//     list.javalite:12:7: error: no field 'nxt' in class Node
//         (this $ nxt)
//                 ^~~
//       hint: did you mean 'next'?
// Lines and columns count from 1; a column counts characters.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace heapsum {

/// Half-open range of byte offsets into a Source's text.
struct Span {
  std::uint32_t begin = 0;
  std::uint32_t end = 0;
  auto operator<=>(const Span&) const = default;
};

struct Place {
  std::uint32_t line = 1;
  std::uint32_t column = 1;
  auto operator<=>(const Place&) const = default;
};

/// A line of a text that is not here.
struct SourceLine {
  std::string file;
  std::uint32_t line = 0;  // 0: not known
};

class Source {
 public:
  Source() = default;
  Source(std::string name, std::string text);
  /// Offset n is somewhere in the n-th of these lines.
  Source(std::string name, std::vector<SourceLine> lines);
  /// Appends such lines, and returns the offset of the first.
  std::uint32_t add_lines(const std::vector<SourceLine>& lines);

  /// One of the files whose texts follow each other in text().
  struct File {
    std::string name;
    Span where;
  };
  /// Appends a file that the first one refers to. Its lines count from 1 again.
  void add_file(std::string name, std::string_view text);
  [[nodiscard]] const std::vector<File>& files() const { return files_; }
  /// The index in files() of the one that holds the offset. Requires a text.
  [[nodiscard]] std::size_t file_index(std::uint32_t offset) const;

  /// The name of the first file.
  [[nodiscard]] const std::string& name() const { return name_; }
  [[nodiscard]] std::string_view text() const { return text_; }
  [[nodiscard]] Place place(std::uint32_t offset) const;
  /// The file of a line that is elsewhere or in an added file; empty: the first file.
  [[nodiscard]] std::string file_at(std::uint32_t offset) const;
  /// The whole line (no newline) that holds the offset.
  [[nodiscard]] std::string_view line_at(std::uint32_t offset) const;
  [[nodiscard]] std::string_view text_of(Span span) const;

 private:
  void index_from(std::size_t begin);
  [[nodiscard]] std::size_t line_index(std::uint32_t offset) const;

  std::string name_;
  std::string text_;
  std::vector<std::uint32_t> line_starts_;
  std::vector<std::uint32_t> continuations_;  // offsets of the bytes that begin no character
  std::vector<File> files_;
  std::vector<SourceLine> elsewhere_;
};

/// What is wrong with a user's program or file.
struct Diagnostic {
  Span where;
  std::string message;
  std::string hint;  // empty: none
};

/// The printed form shown above, with a final newline. Long lines are shortened around the span.
std::string render(const Diagnostic& d, const Source& source);
/// The same with "warning" in place of "error".
std::string render_warning(const Diagnostic& d, const Source& source);

}  // namespace heapsum
