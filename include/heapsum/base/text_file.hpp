// SPDX-License-Identifier: Apache-2.0
// The reader of every text file that a user gives: Javalite, Racket, Java, JML and JSON.
//
// Promise: however the file was saved, the result is UTF-8 without a byte order mark, with LF at the
// end of each line, and with each character in the line and column that it has in the file.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include <heapsum/base/result.hpp>
#include <heapsum/base/source.hpp>

namespace heapsum {

enum class TextKind : std::uint8_t {
  /// Javalite and Racket. Their reader passes over wide spaces, and over any bytes in a comment.
  brackets,
  /// Java and JML. Outside of literals, wide spaces become plain ones.
  java,
  /// As Java. A file that is well-formed UTF-8 is read as that, whatever encoding is named.
  json,
};

/// A byte order mark decides the encoding; without one it is `encoding`, or UTF-8 if that is empty.
/// The name - is standard input. The error is ready to print.
Result<std::string, std::string> read_text_file(const std::string& name, TextKind kind,
                                                const std::string& encoding);

/// The same for bytes that are in memory; `name` is for messages.
Result<std::string, std::string> decode_text(const std::string& name, std::string bytes,
                                             TextKind kind, const std::string& encoding);

bool is_known_encoding(const std::string& encoding);

/// The diagnostic for a byte that is not UTF-8.
Diagnostic not_utf8(std::size_t offset);

/// The name ends with the extension (".java", in lower case), in any letter case.
bool has_extension(std::string_view name, std::string_view extension);

/// Returns a path that is relative to the folder of `file` as one that is relative to the working directory.
std::string path_beside(const std::string& file, std::string_view path);

/// Two spellings of a path have the same key. Links are not followed.
std::string file_key(const std::string& path);

/// The path leads to the source that a class file calls `name`, as "src/List.JAVA" to "List.java".
bool is_java_file(std::string_view path, std::string_view name);

}  // namespace heapsum
