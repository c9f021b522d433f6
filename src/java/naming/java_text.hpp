// SPDX-License-Identifier: Apache-2.0
// Expressions of programs that were lowered from Java, as Java writes them: `arr[0] = 0`, `o.m(a)`, `(C) x`. What only
// lowering knows of has no words here: a variable that it made is the expression that it holds, a branch is its condition.
#pragma once

#include <string>

#include <heapsum/naming/java_view.hpp>
#include <heapsum/report/front_end.hpp>
#include <heapsum/syntax/ast.hpp>

namespace heapsum::report {

using JavaExpression = FrontEnd::Expression;  // of about 72 bytes at most

/// The expression is not of a Javalite text.
bool is_of_java(const syntax::Program& program, syntax::ExprId at);
/// Without a view, names are read from their spelling.
JavaExpression java_text(const syntax::Program& program, const JavaView* java, syntax::ExprId at);
/// The same for a variable that the expression `at` writes through.
JavaExpression java_text(const syntax::Program& program, const JavaView* java, syntax::ExprId at,
                         const std::string& variable);

}  // namespace heapsum::report
