// SPDX-License-Identifier: Apache-2.0
#include "summary_file.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/report/smt_terms.hpp>

namespace heapsum::report::smt {
namespace {

constexpr std::size_t kMostDefinedBytes = 100'000;
constexpr std::string_view kVersionLine = "; heapsum summary, format version 1\n";
constexpr std::string_view kAboutAssertions =
    "; Assertions define some names, because this summary would load slowly otherwise.\n"
    "; Separate queries with (push) and (pop): (reset-assertions) would make their answers "
    "wrong.\n";

}  // namespace

void SummaryFile::begin_part(std::string prefix) { prefix_ = std::move(prefix); }

void SummaryFile::define_constant(std::string_view name, std::string_view sort,
                                  std::string_view body) {
  const std::string asserted =
      fmt::format("(declare-fun {0} () {1}) (assert (= {0} {2}))\n", name, sort, body);
  if (uses_assertions_) return write(asserted);
  hold(
      without_ite({fmt::format("(define-fun {} () {} {})\n", name, sort, body), std::string(sort)}),
      asserted);
}

std::string SummaryFile::without_ite(const Passage& passage) {
  constexpr std::string_view kIte = "(ite ";
  std::string text = passage.text;
  const std::string& sort = passage.sort;
  if (uses_assertions_ || sort.empty() || !text.contains(kIte)) return text;
  if (sort.starts_with("Float")) use_assertions();  // few solvers combine arrays with floats
  const std::string chooser = symbol(prefix_ + "if/" + sort), call = "(" + chooser + " ";
  for (auto at = text.find(kIte); at != std::string::npos; at = text.find(kIte, at + call.size()))
    text.replace(at, kIte.size(), call);
  if (!choosers_.insert(chooser).second) return text;
  return fmt::format(
      "(declare-const {0} (Array Bool {2}))\n"
      "(define-fun {1} ((c Bool) (a {2}) (b {2})) {2} (select (store (store {0} true b) c a) "
      "true))\n{3}",
      symbol(prefix_ + "slots/" + sort), chooser, sort, text);
}

void SummaryFile::hold(std::string_view defined, std::string_view asserted) {
  if (uses_assertions_) {
    out_ << asserted;
    return;
  }
  with_definitions_ += defined;
  with_assertions_ += asserted;
  if (with_definitions_.size() > kMostDefinedBytes) use_assertions();
}

void SummaryFile::use_assertions() {
  uses_assertions_ = true;
  out_ << kVersionLine << kAboutAssertions << with_assertions_;
}

void SummaryFile::end() {
  if (!uses_assertions_) out_ << kVersionLine << with_definitions_;
}

}  // namespace heapsum::report::smt
