// SPDX-License-Identifier: Apache-2.0
#include "summaries/contents/templates.hpp"

#include <algorithm>
#include <ranges>

namespace heapsum::unfold::trees {
namespace {

class Templates {
 public:
  Templates(const FollowedCall& call, const Dimensions& dimensions, const System& system)
      : call_(call), dimensions_(dimensions), system_(system) {}

  Atoms of(const Predicate& predicate) && {
    if (needs_entry(predicate)) add_entry(predicate);
    for (const Place& place : predicate.places)
      place.kind == Place::Kind::scalar ? add_scalar(place) : add_nodes(place);
    const bool is_after = predicate.kind == Predicate::Kind::after;
    if (is_after) add_totals();
    for (const Expr& test : tests_) guess({test});
    for (const Part& a : parts_)
      for (const Part& b : parts_)
        if (is_after ? !a.is_result && b.is_result : &a < &b) relate(a, b);
    for (const Part& part : parts_) describe(part);
    compare_numbers();
    return std::move(lemmas_);
  }

 private:
  /// Some nodes that the predicate speaks of.
  struct Part {
    enum class Kind : std::uint8_t { node, tree, other };
    Kind kind;
    Exprs sums;
    bool is_result = false;
    Measure measure{};  // of a node or a tree
  };
  struct Rank {
    /// Something may happen at a rank that is given, or at one of a given tree.
    enum class Kind : std::uint8_t { scalar, of_given, other };
    Kind kind;
    Expr value, is_missing;
    const Place* place = nullptr;
  };

  void guess(const Exprs& literals) {
    const Expr lemma = logic_.any(literals);
    if (!is(lemma, logic_.yes) && seen_.insert(lemma).second) lemmas_.all.push_back(lemma);
  }
  [[nodiscard]] Expr no(const Expr& e) const { return logic_.negated(e); }
  [[nodiscard]] static Expr has(const Part& a) { return FollowedEntry::has_key(a.sums); }
  [[nodiscard]] Expr rank_of(const Measure& fields) const {
    return entry_.rank_of(fields[entry_.key]);
  }
  [[nodiscard]] bool meets(const Place& place, std::size_t key) const {
    return z3::eq(place.values[0].get_sort(), m_.own[key].get_sort()) &&
           dimensions_.of(place.slot) == dimensions_.of(m_.keys[key].slot);
  }
  [[nodiscard]] auto ranks_up_to(Rank::Kind kind) const {
    return ranks_ | std::views::filter([kind](const Rank& r) { return r.kind <= kind; }) |
           std::views::transform(&Rank::value);
  }

  // The terms of the predicate.

  /// A loop that takes the whole tree has no other start to compare with, and a claim about a throw mentions the entry.
  [[nodiscard]] bool needs_entry(const Predicate& predicate) const {
    const Subject& subject = m_.subject;
    const Recursion& r = logic_.plan.recursions[predicate.of];
    const Code code =
        subject.code_of(r.loop ? r.loop->bodies : std::vector{subject.program[r.method].body});
    return std::ranges::contains(predicate.places, Place::Kind::cursor, &Place::kind) ||
           (predicate.kind == Predicate::Kind::before &&
            std::ranges::any_of(subject.task.refusals | std::views::keys,
                                [&](syntax::ExprId at) { return code.parts.contains(at); }));
  }

  void add_entry(const Predicate& predicate) {
    const Measure& first = call_.claims.at_entry;
    parts_.push_back({Part::Kind::tree, m_.sums_of(first), false, first});
    if (call_.key)
      ranks_.push_back({Rank::Kind::scalar, entry_.rank_of(call_.key->held), logic_.no});
    if (call_.value) values_.push_back(call_.value->held);
    if (m_.order && !call_.key)
      for (const std::size_t k : {m_.order->least, m_.order->greatest})
        ranks_.push_back({Rank::Kind::scalar, first[k], logic_.no});
    for (const Place& place : predicate.places)
      for (const Expr& argument : m_.subject.arguments | std::views::drop(1))
        if (place.kind == Place::Kind::scalar && logic_.is_reference(argument) &&
            logic_.is_reference(place.values[0]))
          tests_.push_back(logic_.same(place.values[0], argument));
  }

  void add_flag(const Expr& flag) { tests_.insert(tests_.end(), {flag, no(flag)}); }

