// SPDX-License-Identifier: Apache-2.0
#include <heapsum/base/check.hpp>
#include <heapsum/base/unicode.hpp>
#include <heapsum/syntax/print.hpp>

#include "classes/declared.hpp"
#include "rewriting.hpp"

namespace heapsum::syntax {

namespace {

// An abstract class without subclasses, so that no object is one.
constexpr auto kStuckClass = "stuck!";
constexpr auto kStuckField = "member";

}  // namespace

ExprId Replacement::add(Node node) {
  const ExprId id(program_.exprs.size());
  program_.exprs.push_back({std::move(node), where_});
  program_.written[id] = text_;
  return id;
}

ExprId Replacement::stuck(ExprId object, const std::vector<ExprId>& unreached) {
  if (declared_class(program_, kStuckClass) == nullptr)
    program_.classes.push_back(
        {kStuckClass, {}, {{{"bool", {}}, kStuckField, {}}}, {}, Class::Kind::abstract});
  Begin all{{add(ReadField{cast(kStuckClass, object), kStuckField, {}, where_})}};
  all.body.insert(all.body.end(), unreached.begin(), unreached.end());
  all.body.push_back(add(Unsupported{R"("not reached")"}));
  return add(std::move(all));
}

void Replacement::finish(ExprId whole) {
  HS_CHECK(whole.index() + 1 == program_.exprs.size());
  program_.exprs[of_.index()] = std::move(program_.exprs.back());
  program_.exprs.pop_back();
  program_.written.erase(whole);
  program_.written[of_] = text_;
}

std::string reported_text(const Program& program, ExprId id) {
  constexpr std::size_t kLongest = 200;
  const auto written = program.written.find(id);
  return written != program.written.end() ? written->second
                                          : abbreviated(print(program, id), kLongest);
}

}  // namespace heapsum::syntax
