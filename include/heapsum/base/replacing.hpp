// SPDX-License-Identifier: Apache-2.0
// Decides for every option that writes a file whether it may replace the file that has that name.
//
// Promise: no output replaces a file that the run has read, or a source or class that heapsum did not write. Generated tests
// have a stricter rule of their own, in generated_files.hpp.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>

namespace heapsum {

struct OutputKind {
  /// The files that it may replace beside its own earlier output and an empty file.
  enum class Replaces : std::uint8_t { all_but_code, nothing_else };

  std::string_view name = "a report";
  Replaces replaces = Replaces::all_but_code;
  /// Recognizes an earlier output of this kind by its bytes. Without it, no source or class counts as one.
  std::function<bool(std::string_view bytes)> is_earlier_output{};
};

/// Says why the file must not be replaced, as the reason of a WriteFailure; empty if it may be. A pipe, a device and a descriptor
/// such as /dev/stdout are not replaced, and take any output.
std::string obstacle_to_replacing(const std::string& file, const OutputKind& kind);

}  // namespace heapsum
