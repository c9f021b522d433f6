// SPDX-License-Identifier: Apache-2.0
#include "conditions.hpp"

#include <algorithm>
#include <iterator>
#include <optional>
#include <utility>

#include <fmt/format.h>

#include <heapsum/report/describe.hpp>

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
    return left + (e.result ? " = null" : " != null");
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

/// One that says itself in names, or a formula as conjuncts that are shown one by one.
struct Condition {
  const Event* event = nullptr;
  std::string text{};
  std::vector<Formula> conjuncts{};
};

bool is_itself(const std::optional<Said>& said, Formula f) { return said && *said == Said(f); }

class Conditions {
 public:
  /// Of the first events nothing is told: they are known.
  Conditions(const syntax::Program& program, const Naming& naming, std::span<const Event> events,
             std::size_t known = 0, std::span<const solver::PickLiteral> facts = {})
      : naming_(naming), events_(events), known_(naming.nothing_settled()) {
    for (const auto& [choice, value, holds] : facts) known_.add_pick(choice, value, holds);
    all_.reserve(events.size() - known);
    for (const Event& e : events) {
      const bool is_told = static_cast<std::size_t>(&e - events.data()) >= known;
      if (is_told && !e.forced && (facts.empty() || !is_known(e.added))) add(program, e);
      // With deferred sets, the later tests have been simplified by an equation already.
      const bool is_applied = naming.is_deferred() && e.kind == Event::Kind::equality;
      if (!e.added.is_constant() && !is_applied) waiting_.push_back(e.added);
    }
  }

  std::vector<std::string> texts() && {
    std::vector<std::string> all;
    for (Condition& c : all_) all.push_back(std::move(c.text));
    return all;
  }

  LeastConditions least_texts(const syntax::Program& program) && {
    const std::vector<std::optional<Said>> said = least_of_all();
    guard::Settled before = naming_.nothing_settled();
    const Event* seen = events_.data();
    LeastConditions least;
    std::vector<std::string>& texts = least.texts;
    texts.reserve(all_.size());
    std::size_t at = 0;
    for (Condition& c : all_) {
      const auto own = std::span(said).subspan(at, c.conjuncts.size());
      at += c.conjuncts.size();
      if (c.event->cases)
        least.met.push_back({texts.size(), c.event->target, cases(program, *c.event)});
      if (std::ranges::equal(own, c.conjuncts, is_itself)) {
        texts.push_back(std::move(c.text));
        continue;
      }
      for (; seen != c.event; ++seen) before.add(seen->added);
      std::vector<Said> left;
      for (const std::optional<Said>& s : own)
        if (s) left.push_back(*s);
      if (!left.empty()) texts.push_back(naming_.conjunction(left, before));
    }
    return least;
  }

 private:
  void catch_up() {
    for (const Formula f : waiting_) known_.add(f);
    waiting_.clear();
  }

  bool is_known(Formula f) {
    catch_up();
    return known_.value(f).has_value();
  }

  /// What each of the flows says beyond what was said before they met.
  [[nodiscard]] std::vector<std::vector<std::string>> cases(const syntax::Program& program,
                                                            const Event& met) const {
    std::vector<Event> events(events_.data(), &met);
    const std::size_t known = events.size();
    std::vector<std::vector<std::string>> all;
    for (const std::vector<Event>& flow : met.cases->flows) {
      events.resize(known);
      events.insert(events.end(), flow.begin(), flow.end());
      all.push_back(Conditions(program, naming_, events, known).least_texts(program).texts);
    }
    return all;
  }

  void add(const syntax::Program& program, const Event& e) {
    if (naming_.is_internal(e) || tests_generated_class(naming_.source(), e)) return;
    Condition c{.event = &e, .text = in_names(program, naming_, e, events_)};
    if (c.text.empty()) {
      catch_up();
      c.text = naming_.formula(e.added, known_);
      c.conjuncts = naming_.conjuncts_shown(e.added, known_);
      if (std::erase_if(c.conjuncts, [&](Formula f) { return naming_.is_internal(f); }) > 0) {
        if (c.conjuncts.empty()) return;
        c.text = naming_.conjunction({c.conjuncts.begin(), c.conjuncts.end()}, known_);
      }
    }
    const auto says_it = [&](const Condition& x) {
      return x.event->kind == Event::Kind::join && x.text == c.text;
    };
    if (e.kind == Event::Kind::join && !e.cases && std::ranges::any_of(all_, says_it)) return;
    all_.push_back(std::move(c));
  }

  /// One for each conjunct of each condition.
  [[nodiscard]] std::vector<std::optional<Said>> least_of_all() const {
    std::vector<Formula> shown, compared;
    for (const Condition& c : all_)
      shown.insert(shown.end(), c.conjuncts.begin(), c.conjuncts.end());
    // What is shown otherwise than it is takes no part: true is no comparison.
    std::ranges::transform(shown, std::back_inserter(compared),
                           [&](Formula f) { return naming_.shows_as_it_is(f) ? f : guard::yes(); });
    std::vector<std::optional<Said>> said = least(naming_.terms(), compared);
    for (std::size_t i = 0; i < said.size(); ++i)
      if (compared[i].is_true()) said[i] = shown[i];
    return said;
  }

  const Naming& naming_;
  std::span<const Event> events_;
  guard::Settled known_;            // before the event that is next
  std::vector<Formula> waiting_{};  // to be known, should anybody ask
  std::vector<Condition> all_{};
};

}  // namespace

std::string method_name(const syntax::Program& program, const Naming& naming, syntax::MethodId id) {
  const syntax::Method& m = program[id];
  return fmt::format("{}.{}", naming.type(m.owner), naming.source().method_name(id));
}

std::string class_name(const syntax::Program& program, const Naming& naming, const Event& e) {
  if (e.kind == Event::Kind::uncaught) return naming.type(syntax::ClassId(e.target));
  return naming.type(std::get<syntax::Try>(program[e.where].node).handlers[e.target].of);
}

std::vector<std::string> conditions(const syntax::Program& program, const Naming& naming,
                                    std::span<const Event> events) {
  return Conditions(program, naming, events).texts();
}

LeastConditions least_conditions(const syntax::Program& program, const Naming& naming,
                                 std::span<const Event> events,
                                 std::span<const solver::PickLiteral> facts) {
  return Conditions(program, naming, events, 0, facts).least_texts(program);
}

}  // namespace heapsum::report
