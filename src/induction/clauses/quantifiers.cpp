// SPDX-License-Identifier: Apache-2.0
// The rules of Primitives: each stands for a loop without evaluating it.
#include <algorithm>

#include "engine.hpp"

namespace heapsum::induction {

using syntax::MethodId;

namespace {

constexpr syntax::Type kInt{.kind = syntax::Type::Kind::integer};

/// `after` differs from `before` only in objects that were made when there were more than `made`.
bool has_same_cells(const Heap& before, const Heap& after, std::uint32_t made) {
  return std::ranges::all_of(after, [&](const auto& now) {
    const auto was = before.find(now.first);
    const Cells none;
    const Cells& earlier = was == before.end() ? none : *was->second;
    const std::vector<Content>& written = now.second->written;
    return now.second->epoch == earlier.epoch &&
           std::all_of(written.begin() + static_cast<std::ptrdiff_t>(earlier.written.size()),
                       written.end(),
                       [&](const Content& c) { return Objects::is_made_after(c.object, made); });
  });
}

}  // namespace

std::optional<Outcomes> Engine::by_rule(State& s, ExprId at, MethodId m,
                                        const std::vector<Value>& values) {
  const Primitives& known = facts_.primitives;
  if (m == known.loop_head) return at_cut(std::move(s));
  if (m == known.each && known.test_at) return each(std::move(s), at, values);
  if (m == known.total && known.value_at) return total(std::move(s), at, values);
  // A copy of an array of references has the class of its original, which a new object here cannot have.
  if (std::ranges::count(known.snapshots, m) > 0 &&
      !syntax::element_type(program_, program_[m].result.resolved.of).is_reference())
    return snapshot(std::move(s), at, m, number(values[1]));
  return {};
}

/// The function at an arbitrary index of the range. It must write nothing that was there: then each index sees the same heap.
Outcomes Engine::at_any_index(State s, const Quantified& q, MethodId m) {
  const NumberTerm index = number(objects_.unknown_of(kInt, false));
  auto within = decisions_.only(std::move(s), terms_.both(terms_.less_equal(q.first, index),
                                                          terms_.less_equal(index, q.last)));
  if (!within) return {};
  within->witnesses.push_back(index);
  if (instances_ != nullptr) instances_->indices.insert(index);
  const std::uint32_t made = objects_.made();
  callers_.push_back(facts_.primitives.each.value_or(m));
  Outcomes ends = activation(std::move(*within), q.at, m, {NumberTerm{}, q.function, index});
  callers_.pop_back();
  for (const Outcome& end : ends)
    if (std::holds_alternative<Value>(end.how) && !has_same_cells(q.heap, end.state.heap, made))
      give_up_for_good("the body of a quantifier writes to the heap");
  return ends;
}

/// It is false, or throws, at some index; or it is true, which is recorded.
Outcomes Engine::each(State s, ExprId at, const std::vector<Value>& values) {
  Quantified q{at, number(values[1]), number(values[2]), number(values[3]), values[4], s.heap};
  // The sides of an instance are joined into one formula, so a symbol tells them apart.
  if (instances_ != nullptr)
    q.guard = truth(objects_.unknown_of({.kind = syntax::Type::Kind::boolean}, false));
  Outcomes all;
  for (Outcome& end : at_any_index(s, q, *facts_.primitives.test_at)) {
    const auto* found = std::get_if<Value>(&end.how);
    if (found == nullptr)
      all.push_back(std::move(end));
    else if (auto side =
                 decisions_.only(std::move(end.state), !terms_.iff(truth(*found), truth(q.value))))
      append(all, value(std::move(*side), guard::no()));
  }
  s.path = instances_ != nullptr ? s.path.with(q.guard, nullptr) : s.path;
  (instances_ != nullptr ? instances_->quantified : s.quantified)
      .push_back(std::make_shared<const Quantified>(std::move(q)));
  append(all, value(std::move(s), guard::yes()));
  return all;
}

Outcomes Engine::total(State s, ExprId at, const std::vector<Value>& values) {
  const Value sum = objects_.unknown_of({.kind = syntax::Type::Kind::long_integer}, false);
  Quantified q{at, number(values[1]), number(values[2]), number(values[3]), sum, s.heap};
  Outcomes all = at_any_index(s, q, *facts_.primitives.value_at);
  std::erase_if(all, [](const Outcome& end) { return std::holds_alternative<Value>(end.how); });
  s.quantified.push_back(std::make_shared<const Quantified>(std::move(q)));
  append(all, value(std::move(s), sum));
  return all;
}

Outcomes Engine::snapshot(State s, ExprId at, MethodId m, NumberTerm array) {
  return dereferenced(std::move(s), at, array, [&](State side) {
    const syntax::ClassId of = program_[m].result.resolved.of;
    const Value length = store_.read(side, length_cells(), array, NumberTerm{}, kInt);
    const NumberTerm copy = objects_.make(of);
    store_.write(side, length_cells(), copy, NumberTerm{}, length);
    store_.snapshot(side, element_cells(program_, of), array, copy);
    return value(std::move(side), copy);
  });
}

}  // namespace heapsum::induction
