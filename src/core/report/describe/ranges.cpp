// SPDX-License-Identifier: Apache-2.0
#include "ranges.hpp"

#include <algorithm>

namespace heapsum::report {
namespace {

guard::IntRange overlap(guard::IntRange a, guard::IntRange b) {
  return {std::max(a.least, b.least), std::min(a.greatest, b.greatest)};
}

bool compares_integers(const guard::FormulaNode& n) {
  return guard::compares(n.kind) && !n.left.is_float();
}

}  // namespace

guard::IntRange Ranges::noted(guard::NumberTerm t) const {
  const guard::IntRange* found = t.is_literal() ? nullptr : ranges_.find(t.node());
  return found == nullptr ? terms_.range(t) : *found;
}

guard::IntRange Ranges::of_part(guard::NumberTerm t) const {
  const guard::IntRange range = noted(t);
  if (t.is_literal() || terms_.node(t).kind != guard::NumberKind::remainder) return range;
  const guard::IntRange divisor = noted(terms_.node(t).right);
  if (divisor.least <= 0) return range;
  const bool is_natural = noted(terms_.node(t).left).least >= 0;
  return overlap(range, {is_natural ? 0 : 1 - divisor.greatest, divisor.greatest - 1});
}

std::optional<guard::IntRange> Ranges::without_overflow(const Sum& sum) const {
  guard::IntRange all{sum.constant, sum.constant};
  const auto overflows = [](std::int64_t& total, std::int64_t end, std::int64_t times) {
    return __builtin_mul_overflow(end, times, &end) || __builtin_add_overflow(total, end, &total);
  };
  for (const auto& [term, times] : sum.parts) {
    const auto [least, greatest] = of_part(term);
    if (overflows(all.least, times > 0 ? least : greatest, times) ||
        overflows(all.greatest, times > 0 ? greatest : least, times))
      return std::nullopt;
  }
  const guard::IntRange width = guard::range_of(sum.width);
  if (all.least < width.least || all.greatest > width.greatest) return std::nullopt;
  return all;
}

guard::IntRange Ranges::of(guard::NumberTerm t) const {
  const auto sum = is_sum(terms_, t) ? sum_of(terms_, t) : std::nullopt;
  const auto exact = sum ? without_overflow(*sum) : std::nullopt;
  return exact ? overlap(noted(t), *exact) : of_part(t);
}

void Ranges::narrow(guard::NumberTerm t, guard::IntRange to) {
  if (t.is_literal()) return;
  to = overlap(of(t), to);
  if (to.least > to.greatest) return;  // no input is left, so any interval is right
  ranges_.set(t.node(), to);
  const auto sum = is_sum(terms_, t) ? sum_of(terms_, t) : std::nullopt;
  if (sum && sum->parts.size() == 1 && sum->parts[0].times == 1 && without_overflow(*sum))
    narrow(sum->parts[0].term, {to.least - sum->constant, to.greatest - sum->constant});
}

/// The term differs from one that has the other interval.
void Ranges::exclude(guard::NumberTerm t, guard::IntRange other) {
  if (other.least != other.greatest) return;
  const auto [least, greatest] = of(t);
  if (least < greatest && least == other.least) narrow(t, {least + 1, greatest});
  if (least < greatest && greatest == other.least) narrow(t, {least, greatest - 1});
}

void Ranges::add(guard::Formula f) {
  truths_.set(f.node(), !f.negated());
  const guard::FormulaNode n = terms_.node(f);
  if (!compares_integers(n)) return;
  const guard::IntRange a = of(n.left), b = of(n.right);
  if (n.kind == guard::FormulaKind::equal && f.negated()) {
    exclude(n.left, b);
    exclude(n.right, a);
  } else if (n.kind == guard::FormulaKind::equal) {
    narrow(n.left, b);
    narrow(n.right, a);
  } else if (f.negated()) {
    narrow(n.left, {b.least, a.greatest});
    narrow(n.right, {b.least, a.greatest});
  } else if (a.least < b.greatest) {
    narrow(n.left, {a.least, b.greatest - 1});
    narrow(n.right, {a.least + 1, b.greatest});
  }
}

std::optional<bool> Ranges::value(guard::Formula f) const {
  if (f.is_constant()) return f.is_true();
  if (const bool* truth = truths_.find(f.node())) return *truth != f.negated();
  const guard::FormulaNode n = terms_.node(f);
  if (!compares_integers(n)) return std::nullopt;
  const guard::IntRange a = of(n.left), b = of(n.right);
  if (n.kind == guard::FormulaKind::less) {
    if (a.greatest < b.least) return !f.negated();
    return a.least >= b.greatest ? std::optional(f.negated()) : std::nullopt;
  }
  if (a.greatest < b.least || b.greatest < a.least) return f.negated();
  if (!is_sum(terms_, n.left) && !is_sum(terms_, n.right)) return std::nullopt;
  const auto difference = sum_of(terms_, n.left, n.right);
  if (!difference || !difference->parts.empty()) return std::nullopt;
  return (difference->constant == 0) != f.negated();
}

}  // namespace heapsum::report
