// SPDX-License-Identifier: Apache-2.0
// One path as text: its outcome, its condition, its heap.
#pragma once

#include <heapsum/report/writers.hpp>

#include <heapsum/report/text/text_layout.hpp>

#include <span>

namespace heapsum::report {

RenderedPath rendered(const PathFinding& path, const TextStyle& style);
/// "returned false", and before it "may" if that is the path's answer.
std::string outcome_line(const PathFinding& path, const Ink& ink);
/// Returns the rows of the writes, with those that are overwritten: "2" and "b.n := 1", or "-" and such a text with a remark.
std::vector<Equation> write_rows(const PathLog& log);
/// "2 b.n := b.n@1 + 1"
std::vector<std::string> write_texts(const PathLog& log);
/// "r2 = r1.boss@2"
std::vector<std::string> definition_texts(std::span<const Equation> definitions);
/// Cut and excluded paths, and long heaps beside a log, show only where it is asked for.
bool shows_heap(const PathFinding& path, const TextStyle& style);
/// The content is what the input has there, each case under the guard that says just that; `path` is its name in the input.
bool is_untouched(const FieldPicture& field, const std::string& path);
/// True for `v: a.v` in the object a, which text shows only with `-v`.
bool repeats_its_name(const ObjectPicture& object, const FieldPicture& field);
/// The guards of the field's cases are too long to be read.
bool leaves_guards_out(const FieldPicture& field, const TextStyle& style);
/// "9:11  ((this $ head) @ contains val)"
std::string place_text(const PlaceInSource& where);

}  // namespace heapsum::report
