// SPDX-License-Identifier: Apache-2.0
#include "row_words.hpp"

#include <algorithm>
#include <iterator>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/base/memory.hpp>

#include <heapsum/report/text/text_layout.hpp>

namespace heapsum::report {

namespace {

std::string with_flags(const std::string& text, const std::string& flags) {
  return flags.empty() ? text : text + " " + flags;
}

}  // namespace

std::string remark(const ComparisonRow& row) {
  switch (row.status) {
    case ComparisonRow::Status::finished: return "";
    case ComparisonRow::Status::timeout: return "timed out";
    case ComparisonRow::Status::max_work: return "reached --max-work";
    case ComparisonRow::Status::memory: return "out of memory";
    case ComparisonRow::Status::interrupted: return "interrupted";
    case ComparisonRow::Status::failed: return "failed: " + row.note;
    case ComparisonRow::Status::skipped: return "skipped: " + row.note;
  }
  return "";
}

std::string spread_text(const RepeatedTime& time) {
  return fmt::format("{:.4f} ({:.4f}-{:.4f})", time.median, time.least, time.most);
}

std::string limits_of_rows(const Comparison& c) {
  std::vector<std::string> parts;
  if (c.options.max_array_length)
    parts.push_back(fmt::format("arrays to {}", *c.options.max_array_length));
  if (c.options.max_string_length)
    parts.push_back(fmt::format("strings to {}", *c.options.max_string_length));
  for (std::string& limit : path_limits(c.options)) parts.push_back(std::move(limit));
  parts.push_back(c.options.unwind ? fmt::format("unwind {}", *c.options.unwind) : "unwind k+1");
  std::ranges::move(assumptions(c.options), std::back_inserter(parts));
  if (c.options.timeout_seconds)
    parts.push_back(fmt::format("at most {} s a row", *c.options.timeout_seconds));
  if (c.options.max_work)
    parts.push_back(fmt::format("at most {} units of work a row", *c.options.max_work));
  if (c.options.max_memory_bytes)
    parts.push_back(fmt::format("at most {} a row", memory_text(*c.options.max_memory_bytes)));
  if (c.repeat) parts.push_back(counted(*c.repeat, "run") + " of each row");
  return fmt::format("{}", fmt::join(parts, ", "));
}

std::string configuration_of(const Comparison& c, const ComparisonRow& row) {
  const ComparisonColumn* column = column_of(c, row);
  return with_flags(with_flags(row.mode, c.flags), column != nullptr ? column->flags : "");
}

std::vector<std::string> configuration_notes(const Comparison& c) {
  std::vector<std::string> notes;
  if (!c.flags.empty()) notes.push_back("Options: " + c.flags);
  for (const ComparisonColumn& column : c.columns)
    notes.push_back(
        fmt::format("Column {}: {}", column.name, with_flags(column.mode, column.flags)));
  return notes;
}

}  // namespace heapsum::report
