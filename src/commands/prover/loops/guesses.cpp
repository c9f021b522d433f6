// SPDX-License-Identifier: Apache-2.0
// The guessed invariants of a loop, each with the condition under which it is broken.
#include <algorithm>
#include <array>
#include <cstdlib>
#include <functional>
#include <numeric>
#include <span>

#include "frame.hpp"

namespace heapsum::prover {

namespace {

constexpr std::size_t kMostBounds = 8, kMostConstants = 3, kMostInPairs = 8, kMostUnset = 2;
constexpr Wide kLongestStep = 16;

enum Moment : std::uint8_t { at_entry, at_start, at_end };

/// A variable, or a field of one object.
struct Quantity {
  std::array<Term, 3> at;  // by Moment
  Term exists = kTrue;     // the object has the field
  std::string name{};      // of a variable of the source
};

std::string sentence(const std::string& left, const char* relation, const std::string& right) {
  return left.empty() || right.empty() ? "" : left + relation + right;
}

std::string sentence(const std::string& name, Relation r) {
  if (r == Relation::is_object) return sentence(name, " != ", "null");
  if (r == Relation::rises) return sentence(name, " >= ", "its first value");
  return r == Relation::falls ? sentence(name, " <= ", "its first value") : "";
}

class Guesser {
 public:
  Guesser(const Frame& frame, const Iteration& iteration, Term is_invariant, Memory& m)
      : frame_(frame),
        iteration_(iteration),
        end_(iteration.back.is_dead ? iteration.start : iteration.back),
        is_invariant_(is_invariant),
        is_repeated_(m.paths.reached(iteration.back)),
        m_(m),
        t_(m.t) {}

  std::vector<Candidate> all(const std::vector<syntax::Type>& variables) && {
    for (const auto& [slot, kinds] : frame_.variables) of_variable(slot, variables[slot]);
    for (const auto& [column, regions] : frame_.columns)
      for (const Region& region : regions) of_region(column, region);
    const std::vector<Term> bounds = bounds_of_body();
    for (const Quantity& x : numbers_) of_number(x, bounds);
    numbers_.resize(std::min(numbers_.size(), kMostInPairs));
    for (const Quantity& x : numbers_)
      for (const Quantity& y : numbers_)
        if (&x != &y) of_pair(x, y);
    for (const Quantity& x : counters_)
      for (const Quantity& y : counters_)
        if (&x < &y)
          add(t_.both(x.exists, y.exists), [&](Moment i) { return t_.equal(x.at[i], y.at[i]); });
    unset_.resize(std::min(unset_.size(), kMostUnset));
    flags_.resize(std::min(flags_.size(), kMostInPairs));
    for (const Quantity& reference : unset_) of_unset(reference);
    return std::move(candidates_);
  }

  std::vector<Candidate> of_regions() && {
    for (const auto& [column, regions] : frame_.columns)
      for (const Region& region : regions) of_region(column, region);
    return std::move(candidates_);
  }

 private:
  /// `premise` has one value in all iterations.
  void add(Term premise, const std::function<Term(Moment)>& claim, std::string text = {}) {
    const Term first = claim(at_entry), assumed = claim(at_start), last = claim(at_end);
    if (premise == kFalse || first == kFalse || assumed == kTrue) return;
    const Term active = t_.fresh(kBool, 0);
    t_.add_fact(is_invariant_, {t_.implies(t_.both(is_invariant_, premise), assumed), active});
    const Term fails_first = t_.both(m_.paths.reached(iteration_.entry), t_.no(first));
    const Term fails_later = t_.both(is_repeated_, t_.no(last));
    candidates_.push_back(
        {active, t_.both(premise, t_.either(fails_first, fails_later)), 0, false, std::move(text)});
  }

  [[nodiscard]] std::string name_of_slot(std::size_t slot) const {
    const std::string& name = frame_.names[slot];
    // No variable of a Java source has a hyphen.
    const bool is_woven = m_.program.is_from_class_files() && name.contains('-');
    return is_woven || m_.program.temporaries.contains(name) ? "" : name;
  }

  std::string name_of_bound(Term bound) {
    if (t_.is_constant(bound)) return std::to_string(static_cast<std::int64_t>(t_[bound].constant));
    for (std::size_t slot = 0; slot < iteration_.start.variables.size(); ++slot) {
      const Value v = iteration_.start.variables[slot];
      if (name_of_slot(slot).empty()) continue;
      if (v.term == bound) return name_of_slot(slot);
      if (v.kinds != Kinds{} && syntax::is_array(m_.program, m_.objects[v.kinds].front().of) &&
          m_.length_of(v.term) == bound)
        return name_of_slot(slot) + ".length";
    }
    return {};
  }

