// SPDX-License-Identifier: Apache-2.0
#include "conditions.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>

#include <heapsum/report/describe/sums.hpp>

namespace heapsum::report {

using guard::Formula;
using semantics::Event;

namespace {

std::string class_test(const syntax::Program& program, const Naming& naming, const Event& e,
                       const std::string& left) {
  if (const auto* cast = std::get_if<syntax::Cast>(&program[e.where].node))
    return fmt::format("{} {} {}", left, e.result ? "fits" : "does not fit", naming.type(cast->of));
  // A store depends on the class of the array too, which only the formula says.
  if (std::holds_alternative<syntax::WriteElement>(program[e.where].node)) return {};
  return fmt::format("{} {} {}", left, e.result ? "instanceof" : "not instanceof",
                     naming.type(std::get<syntax::InstanceOf>(program[e.where].node).of));
}

/// What flows that were joined have in common, in a few words: the invariant that is assumed, or where they met.
std::string joined(const FrontEnd& source, const Event& e, std::span<const Event> events) {
  if (const auto* assumed = std::get_if<syntax::Assume>(&source.program()[e.where].node)) {
    const bool fails = std::ranges::any_of(events, [&](const Event& other) {
      return other.where == e.where && other.kind == Event::Kind::branch && !other.result;
    });
    const std::string condition = describe(source, assumed->condition).text;
    return (fails ? "not " : "") + (condition.empty() ? "the input is valid" : condition);
  }
  const PlaceInSource met = describe(source, e.where);
  return fmt::format("one of {} flows merged at {}  {}", e.target, shown(met), met.text);
}

/// In names; empty where it takes a formula.
std::string in_names(const syntax::Program& program, const Naming& naming, const Event& e,
                     std::span<const Event> events) {
  if (e.kind == Event::Kind::join) return joined(naming.source(), e, events);
  if (e.kind == Event::Kind::choice) return naming.pick(e.reference, e.target, true);
  if (e.kind == Event::Kind::branch || e.kind == Event::Kind::bounds) return {};
  std::string left = naming.operand(e.left);
  if (e.kind == Event::Kind::null_check && !left.empty())
    return std::move(left) + (e.result ? " = null" : " != null");
  if (e.kind == Event::Kind::class_test && !left.empty())
    return class_test(program, naming, e, left);
  if (e.kind == Event::Kind::dispatch && !left.empty())
    return fmt::format("{} runs {}", left,
                       method_name(program, naming, syntax::MethodId(e.target)));
  if (e.kind == Event::Kind::handler && !left.empty())
    return fmt::format("{} {} {}", left, e.result ? "instanceof" : "not instanceof",
                       class_name(program, naming, e));
  if (e.kind == Event::Kind::uncaught && !left.empty())
    return fmt::format("{} is a {}", left, class_name(program, naming, e));
  const std::string right = naming.operand(e.right);
  if (e.kind == Event::Kind::equality && !left.empty() && !right.empty())
    return std::move(left) + (e.result ? " = " : " != ") + right;
  return {};
}

/// True if the event asks whether an object is of a class that lowering generated.
bool tests_generated_class(const FrontEnd& source, const Event& e) {
  if (e.kind != Event::Kind::class_test) return false;
  const auto* test = std::get_if<syntax::InstanceOf>(&source.program()[e.where].node);
  return test != nullptr && source.is_generated(test->of);
}

bool is_itself(const std::optional<Said>& said, Formula f) { return said && *said == Said(f); }

/// Of the first `known` events nothing is told. What the facts settle is left out.
Conditions conditions_of(const Naming& naming, std::span<const Event> events, std::size_t known = 0,
                         std::span<const solver::PickLiteral> facts = {}) {
  Conditions all(naming.terms(), events, facts);
  for (const Event& e : events.first(known)) all.assume(e);
  for (const Event& e : events.subspan(known)) all.add(naming, e);
  return all;
}

}  // namespace

std::string method_name(const syntax::Program& program, const Naming& naming, syntax::MethodId id) {
  const syntax::Method& m = program[id];
  return fmt::format("{}.{}", naming.type(m.owner), naming.source().method_name(id));
}

std::string class_name(const syntax::Program& program, const Naming& naming, const Event& e) {
  if (e.kind == Event::Kind::uncaught) return naming.type(syntax::ClassId(e.target));
  return naming.type(std::get<syntax::Try>(program[e.where].node).handlers[e.target].of);
}

Conditions::Conditions(const guard::Terms& terms, std::span<const Event> events,
                       std::span<const solver::PickLiteral> facts)
    : terms_(terms), events_(events), has_facts_(!facts.empty()) {
  for (const auto& [choice, value, holds] : facts) known_->add_pick(choice, value, holds);
}

void Conditions::assume(const Event& e) {
  if (!e.added.is_constant()) assumed_.push_back(e.added);
}

void Conditions::truncate(Size size) {
  all_.resize(size.shown);
  conjuncts_.resize(all_.empty() ? 0 : all_.back().conjuncts_end);
  compared_.resize(conjuncts_.size());
  assumed_.resize(size.assumed);
  if (known_count_ <= size.assumed) return;
  known_.emplace(terms_);
  known_count_ = 0;
}

const guard::Settled& Conditions::known() {
  for (; known_count_ < assumed_.size(); ++known_count_) known_->add(assumed_[known_count_]);
  return *known_;
}

bool Conditions::add(const Naming& naming, const Event& e) {
  const bool is_shown = !e.forced && !(has_facts_ && known().value(e.added)) && word(naming, e);
  // With deferred sets, the later tests have been simplified by an equation already.
  if (!naming.is_deferred() || e.kind != Event::Kind::equality) assume(e);
  return is_shown;
}

bool Conditions::word(const Naming& naming, const Event& e) {
  const FrontEnd& source = naming.source();
  if (naming.is_internal(e) || tests_generated_class(source, e)) return false;
  Condition c{.join = e.kind == Event::Kind::join ? &e : nullptr,
              .assumed = assumed_.size(),
              .text = in_names(source.program(), naming, e, events_)};
  std::vector<Formula> conjuncts;
  if (c.text.empty()) {
    // With deferred sets, the earlier tests have simplified an atom already.
    const bool is_simplest =
        naming.is_deferred() &&
        (terms_.node(e.added).kind == guard::FormulaKind::symbol || naming.shows_as_it_is(e.added));
    const guard::Settled& settled = is_simplest ? nothing_ : known();
    c.text = naming.formula(e.added, settled);
    conjuncts = naming.conjuncts_shown(e.added, settled);
    const auto says_nothing = [&](Formula f) {
      return naming.is_internal(f) || holds_by_cancelling(terms_, f);
    };
    if (std::erase_if(conjuncts, says_nothing) > 0) {
      if (conjuncts.empty()) return false;
      c.text = naming.conjunction({conjuncts.begin(), conjuncts.end()}, settled);
    }
  }
  const auto says_it = [&](const Condition& x) { return x.join != nullptr && x.text == c.text; };
  if (c.join != nullptr && !e.cases && std::ranges::any_of(all_, says_it)) return false;
  for (const Formula f : conjuncts) {
    conjuncts_.push_back(f);
    // What is shown otherwise than it is takes no part: true is no comparison.
    compared_.push_back(naming.shows_as_it_is(f) ? f : guard::yes());
  }
  c.conjuncts_end = conjuncts_.size();
  all_.push_back(std::move(c));
  return true;
}

LeastConditions Conditions::least_texts(const Naming& naming) const {
  std::vector<std::optional<Said>> said = least(terms_, compared_);
  for (std::size_t i = 0; i < said.size(); ++i)
    if (compared_[i].is_true()) said[i] = conjuncts_[i];
  guard::Settled before(terms_);
  LeastConditions least;
  least.texts.reserve(all_.size());
  std::size_t end = 0, seen = 0;
  for (const Condition& c : all_) {
    const std::size_t begin = std::exchange(end, c.conjuncts_end);
    const auto own = std::span(said).subspan(begin, end - begin);
    if (c.join != nullptr && c.join->cases)
      least.met.push_back({least.texts.size(), c.join->target, cases(naming, *c.join)});
    if (std::ranges::equal(own, std::span(conjuncts_).subspan(begin, end - begin), is_itself)) {
      least.texts.push_back(c.text);
      continue;
    }
    std::vector<Said> left;
    for (const std::optional<Said>& s : own)
      if (s) left.push_back(*s);
    if (left.empty()) continue;
    const auto is_formula = [](const Said& s) { return std::holds_alternative<Formula>(s); };
    if (std::ranges::any_of(left, is_formula))
      for (; seen < c.assumed; ++seen) before.add(assumed_[seen]);
    least.texts.push_back(naming.conjunction(left, before));
  }
  return least;
}

/// Returns what each of the flows says beyond what was said before they met.
std::vector<std::vector<std::string>> Conditions::cases(const Naming& naming,
                                                        const Event& met) const {
  std::vector<Event> events(events_.data(), &met);
  const std::size_t known = events.size();
  std::vector<std::vector<std::string>> all;
  for (const std::vector<Event>& flow : met.cases->flows) {
    events.resize(known);
    events.insert(events.end(), flow.begin(), flow.end());
    all.push_back(conditions_of(naming, events, known).least_texts(naming).texts);
  }
  return all;
}

std::vector<std::string> conditions(const Naming& naming, std::span<const Event> events) {
  Conditions all(naming.terms(), events, {});
  std::vector<std::string> by_event;
  for (const Event& e : events) by_event.push_back(all.add(naming, e) ? all.last_text() : "");
  return by_event;
}

LeastConditions least_conditions(const Naming& naming, std::span<const Event> events,
                                 std::span<const solver::PickLiteral> facts) {
  return conditions_of(naming, events, 0, facts).least_texts(naming);
}

}  // namespace heapsum::report
