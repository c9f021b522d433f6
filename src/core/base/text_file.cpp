// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/text_file.hpp>

#include <algorithm>
#include <array>
#include <cctype>
#include <cerrno>
#include <cstdint>
#include <filesystem>
#include <utility>

#include <iconv.h>

#include <fmt/format.h>

#include <heapsum/base/files.hpp>
#include <heapsum/base/literals.hpp>
#include <heapsum/base/unicode.hpp>

namespace heapsum {

namespace {

using namespace std::string_view_literals;

constexpr std::string_view kUtf8 = "UTF-8";

struct ByteOrderMark {
  std::string_view bytes, encoding;
};

// That of UTF-32LE begins with that of UTF-16LE.
constexpr auto kByteOrderMarks = std::to_array<ByteOrderMark>({{"\xEF\xBB\xBF"sv, kUtf8},
                                                               {"\xFF\xFE\0\0"sv, "UTF-32LE"},
                                                               {"\0\0\xFE\xFF"sv, "UTF-32BE"},
                                                               {"\xFF\xFE"sv, "UTF-16LE"},
                                                               {"\xFE\xFF"sv, "UTF-16BE"}});

class ToUtf8 {
 public:
  explicit ToUtf8(const std::string& from) : handle_(iconv_open(kUtf8.data(), from.c_str())) {}
  ~ToUtf8() {
    if (is_open()) iconv_close(handle_);
  }
  ToUtf8(const ToUtf8&) = delete;
  ToUtf8& operator=(const ToUtf8&) = delete;

  [[nodiscard]] bool is_open() const { return reinterpret_cast<std::intptr_t>(handle_) != -1; }

  /// The failure has the text before the first byte that is not of the encoding.
  Result<std::string, std::string> convert(std::string bytes) {
    constexpr auto kFailed = static_cast<std::size_t>(-1);
    std::string text;
    std::string buffer(std::size_t{1} << 16U, '\0');
    char* in = bytes.data();
    std::size_t left = bytes.size();
    for (bool is_flushed = false; !is_flushed;) {
      char* out = buffer.data();
      std::size_t room = buffer.size();
      is_flushed = left == 0;  // some encodings hold a letter back until they see what follows it
      const bool is_wrong =
          iconv(handle_, is_flushed ? nullptr : &in, &left, &out, &room) == kFailed &&
          errno != E2BIG;
      text.append(buffer.data(), out);
      if (is_wrong) return Failure{std::move(text)};
    }
    return text;
  }