  void add_scalar(const Place& place) {
    const Expr& value = place.values[0];
    if (value.is_bool()) add_flag(answers_.emplace_back(value));
    if (logic_.is_reference(value)) add_flag(logic_.same(value, logic_.null));
    if (entry_.value && meets(place, *entry_.value)) values_.push_back(value);
    if (meets(place, entry_.key))
      ranks_.push_back({Rank::Kind::scalar, entry_.rank_of(value), logic_.no, &place});
    else if (value.is_int())
      counts_.emplace_back(value, dimensions_.of(place.slot));
    if (value.is_int() && place.is_result)
      for (const Part& part : parts_)
        if (part.kind == Part::Kind::tree) tests_.emplace_back(value == part.measure[kCount]);
  }

  void add_nodes(const Place& place) {
    const Top top = top_of(place, m_);
    const Expr is_missing = m_.is_null(top.fields);
    const bool is_given = !place.is_result && place.kind != Place::Kind::cursor;
    const auto add_rank = [&](const Expr& rank) {
      ranks_.push_back(
          {is_given ? Rank::Kind::of_given : Rank::Kind::other, rank, is_missing, &place});
    };
    add_flag(is_missing);
    add_rank(rank_of(top.fields));
    if (place.kind == Place::Kind::node) {
      parts_.push_back(
          {Part::Kind::node, m_.sums_of_root(top.fields), place.is_result, top.fields});
      if (entry_.value) values_.push_back(top.fields[*entry_.value]);
      return;
    }
    const Folded folded = m_.folded(top);
    parts_.push_back(
        {Part::Kind::tree, m_.sums_of(folded.measure), place.is_result, folded.measure});
    counts_.emplace_back(folded.measure[kCount], Slot());
    tests_.push_back(logic_.all(folded.tests));
    for (const auto& [test, here] : std::views::zip(m_.tests, folded.tests))
      if (mentions(logic_, test, {m_.own[entry_.key], m_.own[entry_.value.value_or(entry_.key)]}))
        tests_.push_back(here);
    for (const Measure& child : top.children) add_flag(m_.is_null(child));
    if (m_.order)
      for (const std::size_t k : {m_.order->least, m_.order->greatest}) add_rank(folded.measure[k]);
    if (place.kind != Place::Kind::cursor) return;
    const Context context = context_of(place, m_);
    parts_.push_back({Part::Kind::other, m_.added(context.sums, parts_.back().sums)});
    tests_.push_back(
        logic_.both(logic_.all(folded.tests), system_.holes.value().fits(folded.measure, context)));
    add_flag(logic_.same(context.up, logic_.null));
    if (m_.order)
      for (const Expr& bound : {context.low, context.high})
        ranks_.push_back({Rank::Kind::other, bound, logic_.no, &place});
  }

  /// A call may join several trees, or split one.
  void add_totals() {
    for (const bool is_result : {false, true}) {
      Part total{Part::Kind::other, m_.sums_of(m_.of_null), is_result};
      for (const Part& part : parts_)
        if (part.is_result == is_result) total.sums = m_.added(total.sums, part.sums);
      if (std::ranges::count(parts_, is_result, &Part::is_result) > 1) parts_.push_back(total);
    }
  }

  // The lemmas.

  /// The first is an argument or the start of a loop, and the second a result or the loop's present state.
  void relate(const Part& a, const Part& b) {
    const Expr same = m_.are_same(a.sums, b.sums);
    guess({same});
    guess({no(has(b)), same});
    guess({no(has(b)), has(a)});
    if (!values_.empty()) guess({no(has(a)), same});
    for (const Expr& k : ranks_up_to(Rank::Kind::of_given)) {
      const Expr at = k == q_;
      guess({at, same});
      guess({no(at), same});
      if (!entry_.may_repeat) continue;
      guess({no(at), has(a) == has(b)});
      guess({no(at), b.sums[0] == a.sums[0] + 1});
      guess({no(at), no(has(a)), a.sums[0] == b.sums[0] + 1});
      guess({no(at), no(has(a)), same});
      guess({no(at), has(a), b.sums[0] == 1});
    }
    for (const Expr& k : ranks_up_to(Rank::Kind::scalar)) {
      guess({k != q_, no(has(a)), same});
      for (const Expr& value : values_) guess({k != q_, has(a), entry_.maps_to(b.sums, value)});
    }
    if (a.kind == Part::Kind::other || b.kind == Part::Kind::other) return;
    guess({no(m_.is_null(a.measure)), m_.is_null(b.measure)});
    guess({m_.is_null(a.measure), no(m_.is_null(b.measure))});
    if (a.kind != Part::Kind::tree || b.kind != Part::Kind::node || !m_.order) return;
    relate_nearest(a, b, {Part::Kind::tree, m_.sums_of(m_.of_null), false, m_.of_null});
    for (const Part& rest : parts_)
      if (rest.kind == Part::Kind::tree && &a < &rest && !rest.is_result)
        relate_nearest(a, b, rest);
  }

