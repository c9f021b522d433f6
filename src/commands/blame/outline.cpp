// SPDX-License-Identifier: Apache-2.0
#include "outline.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/base/literals.hpp>

namespace heapsum::blame {

namespace {

constexpr std::string_view kSpaces = " \t\r\n\f";

bool has_mark(std::string_view comment) {
  return comment.contains("heapsum: ignore") || comment.contains("heapsum:ignore");
}

bool has_annotation(std::string_view code) {
  const std::size_t at = code.find("SuppressWarnings");
  return at != std::string_view::npos && code.find("\"heapsum\"", at) < code.find(')', at);
}

void add_documented(std::string_view comments, std::set<std::string>& into) {
  for (const std::string_view tag : {"@throws", "@exception"})
    for (std::size_t at = comments.find(tag); at != std::string_view::npos;
         at = comments.find(tag, at + 1)) {
      const std::size_t begin = comments.find_first_not_of(" \t\n*/", at + tag.size());
      std::string_view name = comments.substr(std::min(begin, comments.size()));
      name = name.substr(0, name.find_first_of(" \t\n*,:"));
      into.emplace(name.substr(name.rfind('.') + 1));
    }
}

/// Returns the length of the comment, literal or single character at the front.
std::size_t token_length(std::string_view text) {
  return std::max({comment_length(text), literal_length(text), std::size_t{1}});
}

}  // namespace

/// Whatever stands between parentheses, a lambda's body too, belongs to the part around it.
class Outline::Reader {
 public:
  explicit Reader(Outline& into) : into_(into) {}

  void read(std::string_view token) {
    if (token.starts_with("//") || token.starts_with("/*"))
      comment(token);
    else if (kSpaces.contains(token[0]))
      part_.code += part_.code.ends_with(' ') ? "" : " ";
    else
      code(token);
    line_ += static_cast<std::uint32_t>(std::ranges::count(token, '\n'));
  }

 private:
  void comment(std::string_view text) {
    if (code_line_ == line_ && !text.starts_with("/**")) {
      if (has_mark(text)) into_.marked_lines_.insert(line_);
    } else {
      part_.comments.append(text).append("\n");
    }
  }

  void code(std::string_view token) {
    code_line_ = line_;
    if (part_.first_line == 0) part_.first_line = line_;
    part_.code += token;
    if (token == "(") ++parentheses_;
    if (token == ")" && parentheses_ > 0) --parentheses_;
    if (parentheses_ > 0 || (token != ";" && token != "{" && token != "}")) return;
    part_.last_line = line_;
    if (token == "}" && !blocks_.empty()) {
      into_.parts_[blocks_.back()].last_line = line_;
      blocks_.pop_back();
    }
    if (token == "{") blocks_.push_back(into_.parts_.size());
    into_.parts_.push_back(std::exchange(part_, {}));
  }

  Outline& into_;
  Part part_{};
  std::vector<std::size_t> blocks_{};  // the parts whose blocks are open
  std::uint32_t line_ = 1, code_line_ = 0, parentheses_ = 0;
};

Outline::Outline(std::string_view text) {
  Reader reader(*this);
  while (!text.empty()) {
    const std::size_t length = token_length(text);
    reader.read(text.substr(0, length));
    text.remove_prefix(length);
  }
}

std::set<std::string> Outline::documented_at(std::uint32_t line) const {
  std::set<std::string> all;
  for (const Part& part : parts_)
    if (part.first_line <= line && line <= part.last_line) add_documented(part.comments, all);
  return all;
}

std::set<std::string> Outline::documented_for(std::string_view method) const {
  const std::string head = " " + std::string(method) + "(";
  std::set<std::string> all;
  for (const Part& part : parts_)
    if (part.code.contains(head)) add_documented(part.comments, all);
  return all;
}

bool Outline::is_suppressed(std::uint32_t line) const {
  return marked_lines_.contains(line) || std::ranges::any_of(parts_, [&](const Part& part) {
           return part.first_line <= line && line <= part.last_line &&
                  (has_mark(part.comments) || has_annotation(part.code));
         });
}

}  // namespace heapsum::blame
