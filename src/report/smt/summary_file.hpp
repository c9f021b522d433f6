// SPDX-License-Identifier: Apache-2.0
// The text of an export, whose names have definitions unless a solver would then load it slowly.
//
// A definition outlasts `reset-assertions`, and an assertion does not. But Z3 4.8 can take minutes to load nested definitions
// (unfolded_size.hpp). So the text is held back while it is small. If it grows large, its first lines say so, and the slow terms
// become constants with equations.
#pragma once

#include <ostream>
#include <string>
#include <string_view>

#include "unfolded_size.hpp"

namespace heapsum::report::smt {

class SummaryFile {
 public:
  explicit SummaryFile(std::ostream& out) : out_(out) {}

  /// The version line comes by itself.
  void write(std::string_view text);
  /// Names a term that is slow to load as a definition. `shape` is "() Bool".
  void define_constant(std::string_view name, std::string_view shape, std::string_view body);
  void end();

 private:
  void hold(std::string_view defined, std::string_view asserted);

  std::ostream& out_;
  std::string with_definitions_{}, with_assertions_{};  // until one of the two is chosen
  UnfoldedSize unfolded_{};
  bool uses_assertions_ = false;
};

}  // namespace heapsum::report::smt