  void of_variable(std::size_t slot, syntax::Type type) {
    using enum Relation;
    if (type.is_floating()) return;
    const Quantity x{{iteration_.entry.variables[slot].term, iteration_.start.variables[slot].term,
                      end_.variables[slot].term},
                     kTrue,
                     type.kind == syntax::Type::Kind::boolean ? "" : name_of_slot(slot)};
    for (const Relation r : type.is_reference() ? std::vector{is_object, stays_object, old_or_newer}
                                                : std::vector{rises, falls})
      add(
          kTrue, [&](Moment i) { return m_.heap.holds(r, x.at[at_entry], x.at[i], frame_.time); },
          sentence(x.name, r));
    if (type.is_number() && type.kind != syntax::Type::Kind::character) numbers_.push_back(x);
    if (type.kind == syntax::Type::Kind::boolean) flags_.push_back(x);
    if (type.is_reference() && x.at[at_entry] == kZero) unset_.push_back(x);
  }

  Value any_object(Kinds kinds) {
    return {t_.fresh(m_.objects.references(kinds, m_.now()), m_.now()), kinds};
  }

  /// Returns objects that stand for all of the region after the iteration, each with the condition that it is one of them.
  std::vector<std::pair<Value, Term>> members_of(const Region& region) {
    const auto member = [&](const Region& of, Time loop) {
      const Value object = of.objects.term != kNoTerm ? of.objects : any_object(of.objects.kinds);
      const Term is_of_kind = m_.objects.is_among(object.term, object.kinds);
      return std::pair(object, t_.both(is_of_kind, m_.heap.covers(of, object, loop)));
    };
    std::vector all{member(region, frame_.time)};
    if (region.extent != Region::Extent::born) return all;
    if (frame_.outermost) all.clear();  // a call has no earlier iterations
    for (const Effects::Birth& b : std::span(m_.effects.births).subspan(iteration_.since.births)) {
      const Kinds kinds = m_.objects.common(b.objects.kinds, region.objects.kinds);
      if (kinds == Kinds{}) continue;
      auto [object, is_one] = b.objects.term != kNoTerm
                                  ? std::pair(b.objects, kTrue)
                                  : member({Region::Extent::born, {kNoTerm, kinds}}, b.time);
      all.emplace_back(object, t_.both(b.when, is_one));
    }
    return all;
  }

  void of_region(ColumnId column, const Region& region) {
    const Column& of = m_.heap[column];
    const Term index = of.is_indexed ? t_.fresh({false, kLongs}, m_.now()) : kZero;
    const auto value = [&](const State& s, Value object) {
      return m_.heap.read(s.logs, {column, object, index}).term;
    };
    const std::vector<std::pair<Value, Term>> members = members_of(region);
    for (const Region::Guess& guess : region.guesses) {
      Term broken = kFalse;
      for (const auto& [object, is_member] : members) {
        const Term before = value(iteration_.entry, object), after = value(end_, object);
        const Term holds = m_.heap.holds(guess.relation, before, after, frame_.time);
        broken = t_.either(broken, t_.both(is_member, t_.no(holds)));
      }
      candidates_.push_back({.active = guess.active,
                             .broken = t_.both(is_repeated_, broken),
                             .nest = 0,
                             .is_of_region = true});
    }
    if (region.extent != Region::Extent::one || of.is_indexed || of.use == Column::Use::bookkeeping)
      return;
    const auto& [object, exists] = members.front();
    const Quantity x{
        {value(iteration_.entry, object), value(iteration_.start, object), value(end_, object)},
        exists};
    if (of.sort.is_bool)
      flags_.push_back(x);
    else if (!of.is_reference)
      (of.use == Column::Use::counter ? counters_ : numbers_).push_back(x);
    else if (x.at[at_entry] == kZero)
      unset_.push_back(x);
  }

