// SPDX-License-Identifier: Apache-2.0
// Offsets to places, and the printed form of a diagnostic.
#include <heapsum/base/source.hpp>

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/base/lines.hpp>
#include <heapsum/base/unicode.hpp>

namespace heapsum {

Source::Source(std::string name, std::string text)
    : name_(std::move(name)), text_(std::move(text)) {
  files_.push_back({name_, {0, static_cast<std::uint32_t>(text_.size())}});
  index_from(0);
}

Source::Source(std::string name, std::vector<SourceLine> lines)
    : name_(std::move(name)), elsewhere_(std::move(lines)) {}

std::uint32_t Source::add_lines(const std::vector<SourceLine>& lines) {
  const auto first = static_cast<std::uint32_t>(elsewhere_.size());
  elsewhere_.insert(elsewhere_.end(), lines.begin(), lines.end());
  return first;
}

void Source::add_file(std::string name, std::string_view text) {
  text_ += '\n';
  const auto begin = static_cast<std::uint32_t>(text_.size());
  text_ += text;
  files_.push_back({std::move(name), {begin, static_cast<std::uint32_t>(text_.size())}});
  index_from(begin);
}

void Source::index_from(std::size_t begin) {
  line_starts_.push_back(static_cast<std::uint32_t>(begin));
  for (auto i = static_cast<std::uint32_t>(begin); i < text_.size(); ++i) {
    if (text_[i] == '\n') line_starts_.push_back(i + 1);
    if (is_continuation_byte(text_[i])) continuations_.push_back(i);
  }
}

std::size_t Source::file_index(std::uint32_t offset) const {
  const auto after =
      std::ranges::upper_bound(files_, offset, {}, [](const File& f) { return f.where.begin; });
  return static_cast<std::size_t>(after - files_.begin()) - 1;
}

std::size_t Source::line_index(std::uint32_t offset) const {
  const auto after = std::ranges::upper_bound(line_starts_, offset);
  return static_cast<std::size_t>(after - line_starts_.begin()) - 1;
}

std::string Source::file_at(std::uint32_t offset) const {
  if (offset < elsewhere_.size()) return elsewhere_[offset].file;
  const std::size_t file = files_.empty() ? 0 : file_index(offset);
  return file == 0 ? std::string{} : files_[file].name;
}

Place Source::place(std::uint32_t offset) const {
  if (offset < elsewhere_.size()) return {elsewhere_[offset].line, 1};
  if (line_starts_.empty()) return {};
  const std::size_t line = line_index(offset);
  const std::size_t first_line = line_index(files_[file_index(offset)].where.begin);
  const auto continued = std::ranges::lower_bound(continuations_, offset) -
                         std::ranges::lower_bound(continuations_, line_starts_[line]);
  return {static_cast<std::uint32_t>(line - first_line + 1),
          offset - line_starts_[line] - static_cast<std::uint32_t>(continued) + 1};
}

std::string_view Source::line_at(std::uint32_t offset) const {
  if (line_starts_.empty()) return {};
  const std::uint32_t begin = line_starts_[line_index(offset)];
  const std::size_t end = text_.find('\n', begin);
  return text().substr(begin, end == std::string::npos ? end : end - begin);
}

std::string_view Source::text_of(Span span) const {
  return text().substr(span.begin, span.end - span.begin);
}

namespace {

constexpr std::size_t kShownWidth = 100;

/// The part of a line that is worth showing around a column, and the width of its text before that column.
struct Excerpt {
  std::string text;
  std::size_t column;
};

/// Control characters and wide spaces become spaces, and bytes that are not UTF-8 question marks.
Excerpt excerpt(std::string_view line, std::size_t column) {
  const std::size_t from = column > kShownWidth ? column - kShownWidth / 2 : 0;
  std::string text;
  std::size_t at = 0, bytes_before = 0;
  for (; !line.empty() && at < from + kShownWidth; ++at) {
    const auto c = first_character(line);
    const std::size_t bytes = c ? c->bytes : 1;
    const bool is_blank =
        c && (c->code < 0x20 || (c->code >= 0x7f && c->code < 0xa0) || wide_space_at(line) > 0);
    if (at >= from && c && !is_blank) text += line.substr(0, bytes);
    if (at >= from && (!c || is_blank)) text += c ? ' ' : '?';
    line.remove_prefix(bytes);
    if (at < column) bytes_before = text.size();
  }
  const std::size_t beyond_line = column - std::min(column, std::max(at, from));
  const std::size_t width = columns(std::string_view(text).substr(0, bytes_before)) + beyond_line;
  return {std::move(text), width};
}

std::string rendered_as(std::string_view severity, const Diagnostic& d, const Source& source) {
  const Place place = source.place(d.where.begin);
  const std::string_view line = source.line_at(d.where.begin);
  const std::string& file = source.files().empty()
                                ? source.name()
                                : source.files()[source.file_index(d.where.begin)].name;
  std::string out =
      fmt::format("{}:{}:{}: {}: {}\n", file, place.line, place.column, severity, d.message);
  const Excerpt shown_line = excerpt(line, place.column - 1);
  if (!shown_line.text.empty()) {
    const std::size_t length = columns(shown_line.text);
    const std::size_t room = length - std::min(length, shown_line.column);
    const std::size_t marked =
        d.where.begin < source.text().size() ? columns(source.text_of(d.where)) : 1;
    const std::size_t width = std::clamp<std::size_t>(marked, 1, std::max<std::size_t>(room, 1));
    out += fmt::format("    {}\n    {}^{}\n", shown_line.text, std::string(shown_line.column, ' '),
                       std::string(width - 1, '~'));
  }
  if (!d.hint.empty()) out += fmt::format("  hint: {}\n", d.hint);
  return out;
}

}  // namespace

std::string render(const Diagnostic& d, const Source& source) {
  return rendered_as("error", d, source);
}

std::string render_warning(const Diagnostic& d, const Source& source) {
  return rendered_as("warning", d, source);
}

}  // namespace heapsum
