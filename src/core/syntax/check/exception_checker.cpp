// SPDX-License-Identifier: Apache-2.0
// The typing rules of throw and try.
#include <fmt/format.h>

#include "expression_checker.hpp"

namespace heapsum::syntax {

Typing ExpressionChecker::of(Throw& e, Span) {
  const Typing value = check(e.value);
  want_throwable(value, program_[e.value].where, "thrown");
  return Type{Type::Kind::never, {}};
}

Typing ExpressionChecker::of(Try& e, Span where) {
  const Value value = value_;
  std::vector<Branch> branches{{&e.body, check(e.body, value)}};
  for (Catch& handler : e.handlers)
    branches.push_back({&handler.body, check_handler(handler, value)});
  const Typing common = join(branches, value, where, &ExpressionChecker::wrong_handler);
  if (e.finally) check(*e.finally, Value::dropped);
  return common;
}

Typing ExpressionChecker::check_handler(Catch& handler, Value value) {
  TypeName name{handler.class_name, handler.class_at};
  const Typing caught = resolve(name, table_, complaints_);
  want_throwable(caught, handler.class_at, "caught");
  if (caught) handler.of = caught->of;
  handler.slot = scope_.enter(handler.variable, caught);
  const Typing type = check(handler.body, value);
  scope_.leave();
  return type;
}

void ExpressionChecker::want_throwable(Typing found, Span where, std::string_view done) {
  if (!found || assignable(*found, Type{Type::Kind::object, *program_.throwable})) return;
  complaints_.add(where, fmt::format("only a Throwable can be {}, but this is of type {}", done,
                                     shown_type(*found)));
}

void ExpressionChecker::wrong_handler(Type body, Type handler, Span where) {
  complaints_.add(where,
                  fmt::format("the body and a handler are of type {} and {}, which have nothing in "
                              "common",
                              shown_type(body), shown_type(handler)),
                  "if their values do not matter, end both alike: (begin e ... null)");
}

}  // namespace heapsum::syntax
