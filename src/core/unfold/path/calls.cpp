// SPDX-License-Identifier: Apache-2.0
#include "path/calls.hpp"

#include <algorithm>

#include <heapsum/semantics/machine.hpp>

namespace heapsum::unfold {

Calls::Calls(Logic& logic, Facts& facts, Ranges& ranges, std::uint32_t levels)
    : logic_(logic),
      facts_(facts),
      ranges_(ranges),
      levels_(levels),
      claim_(logic.fresh_function({logic.null.get_sort()}, logic.token(0).get_sort())),
      place_(logic.fresh_function({logic.null.get_sort()}, logic.context().int_sort())) {}

Expr Calls::read(const Field& f, const Expr& holder) {
  const Expr content = logic_.content(f, holder);
  const Field* holding = logic_.field_of(content);
  // A field of a constant has a literal, or the content of another field.
  if (holding != &f) return holding != nullptr ? read(*holding, content.arg(0)) : content;
  if (!facts_.note(is_read_, content)) return content;
  facts_.append(reads_, content);
  facts_.add(logic_.holds_input(f, holder));
  if (f.is_link && facts_.note(entered_, holder)) facts_.add(claim(holder, 0));
  return content;
}

Expr Calls::claim(const Expr& object, std::size_t token) const {
  return claim_(object) == logic_.token(token);
}

std::size_t Calls::index_of(const Expr& root) {
  if (facts_.note(by_root_, root, subtrees_.size())) facts_.append(subtrees_, Subtree{root});
  return by_root_.at(root);
}

const Subtree* Calls::subtree_at(const Expr& root) const {
  const auto found = by_root_.find(root);
  return found == by_root_.end() || subtrees_[found->second].calls.empty()
             ? nullptr
             : &subtrees_[found->second];
}

bool Calls::is_in_tree(Expr path) const {
  const Plan& plan = logic_.plan;
  if (!plan.is_tree) return false;
  const Field* f = nullptr;
  while ((f = logic_.field_of(path)) != nullptr && f->is_link) path = path.arg(0);
  if (!plan.root) return is(path, logic_.self);
  return f != nullptr && syntax::FieldOf(f->owner, f->slot) == plan.root &&
         (is(path.arg(0), logic_.self) || is(path.arg(0), logic_.statics));
}

Expr Calls::is_made(const Subtree& subtree) const {
  Exprs guards;
  for (const std::size_t i : subtree.calls) guards.push_back(calls_[i].guard);
  return logic_.any(guards);
}

// UNFOLD unfold/tree                                         ours
//   from   (F W t)                        a valid input is a tree; r and p are paths of links from its root
//   when   calls on r and on p are made, t = p, and p does not lead through r
//   to     t does not lie below r
Expr Calls::lies_beside(const Expr& root, const Expr& object) const {
  if (!is_in_tree(root)) return logic_.no;
  const auto is_beside = [&](const Subtree& other) {
    for (Expr e = other.root; !is(e, root); e = e.arg(0))
      if (logic_.field_of(e) == nullptr) return is_in_tree(other.root);
    return false;
  };
  Exprs cases;
  const Subtree* own = is_in_tree(object) ? subtree_at(object) : nullptr;
  for (const Subtree& other : subtrees_)
    if ((own == nullptr || own == &other) && is_beside(other))
      cases.push_back(logic_.both(is_made(other), logic_.same(object, other.root)));
  return logic_.both(is_made(*subtree_at(root)), logic_.any(cases));
}

bool Calls::is_awake(const Expr& object) const {
  const auto found = by_root_.find(object);
  return found != by_root_.end() && subtrees_[found->second].is_awake;
}

bool Calls::has_open_subtree() const {
  return std::ranges::any_of(beyond_, [&](const Expr& root) { return !nulls_.contains(root); }) ||
         std::ranges::any_of(
             subtrees_, [&](const Subtree& s) { return s.waits() && !nulls_.contains(s.root); });
}

Exprs Calls::compared_with(const Expr& e) const {
  const auto found = compared_.find(e);
  return found == compared_.end() ? Exprs{} : found->second;
}

std::uint32_t Calls::levels_left(const Call& call) const {
  return levels_ == semantics::kUnbounded ? levels_ : levels_ + 1 - call.level;
}

/// An error makes the whole invariant false, also under a negation. So the input must not get there.
Hooks Calls::hooks(const Expr& live, std::uint32_t level) {
  return {.read = reader(),
          .call =
              [=, this](RecursionId id, const Exprs& arguments, const Expr& guard) {
                return wait({id, arguments, logic_.both(live, guard), {}}, level + 1);
              },
          .fail = [=, this](
                      const Site&,
                      const Expr& guard) { facts_.add(logic_.negated(logic_.both(live, guard))); },
          .is_object = [this](const Expr& e) { return is_object(e); },
          .compare =
              [this](const Expr& a, const Expr& b) {
                for (const auto& [one, other] : {std::pair(a, b), std::pair(b, a)}) {
                  facts_.note(compared_, one, Exprs{});
                  facts_.append(compared_.at(one), other);
                }
              }};
}

// UNFOLD unfold/wait                                         ours
//   from   (F W g f(a…))                  the invariant calls f on level n under the guard g; the root of a… is not null
//   to     (F ∧ (g ⇒ λ) ∧ (λ ⇒ ρ)  W + (λ f a… n v)  v)      λ and v are new constants, and ρ is by unfold/prune
//   also   an equal call of W on that level is used again
//          (F ∧ ¬g  W  0) if n > k
Exprs Calls::wait(const Level::Call& made, std::uint32_t level) {
  const Recursion& recursion = logic_.plan.recursions[made.recursion];
  if (level > levels_) {
    facts_.add(logic_.negated(made.guard));
    facts_.append(beyond_, root_of(logic_, made));
    Exprs none;
    for (const syntax::Type type : recursion.results) none.push_back(logic_.default_of(type));
    return none;
  }
  Subtree& subtree = subtrees_[index_of(made.arguments[recursion.root])];
  auto known = std::ranges::find_if(subtree.calls, [&](std::size_t i) {
    const Call& c = calls_[i];
    return c.recursion == made.recursion && c.level == level &&
           std::ranges::equal(c.arguments, made.arguments, ByIdentity());
  });
  if (known == subtree.calls.end()) {
    facts_.append(subtree.calls, calls_.size());
    known = subtree.calls.end() - 1;
    const Call& call = facts_.append(
        calls_, Call{{made.recursion, made.arguments, logic_.fresh(logic_.yes.get_sort()),
                      arbitrary_results(logic_, made.recursion)},
                     level});
    for (std::size_t i = 0; i < call.results.size(); ++i)
      if (call.results[i].is_int())
        facts_.add(logic_.is_input(call.results[i], recursion.results[i]));
    facts_.add(logic_.implies(call.guard, logic_.negated(logic_.is_end(subtree.root))));
    if (logic_.plan.keys) facts_.add(logic_.implies(call.guard, logic_.has_keys(subtree.root)));
    if (is_in_tree(subtree.root))
      facts_.add(logic_.implies(call.guard,
                                place_(subtree.root) == static_cast<int>(index_of(subtree.root))));
    if (subtree.is_awake) {
      due_.push_back(*known);
    } else {
      facts_.add(logic_.implies(call.guard, ranges_.of(call, levels_left(call), reader())));
    }
  }
  Call& call = calls_[*known];
  facts_.append(call.sources, made.guard);
  facts_.add(logic_.implies(made.guard, call.guard));
  return call.results;
}

// UNFOLD unfold/unfold                                       ours
//   from   (F  W + (λ f a… n v))          the root of a… is awake
//   to     (F′ ∧ (λ ⇒ v = e ∧ no error)  W′)       e is the body of f on the input heap, merged; its calls go by unfold/wait
void Calls::unfold_due() {
  while (!due_.empty()) {
    const Call& call = calls_[due_.front()];
    due_.pop_front();
    ++unfoldings_;
    Hooks within = hooks(call.guard, call.level);
    within.may_wrap = [&](syntax::ExprId at, const Expr&) {
      return ranges_.may_wrap(call.recursion, at);
    };
    const Exprs results = evaluated(logic_, within, call.recursion, call.arguments);
    for (std::size_t i = 0; i < results.size(); ++i)
      facts_.add(logic_.implies(call.guard, logic_.same(call.results[i], results[i])));
  }
}

// UNFOLD unfold/wake                                         ours
//   from   (F W t)                        the method reads, writes, tests or compares t, or the invariant reads it outside its recursions
//   to     (F′ W′)                        t is awake, and unfold/unfold applies to each call on it
void Calls::wake(const Expr& object) {
  Subtree& subtree = subtrees_[index_of(object)];
  if (std::exchange(subtree.is_awake, true)) return;
  facts_.on_pop([&subtree] { subtree.is_awake = false; });
  due_.assign(subtree.calls.begin(), subtree.calls.end());
  unfold_due();
}

void Calls::assume(const Exprs& roots) {
  for (const auto& [f, holder] : logic_.reads_of_constants()) read(*f, holder);
  Exprs holders;
  Hooks outside = hooks(logic_.yes, 0);
  outside.read = [&](const Field& f, const Expr& holder) {
    holders.push_back(holder);
    return read(f, holder);
  };
  assume_invariants(logic_, outside, roots);
  for (const Expr& holder : holders) wake(holder);
}

}  // namespace heapsum::unfold