 private:
  iconv_t handle_;
};

std::string with_line_feeds(std::string text) {
  std::size_t kept = 0;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const bool is_return = text[i] == '\r';
    text[kept++] = is_return ? '\n' : text[i];
    if (is_return && i + 1 < text.size() && text[i + 1] == '\n') ++i;
  }
  text.resize(kept);
  return text;
}

/// Comments count as code, because contracts are in them; but an apostrophe there begins nothing.
std::string with_plain_spaces(std::string_view text) {
  std::string plain;
  std::size_t comment_end = 0;
  for (std::size_t at = 0; at < text.size();) {
    const bool in_comment = at < comment_end;
    const std::string_view rest = text.substr(at, in_comment ? comment_end - at : text.size());
    if (const std::size_t space = wide_space_at(rest); space > 0) {
      plain += ' ';
      at += space;
      continue;
    }
    if (!in_comment) comment_end = at + comment_length(rest);
    const bool is_literal = rest[0] == '"' || (rest[0] == '\'' && !in_comment);
    const std::size_t length = is_literal ? literal_length(rest) : 1;
    plain += rest.substr(0, length);
    at += length;
  }
  return plain;
}

/// Removes the byte order mark from the bytes.
std::string take_encoding(std::string& bytes, TextKind kind, const std::string& named) {
  for (const ByteOrderMark& mark : kByteOrderMarks)
    if (bytes.starts_with(mark.bytes)) {
      bytes.erase(0, mark.bytes.size());
      return std::string(mark.encoding);
    }
  if (named.empty()) return std::string(kUtf8);
  const bool is_utf8_json = kind == TextKind::json && first_malformed(bytes) == std::string::npos &&
                            !bytes.contains('\0');
  return is_utf8_json ? std::string(kUtf8) : named;
}

Result<std::string, std::string> converted(const std::string& name, std::string bytes,
                                           const std::string& encoding) {
  if (encoding == kUtf8) return bytes;
  ToUtf8 converter(encoding);
  if (!converter.is_open())
    return Failure{fmt::format("{}: error: unknown encoding '{}'\n", name, encoding)};
  auto text = converter.convert(std::move(bytes));
  if (text) return text;
  const Source before(name, with_line_feeds(text.error()));
  Diagnostic wrong = not_utf8(before.text().size());
  wrong.message = fmt::format("this is not {}", encoding);
  return Failure{render(wrong, before)};
}

/// A text in UTF-16 that begins with an ASCII character has a zero in its first two bytes.
std::string lacking_mark(const std::string& name, std::string_view text) {
  if (text.size() < 2 || (text[0] == '\0') == (text[1] == '\0')) return {};
  return fmt::format(
      "{}:1:1: error: this is not UTF-8; it may be UTF-16 without a byte order mark\n"
      "  hint: name its encoding, as in --encoding {}\n",
      name, text[0] == '\0' ? "UTF-16BE" : "UTF-16LE");
}

}  // namespace

Result<std::string, std::string> read_text_file(const std::string& name, TextKind kind,
                                                const std::string& encoding) {
  auto bytes = read_file(name);
  if (!bytes) return bytes;
  return decode_text(name == "-" ? "<stdin>" : name, std::move(bytes).value(), kind, encoding);
}

Result<std::string, std::string> decode_text(const std::string& name, std::string bytes,
                                             TextKind kind, const std::string& encoding) {
  const std::string actual = take_encoding(bytes, kind, encoding);
  auto utf8 = converted(name, std::move(bytes), actual);
  if (!utf8) return utf8;
  std::string text = with_line_feeds(std::move(utf8).value());
  if (std::string wrong = lacking_mark(name, text); !wrong.empty())
    return Failure{std::move(wrong)};
  if (kind == TextKind::brackets) return text;
  if (const std::size_t at = first_malformed(text); at != std::string::npos)
    return Failure{render(not_utf8(at), Source(name, std::move(text)))};
  return with_plain_spaces(text);
}

bool is_known_encoding(const std::string& encoding) {
  // Behind a slash iconv takes options, with which it would drop or replace characters.
  return !encoding.contains('/') && ToUtf8(encoding).is_open();
}

Diagnostic not_utf8(std::size_t offset) {
  const auto at = static_cast<std::uint32_t>(offset);
  return {{at, at + 1},
          "this is not UTF-8",
          "name the file's encoding, as in --encoding windows-1252, or save it as UTF-8"};
}

bool has_extension(std::string_view name, std::string_view extension) {
  return name.size() >= extension.size() &&
         std::ranges::equal(name.substr(name.size() - extension.size()), extension, {},
                            [](unsigned char c) { return std::tolower(c); });
}

std::string path_beside(const std::string& file, std::string_view path) {
  return (std::filesystem::path(file).parent_path() / path).lexically_normal().string();
}

std::string file_key(const std::string& path) {
  std::error_code failed;
  const std::filesystem::path whole = std::filesystem::absolute(path, failed);
  return failed ? path : whole.lexically_normal().string();
}

bool is_java_file(std::string_view path, std::string_view name) {
  constexpr std::string_view kJava = ".java";
  if (!has_extension(path, kJava) || !name.ends_with(kJava)) return false;
  path.remove_suffix(kJava.size());
  name.remove_suffix(kJava.size());
  return path == name || path.ends_with("/" + std::string(name));
}

}  // namespace heapsum
