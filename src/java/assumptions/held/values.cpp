// SPDX-License-Identifier: Apache-2.0
#include "values.hpp"

#include <algorithm>
#include <bit>

#include "code/own_code.hpp"

namespace heapsum::assumptions::held {

namespace {

constexpr unsigned kMostZeros = 31;

/// The next bound of a - b that is at least `needed`.
std::int64_t widened(Id a, Id b, std::int64_t needed, const Thresholds& thresholds) {
  const std::int64_t widest = (a == kZero ? 0 : kInts.high) - (b == kZero ? 0 : kInts.low);
  const std::int64_t small = needed <= 1 ? std::max<std::int64_t>(needed, -1) : widest;
  const auto next = thresholds.lower_bound(needed);
  return (a == kZero || b == kZero) && next != thresholds.end() ? std::min(small, *next) : small;
}

}  // namespace

bool is_followed(const classfile::FieldType& type) {
  return type.is_reference() || (type.slots() == 1 && type.kind != classfile::TypeKind::float_);
}

Range range_of(const classfile::FieldType& type) {
  using classfile::TypeKind;
  if (type.is_array() || type.class_name == kObject ||
      is_above_arrays(std::string(type.class_name)))
    return kReferences;
  switch (type.kind) {
    case TypeKind::reference: return {-1, 0};
    case TypeKind::boolean: return {0, 1};
    case TypeKind::byte: return {-128, 127};
    case TypeKind::short_: return {-32768, 32767};
    case TypeKind::char_: return {0, 65535};
    default: return kInts;
  }
}

Id Values::add(Range range, unsigned zeros) {
  if (range.low == range.high)
    zeros = static_cast<unsigned>(std::countr_zero(static_cast<std::uint32_t>(range.low)));
  zeros = std::min(zeros, kMostZeros);
  range.high = range.high >> zeros << zeros;
  is_empty_ |= range.low > range.high;
  std::vector<Cell> row(size() + 1);
  for (Id other = 0; other < size(); ++other) {
    row[other].most = range.high + cells_[kZero][other].most;
    cells_[other].push_back({cells_[other][kZero].most - range.low});
  }
  cells_.push_back(std::move(row));
  zeros_.push_back(zeros);
  return size() - 1;
}

std::vector<Id> Values::add(const Values& others) {
  std::vector<Id> ids;
  for (Id a = 1; a < others.size(); ++a) ids.push_back(add(others.range(a), others.zeros(a)));
  for (Id a = 1; a < others.size(); ++a)
    for (Id b = 1; b < others.size(); ++b)
      cells_[ids[a - 1]][ids[b - 1]] = {others.most(a, b), others.are_apart(a, b)};
  return ids;
}

Values Values::of(const std::vector<Id>& ids) const {
  std::vector<Id> all{kZero};
  all.insert(all.end(), ids.begin(), ids.end());
  Values part;
  part.cells_.assign(all.size(), std::vector<Cell>(all.size()));
  part.zeros_.resize(all.size());
  for (Id a = 0; a < part.size(); ++a) {
    part.zeros_[a] = zeros_[all[a]];
    for (Id b = 0; b < part.size(); ++b)
      part.cells_[a][b] = {most(all[a], all[b]), are_apart(all[a], all[b])};
  }
  return part;
}

void Values::at_most(Id a, Id b, std::int64_t bound) {
  is_empty_ |= most(b, a) + bound < 0;
  if (is_empty_ || most(a, b) <= bound) return;
  const std::vector<Cell> from_b = cells_[b];
  for (Id x = 0; x < size(); ++x) {
    std::vector<Cell>& row = cells_[x];
    const std::int64_t to_b = row[a].most + bound;
    if (to_b >= row[b].most) continue;
    for (Id y = 0; y < size(); ++y) row[y].most = std::min(row[y].most, to_b + from_b[y].most);
  }
  for (Id x = 0; x < size(); ++x) is_empty_ |= most(x, x) < 0;
}

void Values::within(Id a, Range range) {
  at_most(a, kZero, range.high);
  at_most(kZero, a, -range.low);
}

void Values::equal(Id a, Id b) {
  at_most(a, b, 0);
  at_most(b, a, 0);
}

void Values::unequal(Id a, Id b) {
  if (most(a, b) == 0) at_most(a, b, -1);
  if (most(b, a) == 0) at_most(b, a, -1);
}

void Values::tighten() {
  for (Id a = 1; a < size(); ++a)
    for (Id b = 1; b < size(); ++b)
      within(a, {range(b).low - most(b, a), range(b).high + most(a, b)});
}

void Values::is_new(Id a) {
  for (Id b = 0; b < a; ++b) cells_[a][b].are_apart = cells_[b][a].are_apart = true;
}

bool Values::join(const Values& other, const Thresholds* thresholds) {
  bool is_changed = false;
  for (Id a = 0; a < size(); ++a) {
    is_changed |= other.zeros_[a] < zeros_[a];
    zeros_[a] = std::min(zeros_[a], other.zeros_[a]);
    for (Id b = 0; b < size(); ++b) {
      Cell& own = cells_[a][b];
      const Cell& theirs = other.cells_[a][b];
      is_changed |= theirs.most > own.most || (own.are_apart && !theirs.are_apart);
      own.are_apart &= theirs.are_apart;
      if (theirs.most > own.most)
        own.most = thresholds != nullptr ? widened(a, b, theirs.most, *thresholds) : theirs.most;
    }
  }
  return is_changed;
}

std::int64_t Values::most(Id a, Id b) const {
  return std::min(cells_[a][b].most, cells_[a][kZero].most + cells_[kZero][b].most);
}

bool Values::are_apart(Id a, Id b) const {
  return cells_[a][b].are_apart || cells_[a][kZero].most < 0 || cells_[b][kZero].most < 0;
}

}  // namespace heapsum::assumptions::held
