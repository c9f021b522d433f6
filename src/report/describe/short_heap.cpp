// SPDX-License-Identifier: Apache-2.0
#include "short_heap.hpp"

#include <algorithm>
#include <set>

#include <heapsum/semantics/expansion.hpp>

namespace heapsum::report {
namespace {

/// A write of a reference gives guards to the field of each object that its base may be or not be. Counts these up to `most`.
std::size_t guarded_fields(guard::TraceOracle& oracle, guard::Trace& trace, std::size_t most) {
  const guard::TraceView& view = oracle.view();
  std::set<std::pair<guard::TermId, guard::FieldId>> written;
  for (const guard::Write* write : view.writes)
    if (write->cause == guard::Write::Cause::program &&
        std::holds_alternative<guard::TermId>(write->value))
      written.emplace(oracle.representative(trace, write->place.base), write->place.access->field);
  std::size_t count = 0;
  for (auto first = written.begin(); first != written.end() && count < most;) {
    const guard::TermId base = first->first;
    const auto end = written.lower_bound({base + 1, 0});
    const auto fields = static_cast<std::size_t>(std::distance(std::exchange(first, end), end));
    for (guard::TermId t = 1; t < view.term_count() && count < most; ++t)
      if (t != base && oracle.representative(trace, t) == t && !oracle.are_apart(trace, base, t) &&
          !oracle.contradicts(trace, std::array{guard::Fact{guard::Fact::Form::same, base, t}}))
        count += fields;
  }
  return count;
}

}  // namespace

bool may_have_short_heap(const semantics::Machine& machine, semantics::Config& ended) {
  // The solver may refute many of these aliases, so the limit is well above the guards of a short heap.
  constexpr std::size_t kMostTerms = 7, kManyFields = 16;
  if (!is_complete(ended.outcome().kind) ||
      semantics::deferred::uncertain_terms(machine, ended) > kMostTerms)
    return false;
  guard::TraceOracle& oracle = *machine.oracle().traces();
  oracle.set_reporting(true);
  const std::size_t fields = guarded_fields(oracle, ended.trace, kManyFields);
  oracle.set_reporting(false);
  return fields < kManyFields;
}

}  // namespace heapsum::report
