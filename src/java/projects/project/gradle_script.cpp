// SPDX-License-Identifier: Apache-2.0
#include "gradle_script.hpp"

#include <algorithm>
#include <cctype>
#include <string_view>
#include <utility>

#include <heapsum/base/files.hpp>
#include <heapsum/base/literals.hpp>

namespace heapsum::programs {

namespace {

bool is_part_of_script_name(char c) {
  return std::isalnum(static_cast<unsigned char>(c)) != 0 || c == '_';
}

class ScriptSplitter {
 public:
  std::vector<ScriptStatement> split(std::string_view text) && {
    while (!text.empty()) {
      const std::string_view taken = text.substr(0, take(text));
      line_ += static_cast<std::size_t>(std::ranges::count(taken, '\n'));
      text.remove_prefix(taken.size());
    }
    end_statement();
    return std::move(all_);
  }

 private:
  struct Block {
    std::size_t context;  // the size of the context around it
    int brackets;         // that are open around it
  };

  /// Returns the length of what it has taken from the start of the text.
  std::size_t take(std::string_view text) {
    using enum ScriptToken::Kind;
    if (const std::size_t length = comment_length(text); length > 0) return length;
    if (const std::size_t length = literal_length(text); length > 0) {
      add(string, text.substr(1, std::max<std::size_t>(length, 2) - 2));
      return length;
    }
    const auto length = static_cast<std::size_t>(
        std::ranges::find_if_not(text, is_part_of_script_name) - text.begin());
    if (length > 0)
      add(name, text.substr(0, length));
    else
      take_symbol(text.front());
    return std::max<std::size_t>(length, 1);
  }

  void take_symbol(char c) {
    if (c == '{') return open_block();
    if (c == '}') return close_block();
    if (c == ';' || (c == '\n' && !is_continued())) return end_statement();
    if (c == '(' || c == '[') ++brackets_;
    if (c == ')' || c == ']') --brackets_;
    if (std::isspace(static_cast<unsigned char>(c)) == 0) add(ScriptToken::Kind::symbol, {&c, 1});
  }

  [[nodiscard]] bool is_continued() const {
    if (next_.tokens.empty()) return false;
    const ScriptToken& last = next_.tokens.back();
    return brackets_ > 0 || (last.kind == ScriptToken::Kind::symbol &&
                             std::string_view(",=+.\\").contains(last.text));
  }

  void add(ScriptToken::Kind kind, std::string_view text) {
    if (next_.tokens.empty()) next_.line = line_;
    next_.tokens.push_back({kind, std::string(text)});
  }

  void end_statement() {
    if (next_.tokens.empty()) return;
    all_.push_back(next_);
    next_.tokens.clear();
  }

  void open_block() {
    const std::vector<ScriptToken> head = next_.tokens;
    end_statement();
    blocks_.push_back({next_.context.size(), std::exchange(brackets_, 0)});
    next_.context.append_range(head);
  }

  void close_block() {
    end_statement();
    if (blocks_.empty()) return;
    next_.context.resize(blocks_.back().context);
    brackets_ = blocks_.back().brackets;
    blocks_.pop_back();
  }

  std::vector<ScriptStatement> all_{};
  ScriptStatement next_{};
  std::vector<Block> blocks_{};
  int brackets_ = 0;
  std::size_t line_ = 1;
};

}  // namespace

std::vector<ScriptStatement> statements_of_script(const std::filesystem::path& file) {
  const auto text = read_file(file);
  return text ? ScriptSplitter().split(text.value()) : std::vector<ScriptStatement>();
}

}  // namespace heapsum::programs
