// SPDX-License-Identifier: Apache-2.0
#include <algorithm>
#include <array>
#include <utility>

#include <fmt/format.h>

#include "read/outline.hpp"
#include "tree.hpp"

namespace heapsum::jml {

namespace {

struct Operator {
  std::string_view text;
  int level;  // higher binds more strongly
};
constexpr int kImplication = 2, kOrder = 9;
constexpr auto kOperators = std::to_array<Operator>(
    {{"<==>", 1}, {"<=!=>", 1}, {"==>", 2}, {"<==", 2}, {"||", 3},   {"&&", 4},  {"|", 5},
     {"^", 6},    {"&", 7},     {"==", 8},  {"!=", 8},  {">>>", 10}, {">>", 10}, {"<<", 10},
     {"<:=", 9},  {"<:", 9},    {"<", 9},   {"<=", 9},  {">", 9},    {">=", 9},  {"instanceof", 9},
     {"+", 11},   {"-", 11},    {"*", 12},  {"/", 12},  {"%", 12}});
constexpr auto kChanging = std::to_array<std::string_view>(
    {"=", "++", "--", "+=", "-=", "*=", "/=", "%=", "&=", "|=", "^=", "<<="});
constexpr std::size_t kDeepestTree = 600;

class ExpressionParser {
 public:
  explicit ExpressionParser(const Tokens& words) : words_(words) {}

  Parsed parse() {
    Tree all = expression();
    if (at_ < words_.size()) unexpected();
    if (error_) return {{}, *error_};
    return {std::move(all)};
  }

 private:
  using Form = Tree::Kind;

  [[nodiscard]] const Token& token() const { return words_[std::min(at_, words_.size() - 1)]; }
  [[nodiscard]] bool sees(std::string_view what, std::size_t ahead = 0) const {
    return !error_ && at_ + ahead < words_.size() && words_[at_ + ahead].is(what);
  }
  [[nodiscard]] bool sees_word(std::size_t i) const {
    return !error_ && i < words_.size() && words_[i].is_word();
  }
  bool take(std::string_view what) { return sees(what) && ++at_ > 0; }
  void expect(std::string_view what) {
    if (!take(what)) unexpected();
  }
  void fail(std::string message) {
    if (!error_) error_ = Diagnostic{token().where, std::move(message), {}};
  }
  void unexpected() {
    if (at_ >= words_.size()) return fail("the expression is incomplete");
    fail(fmt::format(
        fmt::runtime(is_one_of(token().text, kChanging) ? "a clause changes nothing: '{}'"
                                                        : "unexpected '{}' in a JML expression"),
        token().text));
  }
  bool deeper() {
    if (++depth_ > kDeepestTree) fail("the expression is nested too deeply");
    return !error_;
  }

  template <typename... Parts>
  Tree node(Form form, std::size_t begin, Parts... parts) const {
    Tree made{form, words_[std::min(begin, words_.size() - 1)], {begin, at_}};
    (made.parts.push_back(std::move(parts)), ...);
    return made;
  }
  Tree joining(std::string_view op, const Token& at, Tree left, Tree right) const {
    const std::size_t begin = left.words.begin;
    Tree made = node(Form::binary, begin, std::move(left), std::move(right));
    made.op = op;
    made.token = at;
    return made;
  }

  Tree expression() {
    const std::size_t begin = at_;
    Tree condition = binary(1);
    if (!take("?") || !deeper()) return condition;
    Tree yes = expression();
    expect(":");
    Tree no = expression();
    --depth_;
    return node(Form::conditional, begin, std::move(condition), std::move(yes), std::move(no));
  }

  /// Returns the operator at this token and its number of tokens: ">>" is two.
  [[nodiscard]] std::pair<const Operator*, std::size_t> next_operator() const {
    for (const Operator& op : kOperators) {
      if (sees(op.text)) return {&op, 1};
      const bool is_split = op.text.starts_with(">>") || op.text.starts_with("<:");
      bool fits = is_split;
      for (std::size_t i = 0; fits && i < op.text.size(); ++i) fits = sees(op.text.substr(i, 1), i);
      if (fits) return {&op, op.text.size()};
    }
    return {nullptr, 0};
  }

