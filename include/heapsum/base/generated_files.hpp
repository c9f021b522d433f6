// SPDX-License-Identifier: Apache-2.0
// The writer of the source files that heapsum generates into a user's folder.
//
// Promise: it loses nothing that a user wrote. Each file gets a checksum in its second line, and is replaced only while that fits.
// A file of a release that wrote no checksum is kept beside the new one.
#pragma once

#include <string>
#include <string_view>

namespace heapsum {

struct GeneratedFile {
  std::string path{};
  /// Its first line is a comment that begins with // or ;. Up to the first colon, it says what the file was generated for.
  std::string text{};
  std::string command{};  // "scan"
};

/// Says why the file at that path must not be replaced, ready to print; empty if it may be.
std::string refusal_to_replace(const GeneratedFile& file);

/// There is no refusal. Throws a WriteFailure.
void write_generated(const GeneratedFile& file);

/// Returns the text of a file as it was generated.
std::string without_checksum(std::string_view text);

}  // namespace heapsum
