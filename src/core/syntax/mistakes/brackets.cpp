// SPDX-License-Identifier: Apache-2.0
#include "brackets.hpp"

#include <algorithm>
#include <cstdlib>
#include <limits>
#include <string>
#include <utility>
#include <vector>

#include <fmt/format.h>

#include "read/reader.hpp"

namespace heapsum::syntax {

namespace {

constexpr std::size_t kMaxRepairs = 3;  // in one text
constexpr std::size_t kMaxRepairedBytes = std::size_t{4}
                                          << 20U;  // of the texts that a search tries

/// Inserts a closing bracket after a token, or removes one.
struct BracketRepair {
  enum class Kind : std::uint8_t { insert, remove };
  Kind kind = Kind::insert;
  Span token{};
  std::uint32_t opening = 0;  // offset of the bracket that it closes
  std::uint32_t line = 0;     // whose indentation disagrees; 0 at the end of the text
};

char closer_for(char opening) { return opening == '[' ? ']' : ')'; }

/// Compares the indentation of each line with the lists that are open there.
class Indentation {
 public:
  explicit Indentation(const Source& source) : source_(source) {
    const Tokens tokens = tokens_of(source);
    if (!tokens.is_complete) return;
    for (const Span token : tokens.spans) {
      if (!take(token)) {
        // A bracket of the wrong kind tells which list was left open.
        std::erase_if(repairs_, [&](const BracketRepair& repair) {
          return repair.kind != Kind::insert || repair.opening != closed_.back().opening;
        });
        surplus_ = 0;
        return;
      }
      last_ = token;
    }
    if (!open_.empty()) repairs_.push_back({Kind::insert, last_, open_.back()});
    if (is_balanced()) return;
    const Kind needed = surplus_ > 0 ? Kind::insert : Kind::remove;
    std::erase_if(repairs_, [&](const BracketRepair& repair) { return repair.kind != needed; });
  }

  [[nodiscard]] int surplus() const { return surplus_; }
  [[nodiscard]] bool is_balanced() const { return surplus_ == 0; }
  [[nodiscard]] const std::vector<BracketRepair>& repairs() const { return repairs_; }

 private:
  using Kind = BracketRepair::Kind;

  /// Returns false for a closing bracket of the wrong kind.
  bool take(Span token) {
    const char c = source_.text()[token.begin];
    if (c == ')' || c == ']') return close(token);
    const Place place = source_.place(token.begin);
    if (place.line != source_.place(last_.begin).line) begin_line(place);
    if (c == '(' || c == '[') {
      open_.push_back(token.begin);
      ++surplus_;
    }
    return true;
  }

  bool close(Span token) {
    --surplus_;
    if (open_.empty()) {
      repairs_.push_back({Kind::remove, token});
      return true;
    }
    closed_.push_back({Kind::remove, token, open_.back()});
    open_.pop_back();
    return source_.text()[token.begin] == closer_for(source_.text()[closed_.back().opening]);
  }

  /// A line is inside a list if it begins to the right of the list's opening bracket.
  void begin_line(Place first) {
    const auto holds_line = [&](std::uint32_t opening) {
      return source_.place(opening).column < first.column;
    };
    if (!open_.empty() && !holds_line(open_.back()))
      repairs_.push_back({Kind::insert, last_, open_.back(), first.line});
    const auto early = std::ranges::find_if(closed_, holds_line, &BracketRepair::opening);
    if (early != closed_.end())
      repairs_.push_back({Kind::remove, early->token, early->opening, first.line});
    closed_.clear();
  }

  const Source& source_;
  std::vector<std::uint32_t> open_;
  std::vector<BracketRepair> closed_;  // since the last line began
  std::vector<BracketRepair> repairs_;
  Span last_;
  int surplus_ = 0;  // of opening brackets
};

Source with_repair(const Source& source, const BracketRepair& repair) {
  std::string text(source.text());
  if (repair.kind == BracketRepair::Kind::insert)
    text.insert(repair.token.end, 1, closer_for(text[repair.opening]));
  else
    text[repair.token.begin] = ' ';
  return {source.name(), std::move(text)};
}

/// Searches for the repairs after which the text parses, or else agrees best with its indentation.
class RepairSearch {
 public:
  static constexpr std::size_t kUnreadable = std::numeric_limits<std::size_t>::max();
  static constexpr std::size_t kHasErrors = kUnreadable / 2;

  explicit RepairSearch(const FirstError& first_error) : first_error_(first_error) {}

  /// Counts the lines that disagree after this repair and the best `further` ones, and adds at least kHasErrors unless the text parses.
  std::size_t damage(const Source& source, const BracketRepair& repair, std::size_t further) {
    bytes_ += source.text().size();
    if (is_exhausted()) return kUnreadable;
    const Source repaired = with_repair(source, repair);
    if (further == 0 && !read(repaired)) return kUnreadable;
    const Indentation indentation(repaired);
    if (further == 0) return indentation.repairs().size() + damage_by_errors(repaired);
    std::size_t least = kUnreadable;
    for (const BracketRepair& next : indentation.repairs())
      if (least > 0 && next.token.begin >= repair.token.begin)
        least = std::min(least, damage(repaired, next, further - 1));
    return least;
  }

  [[nodiscard]] bool is_exhausted() const { return bytes_ > kMaxRepairedBytes; }

