// SPDX-License-Identifier: Apache-2.0
#include "results.hpp"

#include <utility>

namespace heapsum::prover {

Term ResultsOfCall::value(Typed wanted) const {
  return role.has_result ? is_same_value(c, call.heap, call.result, wanted) : kFalse;
}

Statement::Result ResultsOfCall::element_at(Term index, std::string text) const {
  return {std::move(text), value({layout.element(index), layout.type})};
}

ResultsOfCall::Results ResultsOfCall::or_success(Results elements) const {
  if (!role.has_result) return Results(1);
  const syntax::Type type = call.result.type;
  if (!elements.empty() && type == layout.type) return elements;
  elements.push_back({"true", truth(kTrue)});
  if (role.interface.empty() && type.is_reference() &&
      !c.task.method.roles.element_types.contains(type.of))
    elements.push_back({"this", c.t.equal(call.result.value.term, c.object.term)});
  return elements;
}

ResultsOfCall::Results ResultsOfCall::failure() const {
  if (!role.has_result) return Results(1);
  return {{"false", truth(kFalse)}};
}

ResultsOfCall::Results ResultsOfCall::no_value(const char* choice, Wide below) const {
  Terms& t = c.t;
  const auto [result, type] = call.result;
  if (!role.has_result || type.kind == syntax::Type::Kind::boolean) return failure();
  if (type.is_reference()) return {{"null", t.equal(result.term, kZero), {{choice, "null"}}}};
  Results all;
  for (const Term one : t.cases_of(result.term)) {
    const auto n = static_cast<std::int64_t>(t[one].constant);
    if (!t.is_constant(one) || type.is_floating() || n >= below ||
        (!role.interface.empty() && n != -1))
      continue;
    all.push_back({std::to_string(n), t.equal(result.term, one), {{choice, std::to_string(n)}}});
  }
  return all;
}

}  // namespace heapsum::prover
