// SPDX-License-Identifier: Apache-2.0
#include "remarks.hpp"

#include <algorithm>

namespace heapsum::lower {

void Remarks::unsupported(std::string what, std::string where) {
  const bool known = std::ranges::any_of(
      unsupported_, [&](const Unsupported& u) { return u.what == what && u.where == where; });
  if (!known) unsupported_.push_back({std::move(what), std::move(where)});
}

void Remarks::assume(const assumptions::Fact& fact) {
  if (fact.ground != assumptions::Ground::proved) return;
  const std::string of = classfile::java_name(fact.subject.owner);
  trust(assumptions::Trust::no_reflection, of);
  if (std::holds_alternative<assumptions::Constructed>(fact.predicate))
    used.proved.insert({of, "constructed", std::string(fact.subject.field->name)});
  else if (!fact.java.empty())
    used.proved.insert(
        {of, fact.subject.field->flags.is_static() ? "static-invariant" : "invariant", fact.java});
}

}  // namespace heapsum::lower