 private:
  /// A wrong repair breaks a list that begins before the text's other mistakes. So a later first error outweighs all indentation.
  [[nodiscard]] std::size_t damage_by_errors(const Source& repaired) const {
    const std::optional<std::uint32_t> line = first_error_(repaired);
    if (!line) return 0;
    return kHasErrors + (kMaxRepairedBytes - *line) * kMaxRepairedBytes;
  }

  const FirstError& first_error_;
  std::size_t bytes_ = 0;
};

/// Returns the first of the fewest repairs that help. Balanced brackets are blamed only if that leaves no error.
std::optional<BracketRepair> best_repair(const Source& source, const FirstError& first_error) {
  const Indentation indentation(source);
  RepairSearch search(first_error);
  std::optional<BracketRepair> best;
  std::size_t least =
      indentation.is_balanced() ? RepairSearch::kHasErrors : RepairSearch::kUnreadable;
  for (std::size_t further = 0; further < kMaxRepairs && !best; ++further)
    for (const BracketRepair& repair : indentation.repairs()) {
      const std::size_t damage = search.damage(source, repair, further);
      if (damage == 0) return repair;
      if (damage >= least) continue;
      least = damage;
      best = repair;
    }
  if (!best && !indentation.is_balanced() && !indentation.repairs().empty())
    best = indentation.repairs().front();
  if (!best || !search.is_exhausted()) return best;
  // The search has not seen all repairs, so this one is a guess unless the text or its indentation confirms it.
  const Source repaired = with_repair(source, *best);
  const bool is_confirmed =
      Indentation(repaired).repairs().size() < kMaxRepairs || !first_error(repaired);
  return is_confirmed ? best : std::nullopt;
}

/// Returns the tokens in the order of their distance from a disagreement.
std::vector<Span> suspect_tokens(const Source& source, const std::vector<BracketRepair>& repairs) {
  std::vector<std::uint32_t> ends;
  ends.reserve(repairs.size());
  for (const BracketRepair& repair : repairs) ends.push_back(repair.token.end);
  std::ranges::sort(ends);
  std::vector<Span> tokens = tokens_of(source).spans;
  // A mistake comes before the disagreement that it causes.
  std::erase_if(tokens, [&](Span token) { return token.end > ends.back(); });
  std::ranges::stable_sort(tokens, {}, [&](Span token) {
    return *std::ranges::lower_bound(ends, token.end) - token.end;
  });
  return tokens;
}

/// Finds one round bracket, anywhere in a line, whose insertion or removal makes the text parse.
std::optional<Diagnostic> bracket_within_line(const Source& source, const FirstError& first_error) {
  const Indentation indentation(source);
  if (std::abs(indentation.surplus()) != 1 || indentation.repairs().empty()) return {};
  const bool lacks_closer = indentation.surplus() > 0;
  const std::string_view lacking = lacks_closer ? ")" : "(";
  const std::string_view extra = lacks_closer ? "(" : ")";
  const auto parses_with = [&](Span old, std::string_view replacement) {
    return !first_error(
        {source.name(),
         std::string(source.text()).replace(old.begin, old.end - old.begin, replacement)});
  };
  std::vector<Span> tokens = suspect_tokens(source, indentation.repairs());
  tokens.resize(std::min(tokens.size(), kMaxRepairedBytes / source.text().size()));
  for (const Span token : tokens) {
    if (source.text_of(token) == extra && parses_with(token, " "))
      return Diagnostic{token, fmt::format("an extra '{}'", extra),
                        "the program parses without it"};
    const std::uint32_t at = lacks_closer ? token.end : token.begin;
    if (parses_with({at, at}, lacking))
      return Diagnostic{
          token, fmt::format("a '{}' is missing", lacking),
          fmt::format("the program parses with one {} this", lacks_closer ? "after" : "before")};
  }
  return {};
}

}  // namespace

std::optional<Diagnostic> wrong_bracket(const Source& source, const FirstError& first_error) {
  const std::optional<BracketRepair> repair = best_repair(source, first_error);
  if (!repair) return {};
  if (first_error(with_repair(source, *repair)))
    if (auto exact = bracket_within_line(source, first_error)) return exact;
  const bool is_missing = repair->kind == BracketRepair::Kind::insert;
  const char opening = source.text()[repair->opening];
  const Place opened = source.place(repair->opening);
  const std::string list = fmt::format("the '{}' of {}:{}", opening, opened.line, opened.column);
  const std::string missing = fmt::format("a '{}' is missing", closer_for(opening));
  if (repair->line == 0) {
    // The reader reports a bracket that closes nothing, and one that the last line opens.
    if (!is_missing || opened.line == source.place(repair->token.begin).line) return {};
    return Diagnostic{repair->token, missing,
                      fmt::format("the text ends, but {} is still open", list)};
  }
  if (is_missing)
    return Diagnostic{repair->token, missing,
                      fmt::format("{} is still open, but line {} is indented as if it were closed",
                                  list, repair->line)};
  return Diagnostic{repair->token,
                    fmt::format("'{}' closes {} too early", closer_for(opening), list),
                    fmt::format("line {} is indented as if it were still open; remove a closing "
                                "bracket, or add an opening one",
                                repair->line)};
}

}  // namespace heapsum::syntax