  Tree binary(int least) {
    const std::size_t outside = depth_;
    Tree left = unary();
    std::optional<Tree> middle;  // of a chain of comparisons
    while (deeper()) {
      const auto [op, length] = next_operator();
      if (op == nullptr || op->level < least) break;
      const Token at = token();
      const std::size_t begin = left.words.begin;
      at_ += length;
      if (op->text == "instanceof") {
        left = instance_of(std::move(left));
        continue;
      }
      Tree right = binary(op->text == "==>" ? kImplication : op->level + 1);
      std::optional<Tree> last = op->level == kOrder ? std::optional(right) : std::nullopt;
      if (middle && op->level == kOrder) {
        Tree next = joining(op->text, at, *std::move(middle), std::move(right));
        left = node(Form::group, begin, joining("&&", at, std::move(left), std::move(next)));
      } else {
        left = joining(op->text, at, std::move(left), std::move(right));
      }
      middle = std::move(last);
    }
    depth_ = outside;
    return left;
  }

  Tree instance_of(Tree object) {
    const std::size_t begin = object.words.begin, type = at_;
    at_ = behind_type(at_);
    if (at_ == type) unexpected();
    const bool binds = sees_word(at_);
    if (binds) ++at_;
    Tree made = node(Form::instance_of, begin, std::move(object));
    made.type = {type, at_};
    if (binds) made.variables.push_back(words_[at_ - 1].text);
    return made;
  }

  /// Returns `i` if no type begins there.
  [[nodiscard]] std::size_t behind_type(std::size_t i) const {
    const auto is = [&](std::string_view what) { return i < words_.size() && words_[i].is(what); };
    if (is("\\bigint")) return i + 1;
    for (; sees_word(i); ++i) {
      ++i;
      if (is("<")) i = behind_angles(words_, i);
      if (is(".")) continue;
      while (is("[") && i + 1 < words_.size() && words_[i + 1].is("]")) i += 2;
      break;
    }
    return i;
  }

  [[nodiscard]] bool is_cast() const {
    const std::size_t close = behind_type(at_ + 1);
    if (!sees("(") || close == at_ + 1 || close + 1 >= words_.size() ||
        close != closing(words_, at_))
      return false;
    const Token& next = words_[close + 1];
    if (!Variable{std::string(words_[at_ + 1].text), {}, {}}.is_reference()) return true;
    return next.kind == Token::Kind::symbol ? next.is("(") || next.is("!") || next.is("~")
                                            : !next.is("instanceof");
  }

  Tree unary() {
    const std::size_t begin = at_, outside = depth_;
    if (!deeper()) return node(Form::literal, begin);
    Tree made = node(Form::literal, begin);
    if (take("!") || take("-") || take("+") || take("~")) {
      Tree operand = unary();
      const bool is_literal = operand.token.kind == Token::Kind::number && words_[begin].is("-") &&
                              operand.kind == Form::literal;
      made = is_literal ? node(Form::literal, begin) : node(Form::unary, begin, std::move(operand));
      made.op = words_[begin].text;
    } else if (is_cast()) {
      const Stretch type{at_ + 1, closing(words_, at_)};
      at_ = type.end + 1;
      Tree operand = unary();
      made = node(Form::cast, begin, std::move(operand));
      made.type = type;
    } else {
      made = postfix(primary());
    }
    depth_ = outside;
    return made;
  }

  Tree with_arguments(Tree made) {
    expect("(");
    if (!sees(")")) do
        made.parts.push_back(expression());
      while (take(","));
    expect(")");
    made.words.end = at_;
    return made;
  }

  Tree postfix(Tree left) {
    const std::size_t begin = left.words.begin;
    while (deeper()) {
      if (sees("(") && (left.kind == Form::name || left.kind == Form::select)) {
        left = with_arguments(node(Form::call, begin, std::move(left)));
      } else if ((sees("[") && sees("]", 1)) || (sees(".") && sees("class", 1)) ||
                 (sees("::") && sees_word(at_ + 1))) {
        at_ += 2;
        left = node(Form::literal, begin);
      } else if (take("[")) {
        Tree index = expression();
        expect("]");
        left = node(Form::index, begin, std::move(left), std::move(index));
      } else if (take(".")) {
        const Stretch type{at_, sees("<") ? behind_angles(words_, at_) : at_};
        at_ = type.end;
        if (!sees_word(at_)) unexpected();
        const Token member = token();
        ++at_;
        left = node(Form::select, begin, std::move(left));
        left.token = member;
        left.type = type;
      } else {
        break;
      }
    }
    return left;
  }

