// SPDX-License-Identifier: Apache-2.0
#include "completions/shape.hpp"

#include <algorithm>
#include <map>

namespace heapsum::explore {

using semantics::ClassId;
using semantics::Config;
using semantics::Location;

Decisions decisions_since(const Config& c, const semantics::Machine& machine, Decided since) {
  using enum Decision::Kind;
  Decisions found;
  found.all.reserve(c.inputs.references.size() - since.references + 1);
  for (std::size_t i = since.references; i < c.inputs.references.size(); ++i) {
    const semantics::InputReference& r = c.inputs.references[i];
    const Location target = (*r.targets)[c.path.model()->pick(r.choice)];
    Decision& d = found.all.emplace_back(decision_at(r, target.is_null() ? null : not_null));
    if (!target.is_object()) continue;
    d.kind = object;
    d.object = holder_of(target);
    d.of = c.heap[target].of;
  }
  std::size_t lengths = 0;  // each comes with one fact
  for (std::size_t i = since.objects; i < c.heap.input_count(); ++i)
    if (syntax::has_length(machine.program(), c.heap[Location::input(i)].of)) ++lengths;
  for (const guard::PathNode* at = c.path.newest(); at != nullptr && at->size > since.conjuncts;
       at = at->before.get()) {
    if (at->conjunct.is_constant()) continue;
    const auto& node = machine.terms().node(at->conjunct);
    if (node.kind == guard::FormulaKind::symbol) {
      const Decision::Kind value = at->conjunct.negated() ? is_false : is_true;
      found.all.push_back(decision_at(c.inputs.bools[node.a], value));
    } else if (at->is_fact && lengths > 0) {
      --lengths;
    } else if (node.kind != guard::FormulaKind::pick) {
      found.has_conditions = true;
    }
  }
  return found;
}

void ReadFields::add(ClassId of, std::uint32_t slot) {
  if (of.index() >= slots_.size()) slots_.resize(of.index() + 1);
  std::vector<std::uint32_t>& slots = slots_[of.index()];
  const auto at = std::ranges::lower_bound(slots, slot);
  if (at == slots.end() || *at != slot) slots.insert(at, slot);
}

std::span<const std::uint32_t> ReadFields::of(ClassId holder) const {
  if (holder.index() >= slots_.size()) return {};
  return slots_[holder.index()];
}

Shape::Shape(const semantics::Machine& machine, const Config& state)
    : state_(state),
      given_(static_cast<Holder>(semantics::given_inputs(machine.program()))),
      decisions_(decisions_since(state, machine, {}).all) {
  std::size_t slots = machine.program()[machine.program().entry].parameters.size() + 1;
  first_slot_.reserve(state.heap.input_count() + 2);
  first_slot_.assign({0, static_cast<std::uint32_t>(slots)});
  for (std::size_t i = 0; i < state.heap.input_count(); ++i) {
    slots += state.heap[Location::input(i)].fields.size();
    first_slot_.push_back(static_cast<std::uint32_t>(slots));
  }
  newest_.assign(slots, static_cast<std::uint32_t>(decisions_.size()));
  for (std::uint32_t i = 0; i < decisions_.size(); ++i)
    newest_[first_slot_[decisions_[i].holder] + decisions_[i].slot] = i;
  decisions_.emplace_back();  // for all other slots
}

const Decision& Shape::at(Holder holder, std::uint32_t slot) const {
  return decisions_[newest_[first_slot_[holder] + slot]];
}

ClassId Shape::class_of(Holder object) const { return state_.heap[Location::input(object - 1)].of; }

std::vector<Holder> Shape::visible(const ReadFields& fields) const {
  std::vector<Holder> met;
  met.reserve(holders());
  std::vector<bool> is_met(holders(), false);
  const auto meet = [&](Holder object) {
    if (object != 0 && !is_met[object]) met.push_back(object);
    is_met[object] = true;
  };
  for (Holder h = 1; h <= given_; ++h) meet(h);
  for (std::uint32_t slot = 0; slot < first_slot_[1]; ++slot)
    meet(at(kParameterHolder, slot).object);
  for (std::size_t next = 0; next < met.size();) {
    const Holder holder = met[next++];
    for (const std::uint32_t slot : fields.of(class_of(holder))) meet(at(holder, slot).object);
  }
  return met;
}

std::u32string Shape::key(const ReadFields& fields) const {
  const std::vector<Holder> objects = visible(fields);
  std::vector<Holder> number(holders(), 0);
  for (Holder i = 0; i < objects.size(); ++i) number[objects[i]] = i + 1;
  std::u32string words;
  const auto add = [&](const Decision& d) {
    if (d.kind != Decision::Kind::none)
      words +=
          {static_cast<char32_t>(d.kind), number[d.holder], d.slot, number[d.object], d.of.value};
  };
  for (std::uint32_t slot = 0; slot < first_slot_[1]; ++slot) add(at(kParameterHolder, slot));
  for (const Holder holder : objects)
    for (const std::uint32_t slot : fields.of(class_of(holder))) add(at(holder, slot));
  return words;
}

Match::Match(const Shape& shape) : shape_(shape), is_taken_(shape.holders(), false) {
  for (Holder h = 0; h <= shape.given(); ++h) {
    in_shape_.push_back(h);
    is_taken_[h] = true;
  }
}

bool Match::push(const Decision& d) {
  const bool is_new = d.object >= in_shape_.size();
  pushed_.push_back({d, paired_.size(), in_shape_.size()});
  if (is_new) in_shape_.resize(d.object + 1, kUnpaired);
  const bool holds = agrees(d) && (is_new || earlier_decisions_agree());
  if (!holds) pop();
  return holds;
}

void Match::pop() {
  for (; paired_.size() > pushed_.back().pairs; paired_.pop_back())
    is_taken_[std::exchange(in_shape_[paired_.back()], kUnpaired)] = false;
  in_shape_.resize(pushed_.back().objects);
  pushed_.pop_back();
}

bool Match::agrees(const Decision& d) {
  using enum Decision::Kind;
  if (d.kind == none || in_shape_[d.holder] == kUnpaired) return true;
  const Decision& known = shape_.at(in_shape_[d.holder], d.slot);
  if (known.kind == none) return true;
  if (d.kind == not_null || known.kind == not_null) return d.kind != null && known.kind != null;
  if (d.kind != object || known.kind != object) return d.kind == known.kind;
  if (in_shape_[d.object] != kUnpaired) return in_shape_[d.object] == known.object;
  if (is_taken_[known.object] || d.of != known.of) return false;
  pair(d.object, known.object);
  return true;
}

void Match::pair(Holder decided, Holder known) {
  in_shape_[decided] = known;
  is_taken_[known] = true;
  paired_.push_back(decided);
}

/// An object that the last push has paired may have decisions that could not be compared until now.
bool Match::earlier_decisions_agree() {
  for (std::size_t i = pushed_.back().pairs; i < paired_.size(); ++i)
    for (const Pushed& earlier : pushed_)
      if (earlier.decision.holder == paired_[i] && !agrees(earlier.decision)) return false;
  return true;
}

bool Match::may_pair(Holder decided, Holder known) {
  push({});
  pair(decided, known);
  const bool holds = earlier_decisions_agree();
  pop();
  return holds;
}

std::map<ClassId, std::vector<Holder>> Match::unpaired() const {
  std::map<ClassId, std::vector<Holder>> all;
  for (const auto& [d, pairs, objects] : pushed_)
    if (d.object >= objects && in_shape_[d.object] == kUnpaired) all[d.of].push_back(d.object);
  return all;
}

bool Match::exceeds_scope(const semantics::Machine& machine, const ReadFields& fields) {
  const std::vector<Holder> visible = shape_.visible(fields);
  return std::ranges::any_of(unpaired(), [&](const auto& of_class) {
    const ClassId of = of_class.first;
    const std::vector<Holder>& decided = of_class.second;
    if (decided.size() + visible.size() <= machine.bounds().scope_of(of)) return false;
    const auto is_another = [&](Holder known) {
      return shape_.class_of(known) == of &&
             (is_taken_[known] ||
              std::ranges::none_of(decided, [&](Holder d) { return may_pair(d, known); }));
    };
    const auto others = static_cast<std::size_t>(std::ranges::count_if(visible, is_another));
    return !machine.program()[of].is_stream &&
           decided.size() + others > machine.bounds().scope_of(of);
  });
}

bool Match::is_feasible(const semantics::Machine& machine) const {
  if (!is_within_bounds(machine)) return false;
  const guard::Formula bools = open_bools(machine.terms());
  return bools.is_true() ||
         machine.oracle().ask(shape_.state().path, bools).answer == guard::Answer::sat;
}

/// Each unpaired object is a new one, and may lengthen the longest chain.
bool Match::is_within_bounds(const semantics::Machine& machine) const {
  std::map<ClassId, std::size_t> counts;
  std::size_t added = 0;
  for (const auto& [of, objects] : unpaired()) added += counts[of] = objects.size();
  std::uint32_t chain = 0;
  const semantics::Heap& heap = shape_.state().heap;
  for (std::size_t i = 0; i < heap.input_count(); ++i) {
    const semantics::InputObject& known = heap.input(Location::input(i));
    chain = std::max(chain, known.chain);
    if (const auto at = counts.find(known.object->of); at != counts.end()) ++at->second;
  }
  const semantics::Bounds& bounds = machine.bounds();
  return chain + added <= bounds.k && std::ranges::all_of(counts, [&](const auto& count) {
           return count.second <= bounds.scope_of(count.first);
         });
}

/// Returns what the decisions ask of the bools that the shape's path has read and not decided.
guard::Formula Match::open_bools(guard::Terms& terms) const {
  using enum Decision::Kind;
  guard::Formula all = guard::yes();
  const auto& bools = shape_.state().inputs.bools;
  for (std::size_t i = 0; i < bools.size(); ++i) {
    const Decision read = decision_at(bools[i], none);
    if (shape_.at(read.holder, read.slot).kind != none) continue;
    const guard::Formula symbol = terms.symbol(guard::BoolSymbol(i));
    for (const auto& [d, pairs, objects] : pushed_)
      if (d.kind != none && d.slot == read.slot && in_shape_[d.holder] == read.holder)
        all = terms.both(all, d.kind == is_true ? symbol : !symbol);
  }
  return all;
}

}  // namespace heapsum::explore
