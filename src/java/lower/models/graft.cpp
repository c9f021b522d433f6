// SPDX-License-Identifier: Apache-2.0
#include "graft.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/each_child.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::lower {

using syntax::ExprId;

namespace {

// Texts contain the names of their program, so there is no other limit to their number.
constexpr std::size_t kMostParsedExprs = 300'000;

ParsedText parsed_text(const std::string& text) {
  auto parsed =
      syntax::parse(Source("model", fmt::format("(((class C () ((bool m {})))) (C m))", text)));
  HS_CHECK(parsed);
  syntax::Program part = std::move(parsed).value();
  // What `unsupported` says was read as an expression, too.
  for (syntax::Expr& e : part.exprs)
    if (std::holds_alternative<syntax::Text>(e.node)) e.node = syntax::Null{};
  part.exprs.shrink_to_fit();
  return {std::move(part.exprs), part.methods[0].body};
}

ExprId add_copy(syntax::Program& program, const ParsedText& text, Span where) {
  const std::size_t before = program.exprs.size();
  for (const syntax::Expr& original : text.exprs) {
    syntax::Expr& e = program.exprs.emplace_back(original);
    syntax::each_child(e.node, [&](ExprId& child) { child = ExprId(child.index() + before); });
    e.where = where;
  }
  return ExprId(text.root.index() + before);
}

}  // namespace

ExprId graft(syntax::Program& program, const std::string& text, Span where) {
  return add_copy(program, parsed_text(text), where);
}

ExprId ParsedTexts::graft(syntax::Program& program, const std::string& text, Span where) {
  return add_copy(program, *find(text), where);
}

std::shared_ptr<const ParsedText> ParsedTexts::find(const std::string& text) {
  std::unique_lock lock(mutex_);
  if (const auto known = texts_.find(text); known != texts_.end()) return known->second;
  lock.unlock();
  auto parsed = std::make_shared<const ParsedText>(parsed_text(text));
  lock.lock();
  if (exprs_ > kMostParsedExprs) texts_.clear(), exprs_ = 0;
  exprs_ += parsed->exprs.size();
  return texts_.try_emplace(text, std::move(parsed)).first->second;
}

}  // namespace heapsum::lower