  Tree primary() {
    const std::size_t begin = at_;
    const Token first = token();
    const std::size_t behind = sees("(") ? closing(words_, at_) + 1 : at_ + 1;
    if (sees("->", behind - at_)) return lambda(behind);
    if (take("(")) {
      Tree inner = expression();
      expect(")");
      return node(Form::group, begin, std::move(inner));
    }
    if (at_ >= words_.size() || first.kind == Token::Kind::symbol) {
      unexpected();
      return node(Form::literal, begin);
    }
    ++at_;
    if (first.is("new")) return creation(begin);
    if (first.kind == Token::Kind::backslash) return special(begin);
    const bool is_name =
        first.is_word() && !first.is("null") && !first.is("true") && !first.is("false");
    return node(is_name ? Form::name : Form::literal, begin);
  }

  Tree lambda(std::size_t arrow) {
    const std::size_t begin = std::exchange(at_, arrow + 1);
    Tree body = expression();
    Tree made = node(Form::lambda, begin, std::move(body));
    made.type = {begin, arrow};
    for (std::size_t i = begin; i < arrow; ++i)
      if (words_[i].is_word() && !words_[i + 1].is_word()) made.variables.push_back(words_[i].text);
    return made;
  }

  Tree creation(std::size_t begin) {
    const Stretch type{at_, behind_type(at_)};
    at_ = type.end;
    if (sees("(")) {
      Tree made = with_arguments(node(Form::creation, begin));
      made.type = type;
      return made;
    }
    while (sees("[") || sees("{")) at_ = closing(words_, at_) + 1;
    return node(Form::literal, begin);
  }

  Tree special(std::size_t begin) {
    const Token& word = words_[begin];
    if (is_quantifier(word) && !sees("(")) return quantifier(begin);
    if (word.text.starts_with("\\lbl")) {  // the label only names the value
      const bool is_call = take("(");
      ++at_;
      if (is_call) expect(",");
      Tree inner = expression();
      if (is_call) expect(")");
      return node(Form::group, begin, std::move(inner));
    }
    Tree made = node(Form::function, begin);
    if (!sees("(")) return made;
    if (!word.is("\\type")) return with_arguments(std::move(made));
    made.type = {at_ + 1, closing(words_, at_)};
    made.words.end = at_ = made.type.end + 1;
    return made;
  }

  Tree quantifier(std::size_t begin) {
    if (sees("nullable") || sees("non_null")) ++at_;
    Tree made = node(Form::quantifier, begin);
    made.type = {at_, behind_type(at_)};
    at_ = made.type.end;
    do {
      if (!sees_word(at_)) unexpected();
      made.variables.push_back(token().text);
      ++at_;
    } while (take(","));
    expect(";");
    if (!take(";")) {
      made.parts.push_back(expression());
      if (!take(";") || sees(")")) return made.words.end = at_, made;
    }
    made.parts.push_back(expression());
    if (sees(";") && sees(")", 1)) ++at_;
    made.words.end = at_;
    return made;
  }

  const Tokens& words_;
  std::size_t at_ = 0, depth_ = 0;
  std::optional<Diagnostic> error_{};
};

}  // namespace

bool Tree::mentions(std::string_view variable) const {
  if (kind == Kind::name) return token.is(variable);
  const std::size_t first = kind == Kind::call && parts[0].kind == Kind::name ? 1 : 0;
  return !is_one_of(variable, variables) &&
         std::any_of(parts.begin() + static_cast<std::ptrdiff_t>(first), parts.end(),
                     [&](const Tree& part) { return part.mentions(variable); });
}

Parsed parse_expression(const Tokens& words) {
  if (words.empty()) return {{}, {{}, "an expression is missing", {}}};
  return ExpressionParser(words).parse();
}

}  // namespace heapsum::jml
