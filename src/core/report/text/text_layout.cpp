// SPDX-License-Identifier: Apache-2.0
// Line breaks and colours.
#include <heapsum/report/text/text_layout.hpp>

#include <algorithm>
#include <array>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/report/findings.hpp>

namespace heapsum::report {

namespace {

bool is_connective(std::string_view word) {
  static constexpr std::array<std::string_view, 5> kConnectives{"∧", "∨", "and", "or", "|"};
  return word.size() <= 3 && std::ranges::find(kConnectives, word) != kConnectives.end();
}

bool has_single_spaces(std::string_view text) {
  return !text.starts_with(' ') && !text.ends_with(' ') &&
         text.find("  ") == std::string_view::npos;
}

std::size_t end_of_word(std::string_view text, std::size_t at) {
  return std::min(text.find(' ', at), text.size());
}

/// A piece stays together as long as it fits. Each but the first begins with a connective.
std::size_t end_of_piece(std::string_view text, std::size_t at) {
  std::size_t end = end_of_word(text, at);
  while (end < text.size()) {
    const std::size_t next = end_of_word(text, end + 1);
    if (is_connective(text.substr(end + 1, next - end - 1))) break;
    end = next;
  }
  return end;
}

}  // namespace

void wrap(std::string_view text, std::size_t width,
          const std::function<void(std::string_view)>& on_line) {
  if (!has_single_spaces(text))
    return wrap(fmt::format("{}", fmt::join(words_of(text), " ")), width, on_line);
  if (text.empty()) return;
  if (text.size() <= width) return on_line(text);
  const bool is_ascii = columns(text) == text.size();
  const auto fits = [&](std::size_t begin, std::size_t end) {
    return (is_ascii ? end - begin : columns(text.substr(begin, end - begin))) <= width;
  };
  std::size_t line = 0;  // where the open one begins
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t piece_end = end_of_piece(text, at);
    for (const bool is_whole = fits(at, piece_end); at < piece_end;) {
      const std::size_t end = is_whole ? piece_end : end_of_word(text, at);
      if (at > line && !fits(line, end)) {
        on_line(text.substr(line, at - 1 - line));
        line = at;
      }
      at = end + 1;
    }
  }
  on_line(text.substr(line));
}

std::vector<std::string> wrapped(std::string_view text, std::size_t width) {
  std::vector<std::string> lines;
  wrap(text, width, [&](std::string_view line) { lines.emplace_back(line); });
  return lines;
}

std::vector<std::string> bracketed(std::vector<std::string> conjuncts) {
  for (std::string& text : conjuncts) {
    int depth = 0;
    bool is_disjunction = false;
    for (std::size_t i = 0; i < text.size(); ++i) {
      depth += text[i] == '(' ? 1 : text[i] == ')' ? -1 : 0;
      is_disjunction |= depth == 0 && std::string_view(text).substr(i).starts_with(" or ");
    }
    if (is_disjunction && conjuncts.size() > 1) text = "(" + text + ")";
  }
  return conjuncts;
}

std::string counted(std::uint64_t n, std::string_view singular, std::string_view plural) {
  if (n == 1) return fmt::format("1 {}", singular);
  return plural.empty() ? fmt::format("{} {}s", grouped(n), singular)
                        : fmt::format("{} {}", grouped(n), plural);
}

std::string grouped(std::uint64_t n) {
  std::string digits = std::to_string(n);
  if (digits.size() <= 4) return digits;
  for (std::size_t at = digits.size(); at > 3;) digits.insert(at -= 3, " ");
  return digits;
}

std::string with_exception(OutcomeKind kind, const std::string& exception) {
  return exception.empty() ? std::string(word(kind)) : fmt::format("{} {}", word(kind), exception);
}

std::string Ink::in(std::string_view code, std::string_view s) const {
  return on_ ? fmt::format("\x1b[{}m{}\x1b[0m", code, s) : std::string(s);
}

std::vector<std::string> path_limits(const Options& options) {
  std::vector<std::string> all;
  if (options.call_depth) all.push_back(fmt::format("call depth {}", *options.call_depth));
  if (options.branch_bound)
    all.push_back(fmt::format("branch bound {}{}", *options.branch_bound,
                              options.branches_in_a_row ? "" : " on a path"));
  if (options.max_pc) all.push_back(fmt::format("conditions to {}", *options.max_pc));
  return all;
}

std::vector<std::string> assumptions(const Options& options) {
  std::vector<std::string> all;
  if (!options.symbolic_null) all.emplace_back("no symbolic null");
  if (!options.symbolic_alias) all.emplace_back("no symbolic aliases");
  if (options.has_lawful_elements) all.emplace_back("lawful elements");
  for (const std::string& m : options.assumed) all.push_back("assuming " + m);
  for (const std::string& fact : options.implied) all.push_back("assuming " + fact);
  if (options.keeps_invariants) all.emplace_back("asserted again afterwards");
  if (!options.why_not_unfolded.empty())
    all.push_back("not unfolded because " + options.why_not_unfolded);
  if (!options.regions.empty())
    all.push_back(fmt::format("assuming regions {}", fmt::join(options.regions, ", ")));
  for (const std::string& m : options.by_contract) all.push_back(m + " by its contract");
  const auto simple = [](std::string name) {
    name.erase(0, name.rfind('.') + 1);
    std::ranges::replace(name, '$', '.');
    return name;
  };
  for (const auto& [type, classes] : options.implementations) {
    std::string text = simple(type) + " as ";
    for (std::size_t i = 0; i < classes.size(); ++i)
      text += (i == 0 ? "" : " or ") + simple(classes[i]);
    all.push_back(std::move(text));
  }
  return all;
}

}  // namespace heapsum::report
