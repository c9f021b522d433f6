// SPDX-License-Identifier: Apache-2.0
// The usual mistakes in Javalite: a wrong bracket, and Java's notation.
#include <algorithm>
#include <string>

#include <gtest/gtest.h>

#include "javalite_text.hpp"

namespace heapsum::testing::syntax_mistakes_test {
namespace {

const std::string kStack = R"((((class Node ([Node next]) ())
  (class Stack ([Node top] [int size])
    ((Node push [Node n]
       (begin
         (n $ next := (this $ top))
         (this $ top := n)
         (this $ size := ((this $ size) + 1))
         n))
     (bool empty
       ((this $ top) = null)))))
 (Stack push))
)";

std::string edited(std::string text, const std::string& from, const std::string& to) {
  return text.replace(text.find(from), from.size(), to);
}

int line_of_error(const std::string& text) { return std::stoi(complaints(text)); }

TEST(WrongBracket, IsReportedWithTheLineThatDisagrees) {
  EXPECT_EQ(complaints(edited(kStack, ":= n)", ":= n")),
            "6:25 a ')' is missing (the '(' of 6:10 is still open, but line 7 is indented as if it "
            "were closed)\n");
  EXPECT_EQ(complaints(edited(kStack, ":= n)", ":= n))")),
            "6:27 ')' closes the '(' of 4:8 too early (line 7 is indented as if it were still "
            "open; remove a closing bracket, or add an opening one)\n");
}

TEST(WrongBracket, IsFoundOnItsLineWhereverOneIsDroppedOrDoubled) {
  loaded(kStack);
  int line = 1;
  for (std::size_t at = 0; at < kStack.size(); ++at) {
    if (kStack[at] == '\n') ++line;
    if (kStack[at] != '(' && kStack[at] != ')' && kStack[at] != ']') continue;
    EXPECT_EQ(line_of_error(std::string(kStack).erase(at, 1)), line) << at;
    EXPECT_EQ(line_of_error(std::string(kStack).insert(at, 1, kStack[at])), line) << at;
  }
}

TEST(WrongBracket, IsFoundWhereALaterOneRestoresTheBalance) {
  EXPECT_EQ(line_of_error(edited(kStack, ":= n)", ":= n") + ")"), 6);
  EXPECT_EQ(line_of_error(edited(edited(kStack, ":= n)", ":= n))"), "push))", "push)")), 6);
}

TEST(WrongBracket, IsTheFirstOfSeveral) {
  EXPECT_EQ(line_of_error(edited(edited(kStack, ":= n)", ":= n"), "1))", "1")), 6);
  EXPECT_EQ(line_of_error(edited(kStack, "null)))))", "null")), 10);
}

TEST(WrongBracket, IsNotBlamedOnUnusualIndentationOrOnComments) {
  const std::string flat = edited(kStack, "       (begin", "  (begin \"(\" #| ( |# #;x ; ((");
  loaded(flat);
  EXPECT_EQ(line_of_error(edited(flat, ":= n)", ":= n")), 6);
  EXPECT_EQ(complaints(edited(flat, ":= n)", ":= #)")), "6:25 '#' is not an expression\n");
}

TEST(WrongBracket, IsNotBlamedForAStringThatIsNeverClosed) {
  EXPECT_TRUE(
      complaints(edited(kStack, ":= n)", ":= \"n)")).starts_with("6:25 the string is never"));
}

TEST(JavaNotation, GetsAHintInAnExpression) {
  for (const auto& [body, hint] : {std::pair("x.mark", "(x $ mark)"),
                                   {"(x.next.next = null)", "((x $ next) $ next)"},
                                   {"(x.mark := b)", "(x $ mark)"},
                                   {"(x.m x i b)", "(x @ m ...)"},
                                   {"(b && b)", "(e and e)"},
                                   {"(if i < 1 && b b else b)", "(e and e)"},
                                   {"((i < 1) || b)", "(e or e)"},
                                   {"(! b)", "(not e)"},
                                   {"!b", "(not e)"},
                                   {"(return b)", "leave out 'return'"},
                                   {"return b", "leave out 'return'"},
                                   {"(begin return b)", "leave out 'return'"},
                                   {"(var boolean c := b in c)", "written bool"},
                                   {"b // 1) it's \"so\n", "from ';'"},
                                   {"/* so */ b", "from #| to |#"}}) {
    const std::string errors = complaints(with_body("bool", body));
    EXPECT_TRUE(errors.starts_with("2:")) << errors;
    EXPECT_NE(errors.find(hint), std::string::npos) << errors;
    EXPECT_EQ(std::ranges::count(errors, '\n'), 1) << errors;
  }
}

TEST(JavaNotation, GetsAHintOutsideOfExpressions) {
  EXPECT_NE(complaints(with_body("void", "b")).find("declare it bool"), std::string::npos);
  EXPECT_TRUE(
      complaints("// A stack.\n" + kStack).starts_with("1:1 '//' does not begin a comment"));
}

TEST(JavaNotation, LeavesItsWordsFreeAsNames) {
  loaded("(((class void () ((void m [void return] (begin \"a.b // c\" return))))) (void m))");
}

}  // namespace
}  // namespace heapsum::testing::syntax_mistakes_test