  /// Returns the numbers that the body compares with, and that no iteration changes.
  std::vector<Term> bounds_of_body() {
    std::vector<Term> bounds;
    std::size_t constants = 0;
    for (const Term b : std::span(m_.effects.compared).subspan(iteration_.since.compared)) {
      const Node node = t_[b];
      if (node.time >= frame_.time || node.sort.is_bool || std::ranges::count(bounds, b) > 0)
        continue;
      if (t_.is_constant(b) &&
          (node.constant < 2 || node.constant >= kInts.high - 1 || constants++ >= kMostConstants))
        continue;
      bounds.push_back(b);
      if (bounds.size() == kMostBounds) break;
    }
    return bounds;
  }

  /// Returns the greatest common divisor of the small constants that the body may add to the number, with the sign of one of them.
  int step_of(const Quantity& x) {
    int step = 0;
    for (const Term next : t_.cases_of(x.at[at_end])) {
      const Node added = t_[t_.minus(next, x.at[at_start])];
      if (added.op != Op::number || added.constant == 0 || added.constant > kLongestStep ||
          added.constant < -kLongestStep)
        continue;
      step = std::gcd(step, static_cast<int>(added.constant)) * (added.constant < 0 ? -1 : 1);
    }
    return step;
  }

  void of_number(const Quantity& x, const std::vector<Term>& bounds) {
    if (const int step = std::abs(step_of(x)); step > 1)
      add(x.exists, [&](Moment i) {
        return t_.equal(t_.wrapped(t_.minus(x.at[i], x.at[at_entry]), {0, step - 1}), kZero);
      });
    for (const int least : {-1, 0, 1})
      add(
          x.exists, [&](Moment i) { return t_.at_most(t_.number(least), x.at[i]); },
          least < 0 ? "" : sentence(std::to_string(least), " <= ", x.name));
    for (const Term bound : bounds) {
      const std::string name = name_of_bound(bound);
      add(
          x.exists, [&](Moment i) { return t_.at_most(x.at[i], bound); },
          sentence(x.name, " <= ", name));
      add(
          x.exists, [&](Moment i) { return t_.less(x.at[i], bound); },
          sentence(x.name, " < ", name));
      if (!t_.is_constant(x.at[at_entry]))
        add(
            x.exists, [&](Moment i) { return t_.at_most(bound, x.at[i]); },
            sentence(name, " <= ", x.name));
    }
  }

  /// A search keeps what it has found in a reference that starts as null, and a flag or a count tells whether it is set.
  void of_unset(const Quantity& reference) {
    for (const auto* all : {&flags_, &numbers_})
      for (const Quantity& x : *all)
        add(t_.both(reference.exists, x.exists), [&](Moment i) {
          const Term is_null = t_.equal(reference.at[i], kZero);
          return t_.implies(is_null, t_.equal(x.at[i], x.at[at_entry]));
        });
  }

  void of_pair(const Quantity& x, const Quantity& y) {
    const Term exist = t_.both(x.exists, y.exists);
    add(
        exist, [&](Moment i) { return t_.at_most(x.at[i], y.at[i]); },
        sentence(x.name, " <= ", y.name));
    if (step_of(y) == -1 && step_of(x) == 1)
      add(exist, [&](Moment i) {
        const Term sum = t_.sum(x.at[i], y.at[i]);
        return t_.equal(sum, t_.sum(x.at[at_entry], y.at[at_entry]));
      });
    if (x.at[at_entry] == y.at[at_entry]) return;
    add(
        exist, [&](Moment i) { return t_.less(x.at[i], y.at[i]); },
        sentence(x.name, " < ", y.name));
    add(exist, [&](Moment i) {
      const Term growth = t_.minus(x.at[i], x.at[at_entry]);
      return t_.at_most(growth, t_.minus(y.at[i], y.at[at_entry]));
    });
  }

  const Frame& frame_;
  const Iteration& iteration_;
  const State& end_;
  const Term is_invariant_, is_repeated_;
  Memory& m_;
  Terms& t_;
  std::vector<Quantity> numbers_, counters_, flags_, unset_;
  std::vector<Candidate> candidates_;
};

}  // namespace

std::vector<Candidate> candidates_of(const Frame& frame, const Iteration& iteration,
                                     Term is_invariant, const std::vector<syntax::Type>& variables,
                                     Memory& m) {
  return Guesser(frame, iteration, is_invariant, m).all(variables);
}

std::vector<Candidate> candidates_of_regions(const Frame& frame, const Iteration& iteration,
                                             Memory& m) {
  return Guesser(frame, iteration, kNoTerm, m).of_regions();
}

}  // namespace heapsum::prover
