// SPDX-License-Identifier: Apache-2.0
#include "lemmas/existence.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold {
namespace {

constexpr std::size_t kMostLemmasOfKind = 512, kMostMatches = 16;
constexpr std::uint32_t kMostLevelsOfLemma = 64;

/// Makes the rewriter or valuation put the actual calls in the place of the pattern's.
template <typename Substitution>
void put_calls(Substitution& into, const std::vector<Level::Call>& formal,
               const std::vector<Level::Call>& actual) {
  for (std::size_t i = 0; i < formal.size(); ++i) {
    into.put(formal[i].arguments, actual[i].arguments);
    into.put(formal[i].results, actual[i].results);
  }
}

/// Appends each way to choose calls for the rest of the kind, in their order.
void add_matches(std::span<const RecursionId> kind, std::span<const Call* const> calls,
                 std::vector<const Call*>& chosen, std::vector<std::vector<const Call*>>& into) {
  if (kind.empty()) return into.push_back(chosen);
  for (std::size_t i = 0; i < calls.size() && into.size() < kMostMatches; ++i) {
    if (calls[i]->recursion != kind[0]) continue;
    chosen.push_back(calls[i]);
    add_matches(kind.subspan(1), calls.subspan(i + 1), chosen, into);
    chosen.pop_back();
  }
}

}  // namespace

Existence::Pattern& Existence::pattern_of(const Kind& kind) {
  Pattern& pattern = patterns_[kind];
  if (pattern.equations) return pattern;
  Exprs equations;
  for (const RecursionId id : kind) {
    Level::Call& call = pattern.calls.emplace_back(id, arbitrary_arguments(logic_, id), logic_.yes,
                                                   arbitrary_results(logic_, id));
    call.arguments[logic_.plan.recursions[id].root] = root_;
    const Exprs results = evaluated(logic_, recording(logic_, pattern.level), id, call.arguments);
    for (std::size_t i = 0; i < results.size(); ++i)
      equations.push_back(logic_.same(call.results[i], results[i]));
  }
  equations.push_back(pattern.level.ends_normally(logic_));
  pattern.equations = logic_.all(equations);
  return pattern;
}

Existence::Condition Existence::instance_of(const Pattern& pattern,
                                            const std::vector<const Call*>& match, Calls& calls) {
  Rewriter instance(logic_, calls.reader());
  std::uint32_t levels = kMostLevelsOfLemma;
  for (std::size_t i = 0; i < match.size(); ++i) {
    levels = std::min(levels, calls.levels_left(*match[i]));
    instance.put(pattern.calls[i].arguments, match[i]->arguments);
    instance.put(pattern.calls[i].results, match[i]->results);
    for (std::size_t a = 0; a < match[i]->arguments.size(); ++a)
      if (calls.is_object(match[i]->arguments[a]))
        instance.put(logic_.same(pattern.calls[i].arguments[a], logic_.null), logic_.no);
  }
  std::array<Exprs, 2> cases;
  for (const Lemma& lemma : pattern.lemmas)
    if (lemma.levels <= levels) cases[lemma.sets_links ? 1 : 0].push_back(instance(lemma.formula));
  return {logic_.any(cases[0]), logic_.any(cases[1])};
}

Existence::Condition Existence::of(const Subtree& subtree, Calls& calls) {
  std::vector<const Call*> waiting;
  waiting.reserve(subtree.calls.size());
  for (const std::size_t i : subtree.calls) waiting.push_back(&calls.all()[i]);
  std::ranges::stable_sort(waiting, {}, &Call::recursion);
  Exprs as_it_is, with_new_links;
  for (const auto& [kind, pattern] : patterns_) {
    std::vector<std::vector<const Call*>> matches;
    if (std::vector<const Call*> none; !pattern.lemmas.empty())
      add_matches(kind, waiting, none, matches);
    for (const std::vector<const Call*>& match : matches) {
      Exprs others_are_dead;
      for (const Call* call : waiting)
        if (std::ranges::count(match, call) == 0)
          others_are_dead.push_back(logic_.negated(call->guard));
      const Condition exists = instance_of(pattern, match, calls);
      as_it_is.push_back(logic_.both(logic_.all(others_are_dead), exists.as_it_is));
      with_new_links.push_back(logic_.both(logic_.all(others_are_dead), exists.with_new_links));
    }
  }
  return {logic_.any(as_it_is), logic_.any(with_new_links)};
}

/// Explains the subtrees of one model. Each call here has values in place of its arguments and results.
class Existence::Lesson {
 public:
  Lesson(Existence& known, const z3::model& model, const Calls& calls)
      : known_(known), logic_(known.logic_), model_(model), calls_(calls), value_(logic_, model) {
    for (const Call& call : calls.all())
      if (const Level::Call made = values_of(call, value_); value_.holds(call.guard))
        made_[root_of(logic_, made)].push_back(made);
  }

