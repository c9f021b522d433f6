// SPDX-License-Identifier: Apache-2.0
#include "state.hpp"

#include <algorithm>
#include <utility>

namespace heapsum::assumptions::held {

/// The ids of a joined state: one for each pair of ids that stand at the same place.
class State::Pairs {
 public:
  std::vector<Id> left{}, right{};  // of the ids from 1 on

  Id of(Id a, Id b) {
    if (a == kNothing || b == kNothing) return kNothing;
    const auto [at, is_new] = ids_.try_emplace({a, b}, static_cast<Id>(ids_.size()));
    if (is_new) {
      left.push_back(a);
      right.push_back(b);
    }
    return at->second;
  }
  std::vector<Id> of(std::vector<Id> a, const std::vector<Id>& b) {
    for (std::size_t i = 0; i < a.size(); ++i) a[i] = of(a[i], b[i]);
    return a;
  }
  [[nodiscard]] bool has(Id a, Id b) const { return ids_.contains({a, b}); }
  /// No other id may be the same value because of the join.
  [[nodiscard]] bool is_alone(Id id) const {
    return id == kZero || (std::ranges::count(left, left[id - 1]) == 1 &&
                           std::ranges::count(right, right[id - 1]) == 1);
  }

 private:
  std::map<std::pair<Id, Id>, Id> ids_{{{kZero, kZero}, kZero}};
};

void State::push(const classfile::FieldType& type) {
  words.insert(words.end(), type.slots(),
               is_followed(type) ? values.add(range_of(type)) : kNothing);
}

Id State::pop() { return pop(1).front(); }

std::vector<Id> State::pop(std::size_t count) {
  std::vector<Id> top(words.end() - static_cast<std::ptrdiff_t>(count), words.end());
  words.resize(words.size() - count);
  return top;
}

void State::escape(Id id) {
  for (Open& open : open_) open.is_hidden &= open.object != id;
  if (const auto one = owned.extract(id)) lose(one.mapped());
}

void State::lose(const Owned& collection) {
  nest_->may_hold_null(collection.by, kAllParts);
  for (const classfile::Field* other : collection.or_by) nest_->may_hold_null(other, kAllParts);
}

State::Open* State::find(Id object, const Group& group) {
  const auto at = std::ranges::find_if(
      open_, [&](const Open& o) { return o.object == object && o.group == &group; });
  return at == open_.end() ? nullptr : &*at;
}

void State::begin(Id object, Group& group) {
  if (find(object, group) != nullptr) return;
  Open made{object, &group, {}, true, true};
  for (const classfile::Field* f : group.fields)
    made.fields.push_back(values.add(f->type.is_reference() ? kNull : Range{0, 0}));
  open_.push_back(std::move(made));
}

void State::hand_over(Id object, Group& group) {
  const Open* open = find(object, group);
  if (open == nullptr) return;
  // Java 25 may assign fields before this(…).
  for (std::size_t i = 0; i < group.fields.size(); ++i)
    if (values.range(open->fields[i]) !=
        (group.fields[i]->type.is_reference() ? kNull : Range{0, 0}))
      nest_->give_up();
  open_.erase(open_.begin() + (open - open_.data()));
}

bool State::is_hidden(Id object) const {
  return std::ranges::any_of(open_,
                             [&](const Open& o) { return o.object == object && o.is_hidden; });
}

std::vector<Id> State::fields(Id object, Group& group) {
  if (const Open* open = find(object, group)) return open->fields;
  for (Open& other : open_)
    if (other.group == &group && !other.is_hidden) publish(other);  // it may be this one
  if (!group.values) {
    values.at_most(kZero, kZero, -1);
    return std::vector<Id>(group.fields.size(), kZero);
  }
  Values known = *group.values;
  known.tighten();
  const std::vector<Id> ids = values.add(known);
  for (std::size_t i = 0; i < ids.size(); ++i)
    values.within(ids[i], range_of(group.fields[i]->type));
  open_.push_back({object, &group, ids});
  return ids;
}

void State::assign(Id object, Group& group, std::size_t field, Id value) {
  fields(object, group);
  if (values.is_empty()) return;
  Open& open = *find(object, group);
  open.fields[field] = value;
  open.is_changed = true;
  if (open.is_hidden) return;
  const auto may_be_it = [&](const Open& o) {
    return o.group == &group && o.object != object && !o.is_hidden;
  };
  for (Open& other : open_)
    if (may_be_it(other)) publish(other);
  std::erase_if(open_, may_be_it);
}

void State::publish(Open& open) {
  if (std::exchange(open.is_changed, false) && !values.is_empty())
    nest_->publish(*open.group, values.of(open.fields));
}

void State::publish() {
  for (Open& open : open_)
    if (!open.is_hidden) publish(open);
}

void State::forget() {
  escape(kZero);
  publish();
  std::erase_if(open_, [](const Open& o) { return !o.is_hidden; });
}

void State::leave() {
  for (Open& open : open_) publish(open);
}

/// The others are published.
std::vector<State::Open> State::open_in_both(State& other, Pairs& pairs) {
  std::vector<Open> both;
  for (Open& a : open_) {
    const auto b = std::ranges::find_if(other.open_, [&](const Open& o) {
      return o.group == a.group && pairs.has(a.object, o.object);
    });
    if (b == other.open_.end()) {
      publish(a);
      continue;
    }
    both.push_back({pairs.of(a.object, b->object), a.group, pairs.of(a.fields, b->fields),
                    a.is_changed || b->is_changed, a.is_hidden && b->is_hidden});
    other.open_.erase(b);
  }
  other.leave();
  for (Open& open : both) open.is_hidden &= pairs.is_alone(open.object);
  return both;
}

/// A field says again whose it is at each read, so that only the words matter.
std::map<Id, Owned> State::owned_in_both(const State& other, const Pairs& pairs) {
  const auto of = [](const State& s, Id id) {
    return s.owned.contains(id) ? s.owned.at(id) : Owned{};
  };
  std::map<Id, Owned> both;
  for (Id i = 0; i < pairs.left.size(); ++i) {
    const Owned a = of(*this, pairs.left[i]), b = of(other, pairs.right[i]);
    if (a == b) {
      if (a.by != nullptr) both[i + 1] = a;
      continue;
    }
    // An iterator stays known when it meets another value: the calls that are followed on it store nothing.
    for (const Owned& one : {a, b}) {
      if (!one.is_linked || one.by == nullptr) {
        lose(one);
        continue;
      }
      Owned& either = both.try_emplace(i + 1, one).first->second;
      either.or_by.insert(one.or_by.begin(), one.or_by.end());
      if (one.by != either.by) either.or_by.insert(one.by);
    }
  }
  return both;
}

bool State::join(State other, const Thresholds* thresholds) {
  Pairs pairs;
  State both(*nest_);
  both.calls = calls;
  both.words = pairs.of(words, other.words);
  both.owned = owned_in_both(other, pairs);
  both.open_ = open_in_both(other, pairs);
  both.values = values.of(pairs.left);
  const bool is_changed = both.values.join(other.values.of(pairs.right), thresholds) ||
                          both.words != words || both.open_ != open_ || both.owned != owned;
  *this = std::move(both);
  return is_changed;
}

}  // namespace heapsum::assumptions::held
