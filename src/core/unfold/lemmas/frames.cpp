// SPDX-License-Identifier: Apache-2.0
#include "lemmas/frames.hpp"

#include <algorithm>

namespace heapsum::unfold {

/// The step of the induction for one recursion: a level on the input, and one on a changed heap with other arguments.
///
/// The changed heap is arbitrary, except where it is read through the root or through a result. Those reads give the old
/// content, and `reaches_` records where the field must therefore be unchanged.
class Frames::Step {
 public:
  Step(Frames& frames, RecursionId id)
      : frames_(frames),
        logic_(frames.logic_),
        id_(id),
        old_(frames.frames_[id].level),
        root_(old_.arguments[logic_.plan.recursions[id].root]),
        outside_(
            logic_.fresh_function({root_.get_sort(), root_.get_sort()}, logic_.yes.get_sort())),
        new_{arbitrary_arguments(logic_, id)} {
    new_.arguments[logic_.plan.recursions[id].root] = root_;
    Hooks hooks = recording(logic_, new_, after());
    doubt_skipped(logic_, hooks, [this] { return logic_.yes; });
    new_.results = evaluated(logic_, hooks, id, new_.arguments);
  }

  /// Uses the lemmas of the callees as they stand.
  bool proves(Results results) {
    Facts& facts = frames_.facts_;
    const Scope scope(facts);
    facts.add(logic_.both(old_.types(logic_, id_), old_.ends_normally(logic_)));
    facts.add(frames_.related({id_, old_.arguments, logic_.yes, old_.results}, new_.arguments,
                              heaps_at(root_), results));
    Exprs goals{new_.ends_normally(logic_)};
    for (std::size_t i = 0; i < old_.results.size(); ++i)
      goals.push_back(logic_.same(old_.results[i], new_.results[i]));
    for (const Level::Call& call : new_.calls)
      goals.push_back(logic_.implies(call.guard, is_matched(call, results)));
    facts.add(logic_.both(new_.types(logic_, id_, Level::Heap::changed), logic_.all(types_)));
    for (const Expr& other : others_)
      for (const Expr& below : below_)
        facts.add(logic_.implies(
            outside_(root_, other),
            logic_.both(outside_(below, other),
                        logic_.implies(logic_.same(below, other), logic_.is_end(other)))));
    return facts.refutes(logic_.negated(logic_.all(goals)));
  }

 private:
  /// A call that is matched ends, which is part of what is to be shown.
  Expr is_matched(const Level::Call& call, Results results) {
    Exprs cases;
    for (const Level::Call& old : old_.calls) {
      if (old.recursion != call.recursion || !is(root_of(logic_, old), root_of(logic_, call)))
        continue;
      const Heaps heaps = heaps_at(root_of(logic_, call));
      const Expr related = results == Results::any
                               ? frames_.related(old, call.arguments, heaps, results)
                               : frames_.matches(old, call.arguments, heaps);
      cases.push_back(logic_.both(old.guard, related));
      for (std::size_t i = 0; i < old.results.size(); ++i)
        frames_.facts_.add(
            logic_.implies(cases.back(), logic_.same(old.results[i], call.results[i])));
    }
    return logic_.any(cases);
  }

  Heaps heaps_at(const Expr& root) {
    return {{}, after(), [this, root](const Expr& other) -> Expr {
              if (std::ranges::none_of(others_, [&](const Expr& e) { return is(e, other); }))
                others_.push_back(other);
              return outside_(root, other);
            }};
  }

  Reader after() {
    return [this](const Field& f, const Expr& holder) -> Expr {
      const Expr origin = origin_of(logic_, holder);
      const bool is_result = std::ranges::any_of(new_.calls, [&](const Level::Call& call) {
        return std::ranges::any_of(call.results, [&](const Expr& r) { return is(r, origin); });
      });
      if (!is(origin, root_) && !is_result) {
        if (!changed_.contains(f.number))
          changed_.emplace(f.number,
                           logic_.fresh_function({holder.get_sort()}, logic_.sort_of(f.type)));
        const Expr content = changed_.at(f.number)(holder);
        if (is_typed_.insert(content).second)
          types_.push_back(logic_.has_type(content, f.declared));
        return content;
      }
      const std::set<std::size_t>& links = frames_.footprints_.links(id_);
      bool is_below = !is_result;
      for (Expr e = holder; is_below && !is(e, root_); e = e.arg(0))
        is_below = links.contains(logic_.field_of(e)->number);
      Reach& reach = frames_.reaches_[f.number];
      reach = std::max(reach, is_below ? Reach::below_root : Reach::anywhere);
      const Expr content = logic_.content(f, holder);
      if (is_below && links.contains(f.number) &&
          std::ranges::none_of(below_, [&](const Expr& e) { return is(e, content); }))
        below_.push_back(content);
      return content;
    };
  }

