// SPDX-License-Identifier: Apache-2.0
// The sentences with which a report concludes. The terminal and the page are written from one list of them, so that neither can
// leave out what a result rests on.
#pragma once

#include <ostream>
#include <string>
#include <vector>

#include <heapsum/report/findings.hpp>

namespace heapsum::report {

class Ink;
struct Comparison;

/// One without a text ends a paragraph.
struct Statement {
  std::string text{};
  std::string margin{};     // before its first line: blanks, and perhaps a sign or a label
  std::size_t hanging = 0;  // the indent of its further lines; 0: it is never broken
};
using Statements = std::vector<Statement>;

/// Returns an item of a list: '-' marks a gap, '+' a ground, and '?' a doubt.
Statement signed_item(char sign, std::string text);

void write_statements(const Statements& all, std::ostream& out);
/// Returns a JSON array, with the margin and the text of each.
std::string json_of_statements(const Statements& all);

/// "summary, k 3, unwind 4, assuming List.repOK"
std::string settings_text(const Options& options);
/// Returns the totals of an exploration, and why they do not cover every input.
Statements totals_of(const Head& head, const Tail& tail, const Ink& ink);
/// Returns the answer to --where, or nothing.
Statements answer_of(const Head& head, const Tail& tail, const Ink& ink);
/// Returns what follows the tables of a comparison.
Statements conclusion_of(const Comparison& comparison);

}  // namespace heapsum::report
