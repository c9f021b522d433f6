// SPDX-License-Identifier: Apache-2.0
#include "table/truths.hpp"

#include <algorithm>

#include "table/run_writer.hpp"

namespace heapsum::solver::table {

using guard::Formula;
using guard::FormulaKind;
using guard::FormulaNode;

namespace {

/// Sets the truth of "the split's unknown has this value" in the children.
void decide(RunWriter& children, const Split& split, Bits parents, std::uint32_t value) {
  const Bits parent = parents.spread(split.parent % kWordBits);
  if (parent.open() == 0) return children.begin_run(split.first, parent);
  children.begin_run(split.first, kAllFail);
  if (split.kind == Split::Kind::zero_test && value != 0)
    return children.begin_run(split.first + 1, {});
  const std::uint32_t child = value - split.least;
  children.begin_run(split.first + child, kAllHold);
  if (child + 1 < split.count) children.begin_run(split.first + child + 1, kAllFail);
}

/// Neighbouring rows mostly agree, and only a parent that differs from the one before it costs a step.
void copy_parents(RunWriter& children, const Split& group, const Rows& rows) {
  const std::uint32_t w = group.parent / kWordBits;
  const Bits word = children.word(w);
  for (Word changed = group.group_parents; changed != 0;) {
    const auto bit = static_cast<std::uint32_t>(std::countr_zero(changed));
    const Bits parent = word.spread(bit);
    children.begin_run(rows.first_child(w * kWordBits + bit), parent);
    changed = ((word.holds ^ parent.holds) | (word.fails ^ parent.fails)) & group.group_parents &
              ~Word{0} << bit;
  }
}

}  // namespace

Unknown unknown_of(const FormulaNode& atom) {
  return {atom.kind == FormulaKind::pick ? UnknownKind::choice : UnknownKind::boolean, atom.a};
}

Truth Truths::evaluate(Formula f) {
  if (words_.size() > word_limit_) collect();
  ++evaluation_;
  begun_ = now_;
  if (is_ready(f)) return truth(f);
  value_.resize(rows_.end_word());
  while (!tasks_.empty()) {
    const Task task{tasks_.back().node, std::exchange(tasks_.back().is_begun, true)};
    words_.reserve(rows_.end_word() - rows_.first_word());
    if (try_node(task)) tasks_.pop_back();
  }
  want(f.node());
  return truth(f);
}

bool Truths::is_current(const Entry& e) const {
  return e.kind == Entry::Kind::holds || e.kind == Entry::Kind::fails ||
         (e.kind != Entry::Kind::none && !e.is_stale && e.splits == rows_.splits().size());
}

Truth Truths::truth(Formula f) const {
  const Entry e = entries_.get(f.node());
  if (e.first_word == e.end_word) return {.negated = f.negated() != (e.kind == Entry::Kind::fails)};
  return {words_.at(e.at), e.first_word, f.negated()};
}

/// Schedules the formula if its value is not at hand.
bool Truths::is_ready(Formula f) {
  if (f.is_constant()) return true;
  const Entry e = entries_.get(f.node());
  if (!is_current(e)) return tasks_.push_back({f.node()}), false;
  if (!e.is_wanted && e.evaluation != evaluation_) want(f.node());
  return true;
}

void Truths::want(std::uint32_t node) {
  Entry e = entries_.get(node);
  e.is_wanted = true;
  entries_.set(node, e);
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
    if (is_atom || old.kind == Entry::Kind::decided || is_decided()) return store(task.node), true;
  }
  return compares(n.kind) ? try_comparison(task.node, n) : try_conjunction(task.node, n);
}

bool Truths::try_conjunction(std::uint32_t node, const FormulaNode& n) {
  if (!is_ready(n.left_child())) return false;
  const Truth left = truth(n.left_child());
  if (left.words == nullptr && left.negated) return put(node, {.kind = Entry::Kind::fails}), true;
  if (!is_ready(n.right_child())) return false;
  const Truth right = truth(n.right_child());
  if (right.words == nullptr && right.negated) return put(node, {.kind = Entry::Kind::fails}), true;
  store_words(node, Entry::Kind::open, [left, right](std::size_t w) {
    return Bits{left[w].holds & right[w].holds, left[w].fails | right[w].fails};
  });
  if (entries_.get(node).kind != Entry::Kind::open) return true;
  for (const Formula operand : {n.left_child(), n.right_child()})
    if (entries_.get(operand.node()).kind != Entry::Kind::open) want(operand.node());
  return true;
}

