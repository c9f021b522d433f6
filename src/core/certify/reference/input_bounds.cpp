// SPDX-License-Identifier: Apache-2.0
#include "reference/input_bounds.hpp"

namespace heapsum::certify {

InputBounds::InputBounds(Vocabulary& words)
    : words_(words),
      terms_(words.terms),
      program_(words.program),
      given_(semantics::given_inputs(program_)),
      count_(given_) {
  for (const auto& object : semantics::default_input_heap(program_).objects) {
    Seen given{{words_.given_object(seen_.size()), kTrue, object.of}};
    given.is_exclusive = program_[object.of].is_stream;
    given.fresh = kTrue;
    given.in_region = given.elements_in_region = terms_.integer(0);
    seen_.push_back(given);
  }
}

Admission InputBounds::admit(const Sighting& next) {
  if (count_ < seen_.size() && next == seen_[count_]) return seen_[count_++].admission;
  const bool is_parameter = next.cell.holder == kNull;
  for (std::size_t i = given_; i < count_ && !is_parameter; ++i)
    if (seen_[i].cell == next.cell) return {};
  Seen one{next};
  const bool is_stream = program_[next.type].is_stream;
  one.is_exclusive = is_stream || !words_.bounds.symbolic_alias;
  one.step = one.deepest = 1;
  if (!is_parameter) {
    const syntax::Field& declared = field(program_, next.cell.of, next.cell.slot);
    one.is_exclusive |= declared.is_sole;
    one.step = one.deepest = declared.is_part || is_stream ? 0 : 1;
    for (const std::size_t y : origins(next.cell.holder, next.cell.of, count_))
      one.deepest = std::max(one.deepest, seen_[y].deepest + one.step);
  }
  seen_.resize(count_);
  seen_.push_back(one);
  return seen_.back().admission = admission_of(count_++);
}

Admission InputBounds::admission_of(std::size_t i) {
  const Seen& one = seen_[i];
  const semantics::Bounds& bounds = words_.bounds;
  const bool is_stream = program_[one.type].is_stream;
  std::vector<Term> assumed{has_admitted_class(i), has_admitted_aliases(i), is_in_its_region(i)},
      heaps, arrays;
  if (is_stream || !bounds.symbolic_null)
    assumed.push_back(terms_.implies(one.is_initial, terms_.differ(one.value, kNull)));
  if (!is_stream && one.deepest > bounds.k)
    heaps.push_back(terms_.negation(is_deep(i, bounds.k + 1)));
  for (const ClassId of : words_.classes(one.type)) {
    if (!is_stream && bounds.scope_of(of) <= i) heaps.push_back(is_within_scope(i, of));
    if (is_array(program_, of)) arrays.push_back(has_admitted_length(i, of));
  }
  return {terms_.all(assumed), terms_.all(heaps), terms_.all(arrays)};
}

std::vector<std::size_t> InputBounds::origins(Term reference, ClassId type, std::size_t end) {
  const std::vector<ClassId>& own = words_.classes(type);
  std::vector<std::size_t> all;
  for (std::size_t y = 0; y < end; ++y) {
    if (std::ranges::find_first_of(own, words_.classes(seen_[y].type)) != own.end())
      all.push_back(y);
    if (seen_[y].value == reference) break;
  }
  return all;
}

/// A value that the run has written is null, allocated or seen, so the writes do not matter here.
Term InputBounds::is_fresh(std::size_t i) {
  Seen& one = seen_[i];
  if (one.fresh) return *one.fresh;
  std::vector<Term> known{terms_.same(one.value, kNull), terms_.is_allocated(one.value)};
  for (const std::size_t y : origins(one.value, one.type, i))
    known.push_back(terms_.same(one.value, seen_[y].value));
  return one.fresh.emplace(terms_.negation(terms_.any(known)));
}

/// Depths are unary, so that a query about the shape of the input has no arithmetic.
Term InputBounds::is_deep(std::size_t i, std::uint32_t depth) {
  std::vector<std::pair<std::size_t, std::uint32_t>> wanted{{i, depth}};
  while (!wanted.empty()) {
    const auto [x, least] = wanted.back();
    Seen& one = seen_[x];
    if (least <= one.step) one.deep.emplace(least, is_fresh(x));
    if (one.deep.contains(least)) {
      wanted.pop_back();
      continue;
    }
    const std::uint32_t rest = least - one.step;
    std::vector<Term> holders;
    for (const std::size_t y : origins(one.cell.holder, one.cell.of, x)) {
      if (seen_[y].deepest < rest) continue;
      if (const auto known = seen_[y].deep.find(rest); known != seen_[y].deep.end())
        holders.push_back(
            terms_.all({terms_.same(one.cell.holder, seen_[y].value), known->second}));
      else
        wanted.emplace_back(y, rest);
    }
    if (wanted.back().first != x) continue;
    const Term fresh = is_fresh(x), has_deep_holder = terms_.any(holders);
    if (holders.size() > 1 && has_deep_holder > kFalse) words_.depths.insert(has_deep_holder);
    one.deep.emplace(least, terms_.all({fresh, has_deep_holder}));
  }
  return seen_[i].deep.at(depth);
}

/// `:never-as` and `:stream` take classes from those that a fresh object may have.
Term InputBounds::has_admitted_class(std::size_t i) {
  const Seen& one = seen_[i];
  const auto fits = [&](ClassId type) {
    const std::vector<ClassId>& admitted = program_[type].concrete;
    if (program_[type].is_stream || admitted == words_.classes(type)) return kTrue;
    return terms_.implies(is_fresh(i), words_.has_class(one.value, admitted));
  };
  if (one.cell.index == kNull) return fits(one.type);
  std::vector<Term> parts;
  for (const ClassId array : words_.classes(one.cell.of)) {
    const Term is_it = words_.has_class(one.cell.holder, {&array, 1});
    parts.push_back(terms_.implies(is_it, fits(element_type(program_, array).of)));
  }
  return terms_.all(parts);
}

/// Only one cell of the input holds the object of an exclusive reference.
Term InputBounds::has_admitted_aliases(std::size_t i) {
  const Seen& one = seen_[i];
  std::vector<Term> parts;
  for (const std::size_t y : origins(one.value, one.type, i)) {
    const Seen& other = seen_[y];
    if (!one.is_exclusive && !other.is_exclusive) continue;
    Term is_same_cell = kFalse;
    if (other.cell.holder != kNull && is_same_field(program_, one.cell, other.cell))
      is_same_cell = terms_.all({terms_.same(one.cell.holder, other.cell.holder),
                                 terms_.same(one.cell.index, other.cell.index)});
    parts.push_back(terms_.implies(
        terms_.all({one.is_initial, is_fresh(y), terms_.same(one.value, other.value)}),
        is_same_cell));
  }
  return terms_.all(parts);
}

/// A reference without a region of its own has that of its holder. String constants are in every region.
Term InputBounds::is_in_its_region(std::size_t i) {
  if (program_.regions.empty()) return kTrue;
  Seen& one = seen_[i];
  std::vector<Term> cases, parts;
  if (one.region == 0 && one.cell.holder != kNull)
    for (const std::size_t y : origins(one.cell.holder, one.cell.of, i))
      cases.insert(cases.end(),
                   {terms_.same(one.cell.holder, seen_[y].value),
                    one.cell.index == kNull ? seen_[y].in_region : seen_[y].elements_in_region});
  cases.push_back(terms_.integer(one.region));
  one.in_region = terms_.cases(cases);
  one.elements_in_region =
      one.element_region == 0 ? one.in_region : terms_.integer(one.element_region);
  for (const std::size_t y : origins(one.value, one.type, i)) {
    if (semantics::constant_at(program_, y) != nullptr) continue;
    const Term is_alias =
        terms_.all({one.is_initial, is_fresh(y), terms_.same(one.value, seen_[y].value)});
    parts.push_back(terms_.implies(
        is_alias, terms_.all({terms_.same(one.in_region, seen_[y].in_region),
                              terms_.same(one.elements_in_region, seen_[y].elements_in_region)})));
  }
  return terms_.all(parts);
}

Term InputBounds::is_within_scope(std::size_t i, ClassId of) {
  const auto counts = [&](std::size_t y) {
    return terms_.all({is_fresh(y), words_.has_class(seen_[y].value, {&of, 1})});
  };
  std::vector<Term> at_least(words_.bounds.scope_of(of) + 1, kFalse);
  at_least[0] = kTrue;
  for (const std::size_t y : origins(kNull, of, i))
    for (std::size_t n = at_least.size() - 1; n > 0; --n)
      at_least[n] = terms_.any({at_least[n], terms_.all({counts(y), at_least[n - 1]})});
  return terms_.negation(terms_.all({counts(i), at_least.back()}));
}

Term InputBounds::has_admitted_length(std::size_t i, ClassId of) {
  const Term array = seen_[i].value, length = words_.cell(array, of, syntax::kLength);
  std::vector<Term> ways{
      terms_.is_allocated(array), terms_.negation(words_.has_class(array, {&of, 1})),
      terms_.less_equal(length, terms_.integer(words_.bounds.longest(program_, of)))};
  for (const std::uint32_t n : words_.bounds.lengths)
    ways.push_back(terms_.same(length, terms_.integer(n)));
  return terms_.any(ways);
}

}  // namespace heapsum::certify
