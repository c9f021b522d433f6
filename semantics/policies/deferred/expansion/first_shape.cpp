// SPDX-License-Identifier: Apache-2.0
// The simplest shape of an input: term by term, the first target that the path still admits.
#include "policies/deferred/expansion/targets.hpp"

namespace heapsum::semantics::deferred {
namespace {

class FirstShape {
 public:
  FirstShape(const Machine& machine, Config c, Shape order)
      : terms_(machine.terms()),
        oracle_(*machine.oracle().traces()),
        view_(oracle_.view()),
        reporting_(oracle_),
        c_(std::move(c)),
        order_(order) {
    view_.follow(c_.trace);
  }

  std::optional<Config> run() && {
    for (TermId t = 0; t < view_.term_count(); ++t)
      if (!decide_case(t) || !decide_target(t)) return std::nullopt;
    for (TermId t = 0; t < view_.term_count(); ++t)
      if (!add_location(t)) return std::nullopt;
    const auto numbers = oracle_.numbers(c_.trace);
    if (!numbers) return std::nullopt;
    add_symbols(numbers->inputs);
    c_.path = numbers->path;
    c_.trace = {};
    return std::move(c_);
  }

 private:
  /// Adds the first fact that the path admits. One of them must hold on each input.
  bool take_first(const std::vector<Fact>& facts) {
    for (const Fact& fact : facts) {
      const guard::Answer answer =
          &fact == &facts.back() ? guard::Answer::sat : oracle_.admits(c_.trace, {&fact, 1});
      if (answer == guard::Answer::sat) view_.append(c_.trace, fact);
      if (answer != guard::Answer::unsat) return answer == guard::Answer::sat;
    }
    return false;
  }

  bool decide_case(TermId t) {
    const auto cases = view_.terms[t].cases;
    if (!cases) return true;
    for (std::size_t i = cases->size(); i-- > 0;) {
      const auto* one = &(*cases)[i];
      auto side = oracle_.decide(c_.trace, c_.path, one->guard)[0];
      if (side.answer == guard::Answer::unsat) continue;
      c_.trace = std::move(side.trace);
      c_.path = std::move(side.path);
      view_.append(c_.trace, Fact{Fact::Form::same, t, one->value});
      return side.answer == guard::Answer::sat;
    }
    return false;
  }

  bool decide_target(TermId t) {
    if (view_.terms[t].form == guard::Term::Form::object ||
        oracle_.representative(c_.trace, t) != t)
      return true;
    std::vector<Fact> facts;
    for (TermId y = 0; y <= t; ++y)
      if (oracle_.representative(c_.trace, y) == y && !oracle_.are_apart(c_.trace, t, y))
        facts.push_back({Fact::Form::is, t, y});
    if (order_ == Shape::unshared) std::ranges::rotate(facts, facts.end() - 1);
    return take_first(facts);
  }

  bool add_location(TermId t) {
    const TermId first = oracle_.representative(c_.trace, t);
    Location l = first < t ? locations_[first] : location_of(view_, t);
    if (l.is_symbolic()) {
      guard::KindTable& table = view_.signature.kinds;
      std::vector<Fact> facts;
      for (const guard::Kind& kind : table[oracle_.kinds(c_.trace, t)])
        facts.push_back({Fact::Form::among, t, table.set_of({kind})});
      if (!take_first(facts)) return false;
      const ClassId of(table[oracle_.kinds(c_.trace, t)].front().of);
      l = c_.heap.add_input({.object = Counted<Object>::make(Object{.of = of}),
                             .exists = guard::yes(),
                             .name = nullptr});
    }
    locations_.push_back(l);
    if (is_of_input(view_.terms[t])) {
      const guard::Place& place = view_.terms[t].place;
      c_.inputs.references.push_back({nullptr, locations_[place.base],
                                      FieldSlot(place.access->slot), LocalSlot(place.access->slot),
                                      guard::yes(), terms_.choice(0, 1),
                                      std::make_shared<const std::vector<Location>>(1, l)});
    }
    return true;
  }

  [[nodiscard]] bool is_of_input(const guard::Term& term) const {
    if (term.form != guard::Term::Form::read) return term.form == guard::Term::Form::parameter;
    for (guard::WriteId w = term.place.after; w != guard::kAtEntry; w = view_.before(w))
      if (locations_[view_.write(w).place.base] == locations_[term.place.base]) return false;
    return locations_[term.place.base].is_input();
  }

  void add_symbols(const std::vector<const guard::Symbol*>& inputs) {
    const InputSymbol unused{nullptr, Location::uninitialised()};
    while (c_.inputs.bools.size() < view_.bools.size()) c_.inputs.bools.push_back(unused);
    while (c_.inputs.ints.size() < view_.numbers.size()) c_.inputs.ints.push_back(unused);
    for (const guard::Symbol* read : inputs) {
      const auto* f = std::get_if<Formula>(&read->value);
      InputSymbol& symbol =
          f != nullptr
              ? c_.inputs.bools.update(terms_.node(*f).a)
              : c_.inputs.ints.update(terms_.node(std::get<NumberTerm>(read->value)).symbol);
      symbol = {nullptr, locations_[read->place.base], FieldSlot(read->place.access->slot)};
    }
  }

  guard::Terms& terms_;
  guard::TraceOracle& oracle_;
  guard::TraceView& view_;
  Reporting reporting_;
  Config c_;
  Shape order_;
  std::vector<Location> locations_;  // by term
};

}  // namespace

std::optional<Config> first_shape(const Machine& machine, Config c, Shape order) {
  return FirstShape(machine, std::move(c), order).run();
}

}  // namespace heapsum::semantics::deferred
