// SPDX-License-Identifier: Apache-2.0
// Javalite text as part of a program that is being made.
#pragma once

#include <memory>
#include <mutex>
#include <string>
#include <unordered_map>
#include <vector>

#include <heapsum/syntax/ast.hpp>

namespace heapsum::lower {

/// Adds the expression, whose places are all `where`. The text is our own: it has no mistakes.
syntax::ExprId graft(syntax::Program& program, const std::string& text, Span where);

struct ParsedText {
  std::vector<syntax::Expr> exprs;
  syntax::ExprId root;
};

/// Keeps texts parsed, since most programs of a class path have the same. Several threads may use it.
class ParsedTexts {
 public:
  syntax::ExprId graft(syntax::Program& program, const std::string& text, Span where);

 private:
  std::shared_ptr<const ParsedText> find(const std::string& text);

  std::mutex mutex_{};
  std::unordered_map<std::string, std::shared_ptr<const ParsedText>> texts_{};
  std::size_t exprs_ = 0;
};

}  // namespace heapsum::lower
