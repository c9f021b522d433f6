// SPDX-License-Identifier: Apache-2.0
// The names in a source file, as far as its tokens show them. The file need not compile, and may have any encoding.
#pragma once

#include <set>
#include <string>

namespace heapsum::programs {

struct Sketch {
  std::string package{};             // "p/q", or empty
  std::set<std::string> words{};     // outside of comments and literals
  std::set<std::string> declared{};  // types, by simple name
  std::set<std::string> extended{};  // the words in the supertypes of named and anonymous classes
  bool has_lambda = false;           // or a method reference
  bool has_code = false;             // also true if the file cannot be read
};

Sketch sketch_of(const std::string& file, const std::string& encoding);

}  // namespace heapsum::programs