/// Replays the splits since the entry was stored. Only an atom may have no entry.
void Truths::inherit(const Entry& from, const FormulaNode& n) {
  const bool is_atom = n.kind == FormulaKind::pick || n.kind == FormulaKind::symbol;
  const std::size_t since =
      from.kind == Entry::Kind::none ? rows_.first_split(unknown_of(n)) : from.splits;
  std::copy_n(words_.at(from.at), from.words(), value_.begin() + from.first_word);
  std::fill(value_.begin() + from.end_word, value_.end(), Bits{});
  const std::span<const Split> splits = rows_.splits().subspan(since);
  if (splits.empty()) return;
  const Unknown unknown = unknown_of(n);
  const std::uint32_t value = n.kind == FormulaKind::pick ? n.b : 1;
  RunWriter children(value_, splits[0].first);
  for (std::size_t i = 0; i < splits.size(); i += splits[i].group_size) {
    const Split& group = splits[i];
    if (is_atom && group.unknown == unknown && group.kind != Split::Kind::comparison) {
      const Bits parents = children.word(group.parent / kWordBits);
      for (const Split& split : splits.subspan(i, group.group_size))
        decide(children, split, parents, value);
    } else {
      copy_parents(children, group, rows_);
    }
  }
  children.finish();
  steps_ += splits.size();
}

bool Truths::is_decided() const {
  for (std::uint32_t w = rows_.first_word(); w < rows_.end_word(); ++w)
    if ((value_[w].open() & rows_.live(w)) != 0) return false;
  return true;
}

void Truths::store(std::uint32_t node, Entry::Kind open) {
  store_words(node, open, [value = value_.data()](std::size_t w) { return value[w]; });
}

/// A value that all live rows share needs no words, and holds for their descendants too.
void Truths::store_words(std::uint32_t node, Entry::Kind open, const auto& value_of) {
  const std::size_t first = rows_.first_word(), end = rows_.end_word();
  Bits* out = words_.top();
  Word not_true = 0, not_false = 0, undecided = 0;
  for (std::size_t w = first; w < end; ++w) {
    // Rows that are yet to be created must inherit nothing from here.
    const Word live = rows_.live(w);
    const Bits bits = value_of(w);
    *out++ = {bits.holds & live, bits.fails & live};
    undecided |= live & bits.open();
    not_true |= live & ~bits.holds;
    not_false |= live & ~bits.fails;
  }
  steps_ += end - first;
  if (not_false == 0) return put(node, {.kind = Entry::Kind::fails});
  if (not_true == 0) return put(node, {.kind = Entry::Kind::holds});
  put(node, {words_.size(), static_cast<std::uint32_t>(rows_.splits().size()),
             static_cast<std::uint16_t>(first), static_cast<std::uint16_t>(end),
             undecided == 0 ? Entry::Kind::decided : open});
}

void Truths::put(std::uint32_t node, Entry e) {
  const Entry before = entries_.get(node);
  changes_.push_back({now_++, node, words_.size(), before});
  e.is_wanted = before.kind != Entry::Kind::none;
  e.evaluation = evaluation_;
  entries_.set(node, e);
  words_.resize(words_.size() + e.words());
}

void Truths::undo(Mark to) {
  for (; !changes_.empty() && changes_.back().time >= to; changes_.pop_back()) {
    entries_.set(changes_.back().node, changes_.back().before);
    words_.resize(changes_.back().used_words);
  }
  now_ = to;
}

/// A new guard is built from wanted nodes, so with their newest entries it is not evaluated from its atoms again. Their first
/// decided entries serve after backtracking. The last evaluation stays whole, since no other has had the chance to want its nodes.
/// Picks are many, and follow from the splits alone.
void Truths::collect() {
  std::vector<Change> kept;
  std::vector<bool> has_newer(terms_.size());
  for (; !changes_.empty(); changes_.pop_back()) {
    const Change& change = changes_.back();
    Entry e = entries_.get(change.node);
    const bool is_first_decided = e.kind == Entry::Kind::decided && change.before.kind != e.kind;
    e.is_wanted = e.is_wanted || has_newer[change.node];
    const bool is_useful =
        has_newer[change.node] ? is_first_decided : e.is_wanted || change.time >= begun_;
    if (is_useful && terms_.node(change.node).kind != FormulaKind::pick)
      kept.push_back({change.time, change.node, 0, e});
    has_newer[change.node] = true;
    entries_.set(change.node, change.before);
  }
  words_.resize(0);
  for (; !kept.empty(); kept.pop_back()) {
    Entry e = kept.back().before;
    changes_.push_back(
        {kept.back().time, kept.back().node, words_.size(), entries_.get(kept.back().node)});
    words_.reserve(e.words());
    if (e.at != words_.size()) std::copy_n(words_.at(e.at), e.words(), words_.top());
    e.at = words_.size();
    e.is_stale = e.kind != Entry::Kind::decided;
    entries_.set(kept.back().node, e);
    words_.resize(words_.size() + e.words());
  }
  word_limit_ = least_limit_ + 2 * (words_.size() + changes_.size());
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
