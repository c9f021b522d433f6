// SPDX-License-Identifier: Apache-2.0
#include "graft.hpp"

#include <utility>

#include <fmt/format.h>

#include <heapsum/syntax/each_child.hpp>
#include <heapsum/syntax/parse.hpp>

namespace heapsum::lower {

using syntax::ExprId;

ExprId graft(syntax::Program& program, const std::string& text, Span where) {
  auto parsed =
      syntax::parse(Source("model", fmt::format("(((class C () ((bool m {})))) (C m))", text)));
  HS_CHECK(parsed);
  syntax::Program part = std::move(parsed).value();
  const std::size_t before = program.exprs.size();
  for (syntax::Expr& e : part.exprs) {
    syntax::each_child(e.node, [&](ExprId& child) { child = ExprId(child.index() + before); });
    // What `unsupported` says was read as an expression, too.
    if (std::holds_alternative<syntax::Text>(e.node)) e.node = syntax::Null{};
    e.where = where;
    program.exprs.push_back(std::move(e));
  }
  return ExprId(part.methods[0].body.index() + before);
}

}  // namespace heapsum::lower
