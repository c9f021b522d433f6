// SPDX-License-Identifier: Apache-2.0
#include "describe/simplify/elements.hpp"

#include <algorithm>

#include <heapsum/guard/trace/substitution.hpp>

namespace heapsum::report {

using guard::Content;
using guard::Formula;
using guard::NumberTerm;

void Elements::add_tests(Formula f, int depth, std::vector<Test>& tests) const {
  const guard::FormulaNode n = terms_.node(f);
  if (n.kind == guard::FormulaKind::equal && n.left.is_literal() &&
      n.left.width() == guard::NumberType::int32)
    tests.push_back({n.right, n.left.value()});
  if (n.kind != guard::FormulaKind::conjunction || depth == 0) return;
  add_tests(n.left_child(), depth - 1, tests);
  add_tests(n.right_child(), depth - 1, tests);
}

/// Returns the equations with a literal that choose among the outermost cases.
std::vector<Elements::Test> Elements::tests_in(const Content& value) const {
  constexpr int kDepth = 3;
  std::vector<Test> tests;
  if (const auto* f = std::get_if<Formula>(&value)) {
    add_tests(*f, kDepth, tests);
  } else if (const auto* id = std::get_if<NameId>(&value)) {
    if (names_[*id].key.form == Name::Form::select)
      for (const auto& one : names_.cases(*id)) add_tests(one.guard, kDepth, tests);
  } else {
    NumberTerm t = std::get<NumberTerm>(value);
    for (int i = 0; i < 2 && !t.is_literal(); ++i, t = terms_.node(t).right) {
      if (terms_.node(t).kind != guard::NumberKind::if_then_else) break;
      add_tests(terms_.node(t).condition, kDepth, tests);
    }
  }
  return tests;
}

/// `work` also bounds the depth of the recursion.
Formula Elements::under(Formula f, const Test& test, int& work) {
  if (f.is_constant() || --work < 0) return f;
  const guard::FormulaNode n = terms_.node(f);
  Formula result = f.negated() ? !f : f;
  if (n.kind == guard::FormulaKind::conjunction) {
    const Formula left = under(n.left_child(), test, work);
    const Formula right = left.is_false() ? left : under(n.right_child(), test, work);
    if (left != n.left_child() || right != n.right_child()) result = terms_.both(left, right);
  } else if (n.kind == guard::FormulaKind::equal && !test.index.is_literal()) {
    // The table has `a = b` for `a - b = 0`.
    const bool is_direct = n.left.is_literal() && n.right == test.index;
    if (!is_direct && (!is_sum(terms_, test.index) || result != terms_.equal(test.index, {})))
      return f;
    const bool is_value = (is_direct ? n.left.value() : 0) == test.value;
    if (test.holds || is_value) result = guard::constant(test.holds && is_value);
  }
  return f.negated() ? !result : result;
}

/// Returns the outermost case that the test chooses, or else the value itself.
Content Elements::first_case_under(const Content& value, const Test& test) {
  int work = 1024;
  if (const auto* f = std::get_if<Formula>(&value)) return under(*f, test, work);
  if (const auto* t = std::get_if<NumberTerm>(&value)) {
    if (t->is_literal() || terms_.node(*t).kind != guard::NumberKind::if_then_else) return value;
    const guard::NumberNode n = terms_.node(*t);
    const Formula holds = under(n.condition, test, work);
    if (!holds.is_constant()) return value;
    return holds.is_true() ? n.left : n.right;
  }
  if (names_[std::get<NameId>(value)].key.form != Name::Form::select) return value;
  const NameTable::Cases& cases = names_.cases(std::get<NameId>(value));
  for (std::size_t i = 0; i + 1 < cases.size(); ++i)
    if (const Formula holds = under(cases[i].guard, test, work); !holds.is_false())
      return holds.is_true() ? cases[i].value : value;
  return cases.back().value;
}

Content Elements::under(Content value, const Test& test) {
  for (Content next = first_case_under(value, test); next != value;
       next = first_case_under(value, test))
    value = next;
  return value;
}

/// Returns a write that two elements or more depend on.
std::optional<Elements::Write> Elements::last_write(const Slots& slots) {
  constexpr int kMostGuesses = 8;
  const auto end = slots.first + std::ssize(slots.values);
  const auto at = [&](std::int64_t j) -> const std::optional<Content>& {
    return slots.values[static_cast<std::size_t>(j - slots.first)];
  };
  int guesses = 0;
  for (std::int64_t j = slots.first; j < end && guesses < kMostGuesses; ++j) {
    if (!at(j)) continue;
    for (const Test& test : tests_in(*at(j))) {
      if (test.value != j) continue;
      ++guesses;
      const Content value = first_case_under(*at(j), test);
      int hit = 0;
      for (std::int64_t i = slots.first; i < end && hit < 2; ++i)
        if (at(i) && *at(i) != value && first_case_under(*at(i), {test.index, i}) == value &&
            first_case_under(*at(i), {test.index, i, false}) != *at(i))
          ++hit;
      if (hit == 2) return Write{test.index, value};
    }
  }
  return std::nullopt;
}

void Elements::undo_writes(Slots& slots) {
  while (const std::optional<Write> write = last_write(slots)) {
    std::int64_t j = slots.first - 1;
    for (std::optional<Content>& slot : slots.values) {
      const NumberTerm index = NumberTerm::literal(++j);
      if (!slot) continue;
      if (first_case_under(*slot, {write->index, j}) == write->value) {
        slot = first_case_under(*slot, {write->index, j, false});
      } else if (ranges_.value(terms_.equal(write->index, index)) != false) {
        slots.writes.push_back({index, *std::exchange(slot, std::nullopt)});
      }
    }
    slots.writes.push_back(*write);
  }
}

void Elements::add_constant_writes(Slots& slots, const Content& fill) {
  for (std::size_t j = slots.values.size(); j-- > 0;)
    if (slots.values[j].value_or(fill) != fill)
      slots.writes.push_back(
          {NumberTerm::literal(slots.first + static_cast<std::int64_t>(j)), *slots.values[j]});
}

std::vector<Elements::Write> Elements::writes_for(const std::vector<Content>& elements,
                                                  const Content& fill) {
  Slots slots{.values = {elements.begin(), elements.end()}};
  undo_writes(slots);
  // The copy of a part of an array depends on writes that may be beyond its end, and the elements `i = 0`, `i = 1` … look
  // like a write at i, which may be negative.
  if (std::ranges::any_of(slots.writes, [&](const Write& write) {
        const auto [least, greatest] = ranges_.of(write.index);
        return least < 0 || greatest >= std::ssize(elements);
      }))
    slots = {.values = {elements.begin(), elements.end()}};
  add_constant_writes(slots, fill);
  return {slots.writes.rbegin(), slots.writes.rend()};
}

/// Chooses the cases near the top of the term that the condition decides.
NumberTerm Elements::given(Formula condition, NumberTerm t, int depth) {
  if (t.is_literal() || depth == 0) return t;
  const guard::NumberNode n = terms_.node(t);
  if (n.kind == guard::NumberKind::symbol) return t;
  if (n.kind == guard::NumberKind::if_then_else && n.condition.node() == condition.node())
    return n.condition == condition ? n.left : n.right;
  const NumberTerm left = given(condition, n.left, depth - 1);
  return guard::rebuilt(terms_, n, n.condition, {left, given(condition, n.right, depth - 1)});
}

Content Elements::chosen(NumberTerm index, const std::vector<Write>& newest_first,
                         const Content& otherwise) {
  const auto hits = [&](const Write& write) {
    const Formula hit = terms_.equal(index, write.index);
    const auto known = ranges_.value(hit);
    return known ? guard::constant(*known) : hit;
  };
  if (const auto* id = std::get_if<NameId>(&otherwise)) {
    NameTable::Cases cases;
    for (const Write& write : newest_first)
      cases.push_back({hits(write), std::get<NameId>(write.value)});
    cases.push_back({guard::yes(), *id});
    return names_.select(std::move(cases));
  }
  Content value = otherwise;
  for (std::size_t i = newest_first.size(); i-- > 0;) {
    const Write& write = newest_first[i];
    if (const auto* f = std::get_if<Formula>(&write.value)) {
      const Formula rest = std::get<Formula>(value), hit = hits(write);
      value = f->is_true() ? terms_.either(hit, rest) : terms_.if_then_else(hit, *f, rest);
    } else {
      const Formula hit = hits(write);
      value = terms_.if_then_else(hit, given(hit, std::get<NumberTerm>(write.value), 2),
                                  given(!hit, std::get<NumberTerm>(value), 1));
    }
  }
  return value;
}

/// Returns the value as a read at the index: writes, and the one value that they leave.
std::optional<Elements::Slots> Elements::as_read(const Content& value, NumberTerm index) {
  constexpr std::int64_t kMostElements = 256;
  const auto [least, greatest] = ranges_.of(index);
  if (least < 0 || greatest >= least + kMostElements) return std::nullopt;
  // A whole read has a case for the first element at its top. Its parts and most elements have not.
  const auto* id = std::get_if<NameId>(&value);
  const bool has_all_cases =
      id != nullptr && std::ssize(names_.cases(*id)) > std::min<std::int64_t>(greatest - least, 2);
  if (!has_all_cases && first_case_under(value, {index, least, false}) == value)
    return std::nullopt;
  Slots slots{least};
  for (std::int64_t j = least; j <= greatest; ++j)
    slots.values.emplace_back(under(value, {index, j}));
  undo_writes(slots);
  const auto last = std::find_if(slots.values.rbegin(), slots.values.rend(),
                                 [](const auto& slot) { return slot.has_value(); });
  if (last == slots.values.rend()) return std::nullopt;
  const Content fill = **last;
  const bool has_writes = !slots.writes.empty();
  add_constant_writes(slots, fill);
  if (!has_writes && !slots.writes.empty()) return std::nullopt;
  slots.values = {fill};
  return slots;
}

Content Elements::read_over_writes(const Content& value) {
  std::vector<NumberTerm> tried;
  std::optional<std::pair<NumberTerm, Slots>> best;
  for (const Test& test : tests_in(value)) {
    if (std::ranges::count(tried, test.index) > 0) continue;
    tried.push_back(test.index);
    auto read = as_read(value, test.index);
    if (read && (!best || read->writes.size() < best->second.writes.size()))
      best.emplace(test.index, *std::move(read));
  }
  return best ? chosen(best->first, best->second.writes, *best->second.values[0]) : value;
}

}  // namespace heapsum::report