  /// The node is the floor or the ceiling of a given key, apart from the nodes that are still to be searched.
  void relate_nearest(const Part& all, const Part& best, const Part& rest) {
    const Expr is_found = no(m_.is_null(best.measure)), found = rank_of(best.measure);
    const auto may_have = [&](const Part& tree, const Expr& test) {
      return logic_.both(no(m_.is_null(tree.measure)), test);
    };
    const std::size_t least = m_.order.value().least, greatest = m_.order.value().greatest;
    for (const Expr& k : ranks_up_to(Rank::Kind::scalar)) {
      guess({no(has(all)), has(rest), k < q_, logic_.both(is_found, q_ <= found)});
      guess({no(has(all)), has(rest), q_ < k, logic_.both(is_found, found <= q_)});
      guess({is_found, no(may_have(all, all.measure[least] <= k)),
             may_have(rest, rest.measure[least] <= k)});
      guess({is_found, no(may_have(all, k <= all.measure[greatest])),
             may_have(rest, k <= rest.measure[greatest])});
    }
  }

  void describe(const Part& part) {
    for (const Expr& k : ranks_up_to(Rank::Kind::of_given)) {
      guess({k != q_, has(part)});
      guess({k != q_, no(has(part))});
      for (const Expr& value : values_) guess({k != q_, entry_.maps_to(part.sums, value)});
    }
    if (part.is_result) return;
    Exprs answers = answers_;
    for (const auto& [a, b] : std::views::cartesian_product(counts_, counts_))
      if (&a < &b && a.second == b.second) answers.emplace_back(a.first == b.first);
    for (const Expr& k : ranks_up_to(Rank::Kind::scalar)) {
      for (const Expr& value : values_) {
        const Expr is_default = logic_.same(value, logic_.default_of(m_.keys[*entry_.value].type));
        guess({k != q_, has(part), is_default});
        if (value.is_int()) guess({k != q_, has(part), value == -1});
        if (entry_.values == FollowedEntry::Values::never_null)
          guess({k != q_, no(has(part)), no(is_default)});
      }
      for (const Expr& answer : answers) {
        guess({k != q_, has(part) == answer});
        guess({k != q_, has(part) != answer});
      }
    }
  }

  void compare_numbers() {
    for (const auto& [a, b] : std::views::cartesian_product(values_, values_))
      if (&a < &b) guess({logic_.same(a, b)});
    for (const auto& [a, b] : std::views::cartesian_product(counts_, counts_)) {
      if (&a == &b || a.second != b.second) continue;
      guess({a.first <= b.first});
      guess({a.first <= b.first + 1});
    }
    for (const auto& [a, b] : std::views::cartesian_product(ranks_, ranks_)) {
      if (&a == &b || (a.place == b.place && a.place != nullptr)) continue;
      guess({a.is_missing, b.is_missing, a.value <= b.value});
      guess({a.is_missing, b.is_missing, a.value < b.value});
    }
  }

  const FollowedCall& call_;
  const Dimensions& dimensions_;
  const System& system_;
  const Measures& m_ = call_.m;
  const FollowedEntry& entry_ = call_.entry;
  Logic& logic_ = m_.logic;
  const Expr& q_ = entry_.q;
  std::vector<Part> parts_;
  std::vector<Rank> ranks_;
  std::vector<std::pair<Expr, Slot>> counts_;  // each with its dimension
  Exprs values_, answers_, tests_;
  Atoms lemmas_;
  ExprSet seen_;
};

}  // namespace

Atoms templates_of(const FollowedCall& call, const Dimensions& dimensions, const System& system,
                   const Predicate& predicate) {
  return Templates(call, dimensions, system).of(predicate);
}

}  // namespace heapsum::unfold::trees