  void explain(const Subtree& subtree) {
    std::vector<Level::Call> live;
    std::uint32_t levels = kMostLevelsOfLemma;
    for (const std::size_t i : subtree.calls) {
      const Call& call = calls_.all()[i];
      if (!value_.holds(call.guard)) continue;
      live.push_back(values_of(call, value_));
      levels = std::min(levels, calls_.levels_left(call));
    }
    std::ranges::stable_sort(live, {}, &Level::Call::recursion);
    try {
      if (!live.empty()) lemma_for(live, levels);
    } catch (const NoLemma&) {  // later paths complete such a subtree again
    }
  }

 private:
  static Level::Call values_of(const Level::Call& call, Valuation& value) {
    return {call.recursion, value(call.arguments), call.guard, value(call.results)};
  }
  Pattern& pattern_of(const std::vector<Level::Call>& calls) {
    Kind kind;
    for (const Level::Call& call : calls) kind.push_back(call.recursion);
    return known_.pattern_of(kind);
  }

  /// Returns a lemma that holds of the calls, and learns one if there is none.
  const Lemma& lemma_for(const std::vector<Level::Call>& calls, std::uint32_t levels) {
    Pattern& pattern = pattern_of(calls);
    Valuation value(logic_, model_);
    put_calls(value, pattern.calls, calls);
    for (const Lemma& lemma : pattern.lemmas)
      if (lemma.levels <= levels && value.holds(lemma.formula)) return lemma;
    // A root is tried once, which also ends a cycle.
    const Expr& root = root_of(logic_, calls[0]);
    if (levels == 0 || is(root, logic_.null) || pattern.lemmas.size() >= kMostLemmasOfKind ||
        !failed_.insert(root).second)
      throw NoLemma{};
    const Lemma lemma = learned(pattern, value, levels);
    failed_.erase(root);
    ++known_.count_;
    return pattern.lemmas.emplace_back(lemma);
  }

  Lemma learned(const Pattern& pattern, Valuation& value, std::uint32_t levels) {
    Subject subject{*pattern.equations, known_.root_, {}, {}};
    Exprs conjuncts{*pattern.equations};
    std::vector<std::vector<Level::Call>> children;  // the calls on each root
    // A guard may depend on the results of later calls, but an argument does not.
    for (const Level::Call& call : pattern.level.calls) {
      const Level::Call* made = made_with(call.recursion, value(call.arguments));
      value.put(call.results, made != nullptr ? made->results : value_(call.results));
      std::ranges::copy(call.results, std::back_inserter(subject.inner_constants));
    }
    for (const Level::Call& call : pattern.level.calls) {
      if (!value.holds(call.guard)) {
        conjuncts.push_back(logic_.negated(call.guard));
        continue;
      }
      auto child = std::ranges::find_if(children, [&](const auto& on_one) {
        return is(root_of(logic_, on_one[0]), root_of(logic_, call));
      });
      (child == children.end() ? children.emplace_back() : *child).push_back(call);
    }
    std::uint32_t below = 0;
    for (std::vector<Level::Call>& child : children) {
      std::ranges::stable_sort(child, {}, &Level::Call::recursion);
      std::vector<Level::Call> values;
      values.reserve(child.size());
      for (const Level::Call& call : child) values.push_back(values_of(call, value));
      const Lemma& lemma = lemma_for(values, levels - 1);
      Rewriter instance(logic_);
      put_calls(instance, pattern_of(child).calls, child);
      conjuncts.push_back(instance(lemma.formula));
      conjuncts.push_back(logic_.negated(logic_.is_end(root_of(logic_, child[0]))));
      if (lemma.sets_links) subject.new_roots.push_back(root_of(logic_, child[0]));
      below = std::max(below, lemma.levels);
    }
    subject.formula = logic_.all(conjuncts);
    const Projected found = projected(logic_, value, subject);
    return {logic_.all(found.conjuncts), below + 1, found.sets_links};
  }

  const Level::Call* made_with(RecursionId id, const Exprs& arguments) {
    for (const Level::Call& call : made_[arguments[logic_.plan.recursions[id].root]])
      if (call.recursion == id && std::ranges::equal(call.arguments, arguments, ByIdentity()))
        return &call;
    return nullptr;
  }

  Existence& known_;
  Logic& logic_;
  const z3::model& model_;
  const Calls& calls_;
  Valuation value_;
  ExprMap<std::vector<Level::Call>> made_;  // by root
  ExprSet failed_;                          // roots
};

void Existence::learn(const z3::model& model, const Calls& calls,
                      const std::vector<const Subtree*>& unfolded) {
  if (pause_ > 0) return --pause_, void();
  const std::uint64_t before = count_;
  Lesson lesson(*this, model, calls);
  for (const Subtree* subtree : unfolded | std::views::reverse) lesson.explain(*subtree);
  // Some invariants have no lemmas, such as that of a list with a tail. The attempts then become rare.
  fruitless_ = count_ == before ? fruitless_ + 1 : 0;
  pause_ = fruitless_ / 4;
}

}  // namespace heapsum::unfold
