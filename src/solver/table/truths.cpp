// SPDX-License-Identifier: Apache-2.0
#include "table/truths.hpp"

#include <algorithm>

namespace heapsum::solver::table {

using guard::Formula;
using guard::FormulaKind;
using guard::FormulaNode;

Unknown unknown_of(const FormulaNode& atom) {
  return {atom.kind == FormulaKind::pick ? UnknownKind::choice : UnknownKind::boolean, atom.a};
}

Truth Truths::evaluate(Formula f) {
  constexpr std::size_t kMostWords = std::size_t{1} << 21U;
  if (words_.size() > kMostWords) {
    undo({.generation = generation_});
    ++generation_;
  }
  if (is_ready(f)) return truth(f);
  value_.resize(rows_.end_word());
  while (!tasks_.empty()) {
    const Task task{tasks_.back().node, std::exchange(tasks_.back().is_begun, true)};
    if (try_node(task)) tasks_.pop_back();
  }
  return truth(f);
}

bool Truths::is_current(const Entry& e) const {
  return e.kind == Entry::Kind::holds || e.kind == Entry::Kind::fails ||
         (e.kind != Entry::Kind::none && e.splits == rows_.splits().size());
}

Truth Truths::truth(Formula f) const {
  const Entry e = entries_.get(f.node());
  if (e.first_word == e.end_word) return {.negated = f.negated() != (e.kind == Entry::Kind::fails)};
  return {&words_[e.at], e.first_word, f.negated()};
}

/// Schedules the formula if its value is not at hand.
bool Truths::is_ready(Formula f) {
  if (f.is_constant() || is_current(entries_.get(f.node()))) return true;
  tasks_.push_back({f.node()});
  return false;
}

/// Returns false if it has scheduled an operand.
bool Truths::try_node(Task task) {
  constexpr std::uint64_t kStepsOfNode = 8;
  steps_ += kStepsOfNode;
  const Entry old = entries_.get(task.node);
  if (is_current(old)) return true;
  const FormulaNode n = terms_.node(task.node);
  const bool is_atom = n.kind == FormulaKind::pick || n.kind == FormulaKind::symbol;
  if (is_atom || (!task.is_begun && old.kind != Entry::Kind::none)) {
    inherit(old, n);
    if (is_atom || is_decided()) return store(task.node), true;
  }
  return compares(n.kind) ? try_comparison(task.node, n) : try_conjunction(task.node, n);
}

bool Truths::try_conjunction(std::uint32_t node, const FormulaNode& n) {
  if (!is_ready(n.left_child())) return false;
  const Truth left = truth(n.left_child());
  if (left.words == nullptr && left.negated) return put(node, {.kind = Entry::Kind::fails}), true;
  if (!is_ready(n.right_child())) return false;
  const Truth right = truth(n.right_child());
  for (std::uint32_t w = rows_.first_word(), end = rows_.end_word(); w < end; ++w)
    value_[w] = {left[w].holds & right[w].holds, left[w].fails | right[w].fails};
  store(node);
  return true;
}

/// Replays the splits since the entry was stored. Only an atom may have no entry.
void Truths::inherit(const Entry& from, const FormulaNode& n) {
  const bool is_atom = n.kind == FormulaKind::pick || n.kind == FormulaKind::symbol;
  const std::size_t since =
      from.kind == Entry::Kind::none ? rows_.first_split(unknown_of(n)) : from.splits;
  std::copy_n(words_.begin() + from.at, from.end_word - from.first_word,
              value_.begin() + from.first_word);
  std::fill(value_.begin() + from.end_word, value_.end(), Bits{});
  for (const Split& split : rows_.splits().subspan(since)) {
    const Bits& parent = value_[split.parent / kWordBits];
    if ((parent.fails & bit_of(split.parent)) != 0) {
      fill(&Bits::fails, split.first, split.count);
    } else if ((parent.holds & bit_of(split.parent)) != 0) {
      fill(&Bits::holds, split.first, split.count);
    } else if (is_atom && split.kind != Split::Kind::comparison && split.unknown == unknown_of(n)) {
      decide(split, n.kind == FormulaKind::pick ? n.b : 1);
    }
  }
  steps_ += rows_.splits().size() - since;
}

void Truths::fill(Word Bits::*side, Row first, std::uint32_t count) {
  while (count > 0) {
    const std::uint32_t shift = first % kWordBits, taken = std::min(count, kWordBits - shift);
    value_[first / kWordBits].*side |= ~Word{0} >> (kWordBits - taken) << shift;
    first += taken;
    count -= taken;
  }
}

/// Sets the truth of "the split's unknown has this value" in the children.
void Truths::decide(const Split& split, std::uint32_t value) {
  if (split.kind == Split::Kind::zero_test && value != 0) return fill(&Bits::fails, split.first, 1);
  const std::uint32_t child = value - split.least;
  fill(&Bits::fails, split.first, child);
  fill(&Bits::holds, split.first + child, 1);
  fill(&Bits::fails, split.first + child + 1, split.count - child - 1);
}

bool Truths::is_decided() const {
  for (std::uint32_t w = rows_.first_word(); w < rows_.end_word(); ++w)
    if ((value_[w].open() & rows_.live(w)) != 0) return false;
  return true;
}

/// A value that all live rows share needs no words, and holds for their descendants too.
void Truths::store(std::uint32_t node, Entry::Kind mixed) {
  const std::uint32_t first = rows_.first_word(), end = rows_.end_word();
  Word not_true = 0, not_false = 0;
  for (std::uint32_t w = first; w < end; ++w) {
    // Rows that are yet to be created must inherit nothing from here.
    not_true |= rows_.live(w) ^ (value_[w].holds &= rows_.live(w));
    not_false |= rows_.live(w) ^ (value_[w].fails &= rows_.live(w));
  }
  steps_ += end - first;
  if (not_false == 0) return put(node, {.kind = Entry::Kind::fails});
  if (not_true == 0) return put(node, {.kind = Entry::Kind::holds});
  put(node,
      {static_cast<std::uint32_t>(words_.size()), static_cast<std::uint32_t>(rows_.splits().size()),
       static_cast<std::uint16_t>(first), static_cast<std::uint16_t>(end), mixed});
  words_.insert(words_.end(), value_.begin() + first, value_.end());
}

void Truths::put(std::uint32_t node, const Entry& e) {
  changes_.emplace_back(node, entries_.get(node));
  entries_.set(node, e);
}

void Truths::undo(const Mark& to) {
  const Mark kept = to.generation == generation_ ? to : Mark{};
  for (; changes_.size() > kept.changes; changes_.pop_back())
    entries_.set(changes_.back().first, changes_.back().second);
  words_.resize(kept.words);
}

/// The left operand is the older one, so the way to an object is decided before its fields are.
Obstacle Truths::obstacle(Formula f, Row row) {
  for (;; ++steps_) {
    const FormulaNode n = terms_.node(f);
    if (n.kind == FormulaKind::conjunction) {
      f = truth(n.left_child()).is_open(row) ? n.left_child() : n.right_child();
      continue;
    }
    if (!compares(n.kind)) return {Obstacle::Kind::atom, f};
    if (entries_.get(f.node()).kind == Entry::Kind::large_term) return {};
    const Obstacle inner = resolve(n, row);
    if (inner.kind == Obstacle::Kind::comparison) return inner;
    f = inner.formula;
  }
}

}  // namespace heapsum::solver::table
