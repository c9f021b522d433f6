// SPDX-License-Identifier: Apache-2.0
#include "summary_file.hpp"

#include <fmt/format.h>

namespace heapsum::report::smt {
namespace {

// On the examples, Z3 loads a file within both limits in a third of a second.
constexpr std::size_t kMostDefinedBytes = 200'000;
constexpr double kMostUnfoldedNodes = 5e7;
constexpr std::string_view kVersionLine = "; heapsum summary, format version 1\n";
constexpr std::string_view kAboutAssertions =
    "; This summary is large, so assertions define some of its names.\n"
    "; Separate queries with (push) and (pop): (reset-assertions) would make their answers "
    "wrong.\n";

}  // namespace

void SummaryFile::write(std::string_view text) { hold(text, text); }

void SummaryFile::define_constant(std::string_view name, std::string_view shape,
                                  std::string_view body) {
  hold(uses_assertions_ ? "" : fmt::format("(define-fun {} {} {})\n", name, shape, body),
       fmt::format("(declare-fun {0} {1}) (assert (= {0} {2}))\n", name, shape, body));
}

void SummaryFile::hold(std::string_view defined, std::string_view asserted) {
  if (uses_assertions_) {
    out_ << asserted;
    return;
  }
  with_definitions_ += defined;
  with_assertions_ += asserted;
  unfolded_.add(defined);
  if (with_definitions_.size() <= kMostDefinedBytes && unfolded_.total() <= kMostUnfoldedNodes)
    return;
  uses_assertions_ = true;
  out_ << kVersionLine << kAboutAssertions << with_assertions_;
}

void SummaryFile::end() {
  if (!uses_assertions_) out_ << kVersionLine << with_definitions_;
}

}  // namespace heapsum::report::smt
