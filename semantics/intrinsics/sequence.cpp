// SPDX-License-Identifier: Apache-2.0
#include "intrinsics/sequence.hpp"

#include <algorithm>
#include <unordered_map>
#include <vector>

#include <heapsum/guard/extent.hpp>
#include <heapsum/guard/walk.hpp>

#include "policies/deferred/store.hpp"

namespace heapsum::semantics::intrinsics {

namespace {

class Extents {
 public:
  explicit Extents(const Call& call) : call_(call), terms_(call.s.terms) {}

  guard::Extent of(NumberTerm t) {
    std::vector<guard::NodeRef> stack;
    guard::post_order(
        terms_, {true, t.node()}, stack,
        [&](guard::NodeRef n) { return !n.is_number || known_.contains(n.index); },
        [&](guard::NodeRef n) { known_.emplace(n.index, of(terms_.number_node(n.index))); });
    return known(t);
  }

 private:
  [[nodiscard]] guard::Extent known(NumberTerm t) const {
    return t.is_literal() ? terms_.extent(t) : known_.at(t.node());
  }

  guard::Extent of(const guard::NumberNode& n) {
    if (n.kind == guard::NumberKind::symbol)
      return call_.c.is_deferred() ? of_read(n) : of_symbol(n);
    if (n.kind != guard::NumberKind::if_then_else)
      return guard::extent_of(n, known(n.left), known(n.right));
    guard::Extent all = guard::extent_of(n, known(n.left), known(n.right));
    const guard::FormulaNode test = terms_.node(n.condition);
    if (test.kind != guard::FormulaKind::less || n.left.is_float()) return all;
    const guard::IntRange a = known(n.left).range, b = known(n.right).range;
    const bool is_minimum = test.left == n.left && test.right == n.right;
    const bool is_maximum = test.left == n.right && test.right == n.left;
    if (is_minimum) all.range.greatest = std::min(a.greatest, b.greatest);
    if (is_maximum) all.range.least = std::max(a.least, b.least);
    return all;
  }

  /// A deferred read yields the content at entry, or one of the written values.
  guard::Extent of_read(const guard::NumberNode& n) {
    guard::TraceView& view = call_.s.traces->view();
    view.follow(call_.c.trace);
    const guard::Place at = view.numbers[n.symbol]->place;
    const guard::IntRange all = guard::range_of(n.type);
    if (at.access == nullptr) return {all};
    guard::IntRange range{0, 0};
    if (std::ranges::any_of(view.signature.kinds[at.access->all.holders], &guard::Kind::is_input)) {
      const ClassId of(at.access->owner);
      if (at.access->slot != syntax::kLength.value || !syntax::is_array(call_.s.program, of))
        return {all};
      range.greatest = call_.s.bounds.room_in(call_.s.program, of);
    }
    for (guard::WriteId w = at.after; w != guard::kAtEntry; w = view.before(w)) {
      const auto value = std::get<NumberTerm>(view.write(w).value);
      if (value.is_float()) return {all};
      const guard::IntRange one = (value.is_literal() ? known(value) : of(value)).range;
      range = {std::min(range.least, one.least), std::max(range.greatest, one.greatest)};
    }
    return {range};
  }

  [[nodiscard]] guard::Extent of_symbol(const guard::NumberNode& n) const {
    const guard::IntRange all = guard::range_of(n.type);
    // A client may add symbols of its own, which are not part of the input.
    if (n.symbol >= call_.c.inputs.ints.size()) return {all};
    const InputSymbol& symbol = call_.c.inputs.ints[n.symbol];
    if (!symbol.holder.is_object() || symbol.field != syntax::kLength) return {all};
    const Object& holder = call_.c.heap[symbol.holder];
    if (!syntax::is_array(call_.s.program, holder.of)) return {all};
    return {{0, call_.s.bounds.is_length_free ? all.greatest : most_elements(holder)}};
  }

  const Call& call_;
  const guard::Terms& terms_;
  std::unordered_map<std::uint32_t, guard::Extent> known_;
};

}  // namespace

guard::IntRange bounded_range(const Call& call, NumberTerm t) {
  return t.is_literal() ? guard::IntRange{t.value(), t.value()} : Extents(call).of(t).range;
}

Formula is_between(guard::Terms& terms, NumberTerm t, NumberTerm least, NumberTerm greatest) {
  if (least == greatest) return terms.equal(t, least);
  const Formula from = terms.less_equal(least, t);
  return terms.both(from, terms.less_equal(t, greatest));
}

Value fresh(const Call& call, syntax::Type::Kind kind) {
  return primitive_unknown(call.s.terms, call.c, {}, {kind, {}});
}

Sequence::Sequence(const Call& call, std::size_t argument) : call_(call) {
  if (call.c.is_deferred()) {
    deferred::Store store(call.s, call.c);
    const Location array = call.reference(argument).location();
    if (store.kinds(array) == guard::kOnlyNull) return;
    arrays_ = LocationSet(array);
    length_ = std::get<NumberTerm>(store.read(array, syntax::kLength));
    size_ = std::min<std::int64_t>(store.room(array), bounded_range(call, length_).greatest);
    return;
  }
  arrays_ = live_objects(call.s, call.c, call.reference(argument));
  if (arrays_.empty()) return;
  length_ = length_of(call.s, call.c, Reference(arrays_, nullptr));
  for (const auto& [guard, l] : arrays_) {
    const Object& array = call.c.heap[l];
    const std::int64_t room = most_elements(array);
    const std::int64_t longest =
        bounded_range(call, std::get<NumberTerm>(array.fields[syntax::kLength.index()])).greatest;
    size_ = std::max(size_, std::min(room, longest));
    is_open_ |= call.s.bounds.is_length_free && longest > room;
  }
}

NumberTerm Sequence::operator[](std::int64_t index) const {
  if (call_.c.is_deferred()) {
    if (index < 0 || index >= size_) return {};
    return std::get<NumberTerm>(
        deferred::Store(call_.s, call_.c)
            .read(arrays_[0].value, syntax::element_slot(static_cast<std::size_t>(index))));
  }
  std::optional<NumberTerm> all;
  for (std::size_t i = arrays_.size(); i-- > 0;) {
    const auto& [guard, l] = arrays_[i];
    const bool has_room = index >= 0 && index < most_elements(call_.c.heap[l]);
    if (!has_room && !is_open_) continue;
    const auto one = std::get<NumberTerm>(
        has_room ? primitive_field(call_.s, call_.c, l,
                                   syntax::element_slot(static_cast<std::size_t>(index)))
                 : fresh(call_, syntax::Type::Kind::character));
    all = all ? call_.s.terms.if_then_else(guard, one, *all) : one;
  }
  return all.value_or(NumberTerm{});
}

Formula Sequence::has(std::int64_t index) const {
  return call_.s.terms.less(NumberTerm::literal(index), length_);
}

}  // namespace heapsum::semantics::intrinsics
