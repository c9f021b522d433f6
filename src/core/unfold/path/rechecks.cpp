// SPDX-License-Identifier: Apache-2.0
#include "path/rechecks.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/syntax/implied.hpp>

namespace heapsum::unfold {

Expr Rechecks::read(const ChangedHeap& heap, const Field& f, const Expr& holder) {
  // The trace has the contents of a new object only for the fields of the plan.
  if (std::ranges::none_of(logic_.plan.fields, [&](const guard::FieldName& planned) {
        return planned.owner == f.owner.value && planned.slot == f.slot.value;
      }))
    throw Misfit{"reads a field that it reads on no input"};
  const auto is_of_input = [&](const Expr& e) {
    return logic_.field_of(e) != nullptr || is(e, logic_.self);
  };
  const auto is_other_object = [&](const Expr& a, const Expr& b) {
    return heap.allocated.contains(a) && (is_of_input(b) || heap.allocated.contains(b));
  };
  std::vector<Leaf> cases;
  std::optional<Expr> value;
  for (const ChangedHeap::Write& write : heap.writes | std::views::reverse) {
    if (write.field != &f) continue;
    if (is(write.holder, holder)) {
      value = write.value;
      break;
    }
    const Expr hits = logic_.same(holder, write.holder);
    if (is_other_object(holder, write.holder) || is_other_object(write.holder, holder) ||
        aliases_.is_known_false(hits))
      continue;
    // Each case of a reference would get its own calls, so a query is worth its price there.
    if (!f.type.is_reference() || !aliases_.are_apart(holder, write.holder))
      cases.push_back({hits, write.value});
  }
  if (!value) value = calls_.read(f, holder);
  for (const Leaf& one : cases | std::views::reverse)
    value = logic_.choose(one.when, one.value, *value);
  return *value;
}

Hooks Rechecks::hooks(const ChangedHeap& heap, const Recheck* caller, Endings& endings) {
  const Expr live = caller != nullptr ? caller->guard : logic_.yes;
  const std::size_t first = rechecks_.size();
  const auto wait = [=, this, &heap, &endings](RecursionId id, const Exprs& arguments,
                                               const Expr& guard) {
    auto call = std::find_if(rechecks_.begin() + static_cast<std::ptrdiff_t>(first),
                             rechecks_.end(), [&](const Recheck& c) {
                               return c.recursion == id &&
                                      std::ranges::equal(c.arguments, arguments, ByIdentity());
                             });
    if (call == rechecks_.end()) {
      const Level::Call made{id, arguments, logic_.fresh(live.get_sort()),
                             arbitrary_results(logic_, id)};
      facts_.append(rechecks_, Recheck{made, &heap, caller,
                                       logic_.fresh(logic_.context().int_sort()), logic_.no});
      call = rechecks_.end() - 1;
    }
    facts_.add(logic_.implies(logic_.both(live, guard), call->guard));
    endings.push_back({logic_.both(guard, logic_.negated(logic_.same(
                                              call->ending, logic_.number(kEndsNormally)))),
                       call->ending});
    return call->results;
  };
  Hooks all{
      .read = [this, &heap](const Field& f, const Expr& holder) { return read(heap, f, holder); },
      .call = wait,
      .fail =
          [this, caller, &endings](const Site& site, const Expr& guard) {
            // Only the listed errors get paths. Any other must still keep the call from passing.
            const Frames* frames = caller != nullptr ? frames_() : nullptr;
            const bool is_listed =
                site != kSkipped && (frames == nullptr || frames->sites().contains(site));
            endings.push_back({guard, logic_.number(is_listed ? ending_of(site) : kMayNotEnd)});
          },
      .is_object = [this](const Expr& e) { return calls_.is_object(e); }};
  doubt_skipped(logic_, all, [this] { return logic_.yes; });
  return all;
}

Expr Rechecks::first_of(const Endings& endings) const {
  Expr ending = logic_.number(kEndsNormally);
  for (const Leaf& one : endings | std::views::reverse)
    ending = logic_.choose(one.when, one.value, ending);
  return ending;
}

Rechecks::Result Rechecks::call(syntax::MethodId invariant, const Exprs& arguments,
                                ChangedHeap heap) {
  aliases_.tell_roots_apart();
  const std::size_t first = rechecks_.size();
  Endings endings;
  std::set<Site> sites;
  const ChangedHeap& now = facts_.append(heaps_, std::move(heap));
  if (logic_.plan.roles.skipped.contains(invariant)) {
    const bool is_of_shape = syntax::implied_by(logic_.program[invariant]) == syntax::Implied::tree;
    return {
        is_of_shape ? is_tree(now, arguments[0]) : has_keys(now, arguments[0]), first_of({}), {}};
  }
  Hooks outside = hooks(now, nullptr, endings);
  outside.fail = [&sites, fail = outside.fail](const Site& site, const Expr& guard) {
    sites.insert(site);
    fail(site, guard);
  };
  const Expr value = evaluated(logic_, outside, invariant, arguments);
  settle(first);
  if (invariant != logic_.plan.visiting) return {value, first_of(endings), std::move(sites)};
  const Expr holds = is_tree(now, arguments[is(arguments[0], logic_.null) ? 1 : 0]);
  return {logic_.both(holds, value), logic_.choose(holds, first_of(endings), first_of({})),
          std::move(sites)};
}

/// True if the method has been at the root, and the call is not on a cycle.
bool Rechecks::is_on_path(const Recheck& call) const {
  const Expr& root = root_of(logic_, call);
  for (const Recheck* above = call.caller; above != nullptr; above = above->caller)
    if (is(root_of(logic_, *above), root)) return false;
  return call.heap->allocated.contains(root) ||
         (calls_.is_awake(root) && !described_.contains(root));
}

/// Unfolds or matches the calls from `first` on, and those that they make.
void Rechecks::settle(std::size_t first) {
  // A fault may share subtrees, and then the number of calls grows exponentially with the path.
  constexpr std::size_t kMostAtOnce = 2000;
  for (std::size_t i = first; i < rechecks_.size(); ++i) {
    Recheck& call = rechecks_[i];
    if (i - first < kMostAtOnce && is_on_path(call)) {
      open(call);
    } else {
      call.is_matched = matched(call);
    }
  }
}

void Rechecks::unfold(std::size_t i) {
  const std::size_t first = rechecks_.size();
  open(rechecks_[i]);
  settle(first);
}

// UNFOLD unfold/reopen                                       ours
//   from   (F W  C + (λ f a… H v ε))      a call on the changed heap H; its root is allocated or awake, or unfold/complete names it
//   to     (F′ ∧ (λ ⇒ v = e ∧ ε = ε′)  W′  C′)     e is the body of f on H, merged, and ε′ its first error or that of its calls
//   also   the root is woken, so that the calls on its children have input calls to match
void Rechecks::open(Recheck& call) {
  call.is_unfolded = true;
  facts_.on_pop([&call] { call.is_unfolded = false; });
  if (!call.heap->allocated.contains(root_of(logic_, call))) calls_.wake(root_of(logic_, call));
  Endings endings;
  const Exprs results =
      evaluated(logic_, hooks(*call.heap, &call, endings), call.recursion, call.arguments);
  for (std::size_t i = 0; i < results.size(); ++i)
    facts_.add(logic_.implies(call.guard, logic_.same(call.results[i], results[i])));
  facts_.add(logic_.implies(call.guard, logic_.same(call.ending, first_of(endings))));
}

Expr Rechecks::is_outside(const ChangedHeap& heap, const Expr& root,
                          const std::set<std::size_t>& links, const Expr& reference) {
  if (kind_of(reference) == Z3_OP_ITE)
    return logic_.choose(reference.arg(0), is_outside(heap, root, links, reference.arg(1)),
                         is_outside(heap, root, links, reference.arg(2)));
  if (is(reference, logic_.null) || heap.allocated.contains(reference) ||
      logic_.boxed_in(reference) != nullptr)
    return logic_.yes;
  Exprs reasons{logic_.is_end(reference), calls_.lies_beside(root, reference)};
  if (frames_() == nullptr) return logic_.any(reasons);
  Footprints& footprints = frames_()->footprints();
  // The parents of a reference that is no root, such as a parameter, are followed as far as those of any root.
  const Subtree* own = calls_.subtree_at(reference);
  std::uint32_t steps = 0;
  for (const Call& input : calls_.all())
    if (own == nullptr || is(root_of(logic_, input), reference))
      steps = std::max(steps, input.level);
  for (const std::size_t i : calls_.subtree_at(root)->calls) {
    const Call& input = calls_.all()[i];
    if (std::ranges::includes(footprints.links(input.recursion), links))
      reasons.push_back(
          logic_.both(input.guard, footprints.excludes(input, reference, steps, calls_.reader())));
  }
  return logic_.any(reasons);
}

/// The caller reads fields of a waiting root, so the facts must tell that root from the written objects. Its key does that for
/// less than an unfolding.
void Rechecks::describe_root(const Subtree& subtree) {
  Footprints& footprints = frames_()->footprints();
  bool has_key = false;
  for (const std::size_t i : subtree.calls) {
    const Call& call = calls_.all()[i];
    if (!footprints.has_ordered_keys(call.recursion)) continue;
    has_key = true;
    facts_.add(
        logic_.implies(logic_.both(call.guard, is_valid(logic_, call.recursion, call.results)),
                       footprints.bounds_of(call, subtree.root, calls_.reader())));
  }
  if (has_key || calls_.is_awake(subtree.root)) return;
  facts_.note(described_, subtree.root);
  calls_.wake(subtree.root);
}

// UNFOLD unfold/match                                        ours
//   from   (F W  C + (λ f a… H v ε))      (λ′ f a′… n v′) is in W, with the same root r
//   when   λ′ holds, and the lemma of f relates a… in H with a′… in the input
//          each write of H to a field that f reads below r stores the old value, or its holder is outside by unfold/separate
//          each write to a field that f reads elsewhere through r stores the old value, or its holder is allocated
//   to     v = v′, and the call ends normally
Expr Rechecks::matched(const Recheck& call) {
  const Subtree* subtree = calls_.subtree_at(root_of(logic_, call));
  Frames* frames = subtree != nullptr ? frames_() : nullptr;
  if (frames == nullptr) return logic_.no;
  describe_root(*subtree);
  const auto lies_outside = [&](const Expr& reference) {
    return is_outside(*call.heap, subtree->root, frames->footprints().links(call.recursion),
                      reference);
  };
  const Frames::Heaps heaps{
      calls_.reader(),
      [&](const Field& f, const Expr& holder) { return read(*call.heap, f, holder); },
      lies_outside};
  Exprs unchanged;
  ExprMap<Expr> outside;
  for (const auto& [field, holder, value] : call.heap->writes) {
    const Frames::Reach reach = frames->reach_of(*field);
    if (reach == Frames::Reach::nowhere || call.heap->allocated.contains(holder)) continue;
    Expr is_harmless = logic_.same(holder, logic_.null);
    if (reach == Frames::Reach::below_root) {
      if (!outside.contains(holder)) outside.emplace(holder, lies_outside(holder));
      is_harmless = outside.at(holder);
    }
    if (logic_.has_end())
      is_harmless = logic_.choose(
          logic_.same(holder, logic_.end),
          logic_.truth(logic_.plan.unread_of_end.contains({field->owner, field->slot})),
          is_harmless);
    unchanged.push_back(
        logic_.either(is_harmless, logic_.same(value, calls_.read(*field, holder))));
  }
  Exprs cases;
  for (const std::size_t i : subtree->calls) {
    const Call& old = calls_.all()[i];
    if (old.recursion != call.recursion) continue;
    cases.push_back(logic_.all(
        {old.guard, logic_.all(unchanged), frames->matches(old, call.arguments, heaps)}));
    Exprs same{logic_.same(call.ending, logic_.number(kEndsNormally))};
    for (std::size_t r = 0; r < old.results.size(); ++r)
      same.push_back(logic_.same(call.results[r], old.results[r]));
    facts_.add(logic_.implies(cases.back(), logic_.all(same)));
  }
  return logic_.any(cases);
}

}  // namespace heapsum::unfold
