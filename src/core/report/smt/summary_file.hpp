// SPDX-License-Identifier: Apache-2.0
// The text of an export, whose names have definitions unless a solver would then load it slowly.
//
// A definition outlasts `reset-assertions`, and an assertion does not. But Z3 4.8 walks each definition with all that it uses, which
// takes quadratic time, and it splits a function on each `ite` there, which takes exponential time. So the text is held back in two
// forms while it is small. One has definitions, which choose by an array in place of `ite`. The other has constants with equations.
#pragma once

#include <ostream>
#include <set>
#include <string>
#include <string_view>

namespace heapsum::report::smt {

/// A definition that others use, or any text if it has no sort.
struct Passage {
  std::string text;
  std::string sort{};  // of each `ite` in it
};

class SummaryFile {
 public:
  explicit SummaryFile(std::ostream& out) : out_(out) {}

  /// The version line comes by itself.
  void write(std::string_view text) { hold(text, text); }
  void write(const Passage& passage) { hold(without_ite(passage), passage.text); }
  /// Later text uses no auxiliary name of the earlier text, since users join parts of two files.
  void begin_part(std::string prefix);
  /// Names a term that is slow to load as a definition.
  void define_constant(std::string_view name, std::string_view sort, std::string_view body);
  void end();

 private:
  std::string without_ite(const Passage& passage);
  void hold(std::string_view defined, std::string_view asserted);
  void use_assertions();

  std::ostream& out_;
  std::string with_definitions_, with_assertions_;
  bool uses_assertions_ = false;
  std::string prefix_ = "any/";
  std::set<std::string> choosers_;
};

}  // namespace heapsum::report::smt