  Frames& frames_;
  Logic& logic_;
  RecursionId id_;
  const Level& old_;
  Expr root_;
  z3::func_decl outside_;
  std::map<std::size_t, z3::func_decl> changed_;  // by the number of the field
  Exprs below_{root_}, others_, types_;
  ExprSet is_typed_;
  Level new_;
};

Frames::Frames(Logic& logic, const Limits& limits, Costs& costs)
    : logic_(logic), facts_(logic, limits, costs), footprints_(logic, facts_) {
  for (RecursionId id = 0; id < logic.plan.recursions.size(); ++id) {
    const Level& level =
        frames_.emplace_back(level_of(logic, id, arbitrary_arguments(logic, id))).level;
    for (const Level::Failure& failure : level.failures)
      if (!facts_.refutes(logic.both(level.types(logic, id, Level::Heap::changed), failure.guard)))
        sites_.insert(failure.site);
  }
  find_inputs();
  derive(Results::any);
  derive(Results::good);
}

/// The proof decides whether these suffice, so a list that is cut short is harmless.
void Frames::find_inputs() {
  constexpr std::size_t kMostInputs = 24;
  const auto add = [&](RecursionId id, const Expr& e) {
    Frame& frame = frames_[id];
    const Expr origin = origin_of(logic_, e);
    const auto is_origin = [&](const Expr& argument) { return is(argument, origin); };
    const bool is_input =
        is(origin, logic_.statics) || is(origin, logic_.self)
            ? !is(e, origin)
            : std::ranges::any_of(frame.level.arguments, is_origin) &&
                  !is_origin(frame.level.arguments[logic_.plan.recursions[id].root]);
    if (is_input && frame.inputs.size() < kMostInputs &&
        std::ranges::none_of(frame.inputs, [&](const Expr& known) { return is(known, e); }))
      frame.inputs.push_back(e);
  };
  for (RecursionId id = 0; id < frames_.size(); ++id)
    for (const Exprs& own : {frames_[id].level.arguments, frames_[id].level.reads})
      for (const Expr& e : own) add(id, e);
  for (std::size_t round = 0; round < frames_.size(); ++round)
    for (RecursionId id = 0; id < frames_.size(); ++id)
      for (const Level::Call& call : frames_[id].level.calls) {
        Rewriter instance(logic_);
        instance.put(frames_[call.recursion].level.arguments, call.arguments);
        for (const Expr& e : instance(frames_[call.recursion].inputs)) add(id, e);
      }
  for (Frame& frame : frames_)
    for (Lemma& lemma : frame.lemmas) lemma.relations.assign(frame.inputs.size(), Relation::equal);
}

/// A weaker relation gives the callers a stronger hypothesis, so their proofs stay valid.
void Frames::derive(Results results) {
  std::deque<Step> steps;
  for (RecursionId id = 0; id < frames_.size(); ++id) steps.emplace_back(*this, id);
  const auto lemma_of = [&](RecursionId id) -> Lemma& {
    return frames_[id].lemmas[static_cast<std::size_t>(results)];
  };
  for (bool has_dropped = true; std::exchange(has_dropped, false);)
    for (RecursionId id = 0; id < frames_.size(); ++id)
      if (lemma_of(id).is_proved && !steps[id].proves(results))
        std::tie(lemma_of(id).is_proved, has_dropped) = std::pair(false, true);
  // A caller may widen only what its callees can.
  for (std::size_t round = 0; round < std::min<std::size_t>(frames_.size(), 2); ++round)
    for (RecursionId id = 0; id < frames_.size(); ++id)
      if (lemma_of(id).is_proved) weaken(id, steps[id], results);
}

/// Gives each input the weakest relation with which the lemma is still proved.
void Frames::weaken(RecursionId id, Step& step, Results results) {
  using enum Relation;
  for (std::size_t i = 0; i < frames_[id].inputs.size(); ++i) {
    Relation& relation = frames_[id].lemmas[static_cast<std::size_t>(results)].relations[i];
    if (relation != equal) continue;
    const bool is_reference = logic_.is_reference(frames_[id].inputs[i]);
    for (const Relation weaker : is_reference
                                     ? std::vector{free, may_vanish, null_alike, outside, equal}
                                     : std::vector{free, at_most, at_least, equal})
      if (relation = weaker; weaker == equal || step.proves(results)) break;
  }
}

syntax::Type Frames::type_of(RecursionId id, const Expr& input) const {
  if (const Field* f = logic_.field_of(input)) return f->type;
  const Exprs& arguments = frames_[id].level.arguments;
  const auto own = std::ranges::find_if(arguments, [&](const Expr& a) { return is(a, input); });
  return logic_.plan.recursions[id]
      .parameters[static_cast<std::size_t>(own - arguments.begin())]
      .type;
}

Expr Frames::related(const Level::Call& old, const Exprs& arguments, const Heaps& heaps,
                     Results results) {
  const Frame& frame = frames_[old.recursion];
  const Lemma& lemma = frame.lemmas[static_cast<std::size_t>(results)];
  if (!lemma.is_proved) return logic_.no;
  Rewriter before(logic_, heaps.before), after(logic_, heaps.after);
  before.put(frame.level.arguments, old.arguments);
  after.put(frame.level.arguments, arguments);
  const auto is_null = [&](const Expr& e) { return logic_.same(e, logic_.null); };
  const auto at_most = [&](const Expr& a, const Expr& b) {
    return a.is_bool() ? logic_.implies(a, b) : logic_.at_most(a, b);
  };
  const auto holds = [&](Relation relation, const Expr& was, const Expr& now) {
    switch (relation) {
      case Relation::equal: return logic_.same(now, was);
      case Relation::free: break;
      case Relation::at_most: return at_most(now, was);
      case Relation::at_least: return at_most(was, now);
      case Relation::may_vanish: return logic_.implies(is_null(was), is_null(now));
      case Relation::null_alike: return logic_.same(is_null(was), is_null(now));
      case Relation::outside:
        if (is(now, was)) break;
        return logic_.either(logic_.same(now, was),
                             logic_.both(heaps.is_outside(was), heaps.is_outside(now)));
    }
    return logic_.yes;
  };
  Exprs all{results == Results::good ? is_valid(logic_, old.recursion, old.results) : logic_.yes};
  for (std::size_t i = 0; i < frame.inputs.size(); ++i) {
    const Expr& input = frame.inputs[i];
    if (logic_.is_reference(input)) {
      const syntax::Type type = type_of(old.recursion, input);
      all.push_back(logic_.has_usual_class(after(input), type));
      if (logic_.plan.keys && type.of == logic_.plan.keys->of)
        all.push_back(logic_.has_type(after(input), type));
    }
    if (lemma.relations[i] == Relation::free) continue;
    Exprs cases;
    // Nothing is read through null.
    for (Expr e = input; logic_.field_of(e) != nullptr && !is(e.arg(0), logic_.statics) &&
                         !logic_.is_constant(e.arg(0));) {
      e = e.arg(0);
      cases.insert(cases.end(), {is_null(before(e)), is_null(after(e))});
    }
    if (is(logic_.any(cases), logic_.yes)) continue;
    cases.push_back(holds(lemma.relations[i], before(input), after(input)));
    all.push_back(logic_.any(cases));
  }
  return logic_.all(all);
}

Expr Frames::matches(const Level::Call& old, const Exprs& arguments, const Heaps& heaps) {
  const Expr of_any = related(old, arguments, heaps, Results::any);
  return is(of_any, logic_.yes)
             ? of_any
             : logic_.either(of_any, related(old, arguments, heaps, Results::good));
}

Frames::Reach Frames::reach_of(const Field& f) const {
  const auto found = reaches_.find(f.number);
  return found == reaches_.end() ? Reach::nowhere : found->second;
}

}  // namespace heapsum::unfold
