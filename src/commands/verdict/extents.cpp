// SPDX-License-Identifier: Apache-2.0
#include "extents.hpp"

#include <algorithm>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include "excuses.hpp"

namespace heapsum::verdict {

namespace {

using Held = report::Extent::Kind;

/// Returns the extent of a claim that rests on the search alone.
report::Extent searched_extent(const Table& table, const Assessment& found) {
  if (found.coverage == Coverage::all) return {Held::every_size};
  const auto is_cut_by = [&](Gap::Kind kind) {
    return std::ranges::contains(found.gaps, kind, &Gap::kind);
  };
  const auto is_bound = [](const Gap& gap) { return gap.kind <= Gap::Kind::arrays; };
  if (found.gaps.empty() || !std::ranges::all_of(found.gaps, is_bound) ||
      !table.unconfirmed().empty())
    return {Held::open};
  const report::Options& o = table.search()->row.options;
  std::vector<std::string> bounds;
  if (o.k && is_cut_by(Gap::Kind::heaps)) bounds.push_back(fmt::format("k {}", *o.k));
  if (o.unwind && is_cut_by(Gap::Kind::rounds))
    bounds.push_back(fmt::format("unwind {}", *o.unwind));
  if (o.max_array_length && is_cut_by(Gap::Kind::arrays))
    bounds.push_back(fmt::format("length {}", *o.max_array_length));
  return {Held::bounded, fmt::format("{}", fmt::join(bounds, ", "))};
}

void lower_to(Held most, report::Extent& extent) {
  if (most > extent.kind) extent = {most};
}

Held held_under(Coverage coverage) {
  if (coverage == Coverage::all) return Held::every_size;
  return coverage == Coverage::open ? Held::open : Held::bounded;
}

}  // namespace

report::Extents extents_of(const Table& table, const Assessment& found) {
  const report::Extent searched = searched_extent(table, found), proved{Held::every_size};
  report::Extents all{found.proves_invariants ? proved : searched,
                      found.proves_failures ? proved : searched};
  for (const Premise& premise : table.premises()) {
    const Held most = held_under(coverage_of(premise.gate));
    if (premise.is_of_depth || premise.is_of_inputs) lower_to(most, all.failures);
    if (!premise.is_of_depth && !premise.is_of_contents) lower_to(most, all.invariant);
  }
  for (const Confirmed& failure : table.confirmed()) {
    if (is_of_contents(failure)) continue;
    const report::Defect& d = failure.defect;
    const bool is_refusal = d.is_warning && !d.kept.refusal.empty();
    lower_to(is_refusal ? held_under(excuse_of(d, found).coverage) : Held::broken,
             d.kind == report::OutcomeKind::invariant ? all.invariant : all.failures);
  }
  return all;
}

}  // namespace heapsum::verdict
