// SPDX-License-Identifier: Apache-2.0
#include "ranges/small_ranges.hpp"

#include <algorithm>
#include <numeric>
#include <utility>

namespace heapsum::solver {

namespace {

std::uint64_t span_of(guard::IntRange range) {
  return static_cast<std::uint64_t>(range.greatest) - static_cast<std::uint64_t>(range.least);
}

/// Steps to the next combination of values in the box. False after the last.
bool step(std::vector<std::int64_t>& values, std::span<const Boxes::Side> box) {
  for (std::size_t i = 0; i < box.size(); ++i) {
    if (values[i] < box[i].range.greatest) {
      ++values[i];
      return true;
    }
    values[i] = box[i].range.least;
  }
  return false;
}

}  // namespace

std::optional<SmallRanges::Bisection> SmallRanges::confined(
    const Question& q, const SmallSets::UnknownsOf& unknowns_of,
    const std::function<bool(std::uint64_t span)>& admits) {
  Bisection all{.boxes = {{}}};
  for (const Unknown u : q.unknowns) {
    if (!u.is_number() || guard::is_float(u.type())) return std::nullopt;
    Boxes::Side side{u, guard::range_of(u.type())};
    for (const guard::Formula f : q.sent) {
      if (unknowns_of(f) != std::vector{u}) continue;
      const std::uint64_t before = span_of(side.range);
      narrow(side, f);
      if (span_of(side.range) < before) all.core.push_back(f);
    }
    if (!admits(span_of(side.range))) return std::nullopt;
    all.boxes[0].push_back(side);
  }
  return all;
}

SmallRanges::Result SmallRanges::solve(const Question& q, const SmallSets::UnknownsOf& unknowns_of,
                                       std::uint64_t most_points) {
  std::optional<Bisection> all = confined(q, unknowns_of, [&](std::uint64_t span) {
    if (span >= most_points) return false;
    most_points /= span + 1;
    return true;
  });
  return all ? try_each(q, all->boxes[0], std::move(all->core)) : Result{};
}

std::optional<SmallRanges::Bisection> SmallRanges::bisection(
    const Question& q, const SmallSets::UnknownsOf& unknowns_of) {
  constexpr std::uint64_t kWidestSpan = 65'535;
  std::optional<Bisection> all =
      confined(q, unknowns_of, [](std::uint64_t span) { return span <= kWidestSpan; });
  if (all)
    std::ranges::copy_if(q.sent, std::back_inserter(all->tests),
                         [&](guard::Formula f) { return unknowns_of(f).size() > 1; });
  return all;
}

/// It fixes one unknown after the other, so the last ones are only halved along the values that can still fit.
SmallRanges::Result SmallRanges::go_on(const Question& q, Bisection& search,
                                       std::uint64_t most_steps) {
  const auto note = [&](guard::Formula f) {
    if (std::ranges::count(search.core, f) == 0) search.core.push_back(f);
  };
  for (std::uint64_t step = 0; step < most_steps && !search.boxes.empty(); ++step) {
    std::vector<Boxes::Side>& box = search.boxes.back();
    const auto refuting = std::ranges::find_if(search.tests, [&](guard::Formula f) {
      return ++evaluations, boxes_.truth(f, box) == Boxes::Truth::no;
    });
    const auto wide =
        std::ranges::find_if(box, [](const auto& side) { return span_of(side.range) > 0; });
    if (refuting != search.tests.end()) {
      note(*refuting);
      search.boxes.pop_back();
    } else if (wide != box.end()) {
      const auto at = static_cast<std::size_t>(wide - box.begin());
      const std::int64_t middle = std::midpoint(wide->range.least, wide->range.greatest);
      std::vector<Boxes::Side> lower = box;
      lower[at].range.greatest = middle;
      box[at].range.least = middle + 1;
      search.boxes.push_back(std::move(lower));
    } else {
      Result point = try_each(q, box, {});
      if (point.model) return point;
      note(point.core[0]);
      search.boxes.pop_back();
    }
  }
  return {nullptr, search.boxes.empty() ? search.core : std::vector<guard::Formula>{}};
}

/// Cuts from both ends what intervals show `f` to exclude, and leaves at least one value.
void SmallRanges::narrow(Boxes::Side& side, guard::Formula f) {
  const auto excludes = [&](std::int64_t least, std::int64_t greatest) {
    const Boxes::Side part{side.unknown, {least, greatest}};
    return boxes_.truth(f, {&part, 1}) == Boxes::Truth::no;
  };
  auto& [least, greatest] = side.range;
  for (std::int64_t stop = greatest; least < stop && excludes(least, least);) {
    const std::int64_t middle = std::midpoint(least, stop);
    if (excludes(least, middle))
      least = middle + 1;
    else
      stop = middle;
  }
  for (std::int64_t stop = least; stop < greatest && excludes(greatest, greatest);) {
    const std::int64_t middle = std::midpoint(greatest, stop);
    if (excludes(middle, greatest))
      greatest = middle - 1;
    else
      stop = middle;
  }
}

/// `core` excludes all values outside the box. It grows by a formula for each combination that it does not exclude yet.
SmallRanges::Result SmallRanges::try_each(const Question& q, std::span<const Boxes::Side> box,
                                          std::vector<guard::Formula> core) {
  std::vector<std::int64_t> values;
  for (const Boxes::Side& side : box) values.push_back(side.range.least);
  for (bool is_left = true; is_left; is_left = step(values, box)) {
    ++evaluations;
    const guard::ModelPtr model = model_of(q.unknowns, values);
    const auto fails = [&](guard::Formula f) { return !evaluator_->holds(f, model); };
    if (std::any_of(core.rbegin(), core.rend(), fails)) continue;
    const auto failing = std::find_if(q.sent.rbegin(), q.sent.rend(), fails);
    if (failing == q.sent.rend()) return {model, {}};
    core.push_back(*failing);
  }
  return {nullptr, std::move(core)};
}

}  // namespace heapsum::solver
