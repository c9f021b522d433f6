// SPDX-License-Identifier: Apache-2.0
#include "short_heap.hpp"

#include <algorithm>
#include <set>

#include <heapsum/report/deferred.hpp>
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

/// Beside the writes, a heap is worth its lines only if they are few.
bool is_short(const HeapPicture& heap) {
  constexpr std::size_t kMostObjects = 8, kMostGuards = 6, kWidestGuard = 60;
  std::size_t guards = 0, longest = 0;
  const auto count = [&](const FieldPicture& field) {
    for (const Case& c : field.cases) {
      if (field.has_plain_guards || c.guard.empty()) continue;
      ++guards;
      longest = std::max(longest, c.guard.size());
    }
  };
  std::ranges::for_each(heap.statics, count);
  for (const ObjectPicture& object : heap.objects) std::ranges::for_each(object.fields, count);
  return heap.objects.size() <= kMostObjects && guards <= kMostGuards && longest <= kWidestGuard;
}

}  // namespace

bool has_long_heap(const PathFinding& path) {
  return path.log && is_complete(path.outcome) &&
         (!path.log->has_heap || path.log->definitions.size() > path.log->definitions_of_path ||
          !is_short(path.heap));
}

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
