// SPDX-License-Identifier: Apache-2.0
#include "difference.hpp"

#include <algorithm>
#include <charconv>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/findings/check.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/jvm/printed.hpp>
#include <heapsum/jvm/thrown.hpp>

namespace heapsum::equiv {

using semantics::Config;
using semantics::OutcomeKind;

namespace {

constexpr std::chrono::seconds kForCall{5}, kForReplay{90};

/// Returns the class that a run throws, or its kind of failure; nothing if it returns.
std::string failure_of(const Pair& pair, const semantics::Outcome& o) {
  const syntax::Program& program = pair.after;
  if (o.kind == OutcomeKind::returned) return {};
  if (pair.java) return jvm::thrown_by(o.kind, program, pair.java->after, o.of);
  if (o.kind == OutcomeKind::exception) return program[o.of].name;
  if (program.throwable && o.kind != OutcomeKind::assertion_failure)
    return program[semantics::error_class(program, o.kind)].name;
  return std::string(word(o.kind));
}

semantics::Value value_of(const Held& concrete) {
  if (const auto* set = std::get_if<LocationSet>(&concrete))
    return semantics::Reference((*set)[0].value);
  if (const auto* f = std::get_if<Formula>(&concrete)) return *f;
  return std::get<NumberTerm>(concrete);
}

std::string on_one_line(const std::string& printed) {
  std::string text = "\"";
  for (const char c : printed) {
    if (static_cast<unsigned char>(c) >= ' ')
      text += c;
    else
      text += c == '\n' ? "\\n" : fmt::format("\\u{:04x}", static_cast<int>(c));
  }
  return text + "\"";
}

std::string with_driver(const Pair& pair, const std::string& path) {
  return pair.java->driver.empty() ? path : pair.java->driver + ":" + path;
}

class Replay {
 public:
  Replay(const Workplace& at, const semantics::InputHeap& input)
      : at_(at), pair_(at.programs.pair()), input_(input), terms_(at.desk.terms()) {}

  Result<Difference, std::string> run(std::uint64_t most_steps) {
    const auto machine = [&](Side side) {
      return semantics::Machine(at_.programs[side], semantics::PolicyName::concrete, {}, terms_,
                                at_.desk.solver());
    };
    semantics::Machine before = machine(Side::before), after = machine(Side::after);
    start_ = before.start(input_);
    Runs(at_.programs, before, after, {{}, {}, most_steps})
        .concrete(input_, [&](const RunEnd& first, const RunEnd& second) {
          ends_ = {{Side::before, first.state}, {Side::after, second.state}};
          for (const RecordedCall& call : first.calls)
            is_invented_ |= pair_.java->inexact.contains(call.method);
          return true;
        });
    if (ends_.empty())
      return Failure{std::string("the concrete machine does not complete both runs")};
    auto first = first_mismatch();
    if (!first) return Failure{std::string("the concrete machine shows none")};
    if (first->kind == Mismatch::Kind::doubt) return Failure{first->place};
    std::string replayed_on = "the concrete machine";
    if (at_.jvms != nullptr) {
      const auto jvm = on_jvm(*first);
      if (!jvm) return Failure{jvm.error()};
      replayed_on += jvm.value();
    }
    if (first->kind == Mismatch::Kind::opaque || is_invented_)
      return Failure{
          fmt::format("only a JVM can tell whether it shows in {}, and none ran", first->place)};
    return Difference{described(*first, std::move(replayed_on)), private_state(*first)};
  }

  /// The machine has no final heaps for it, so the pictures show the input.
  Difference of_jvm(const jvm::Ending& was, const jvm::Ending& now) {
    start_ = semantics::Machine(pair_.after, semantics::PolicyName::concrete, {}, terms_,
                                at_.desk.solver())
                 .start(input_);
    report::VersionDifference d = called("a Java virtual machine");
    ends_[Side::before] = start_;
    const auto [a, b] = std::ranges::mismatch(was.state, now.state);
    const bool is_in_state = was.exception == now.exception;
    const auto end_of = [&](const jvm::Ending& end, auto fact) {
      const std::string how = end.exception.empty()
                                  ? "returns"
                                  : "throws " + end.exception.substr(end.exception.rfind('.') + 1);
      return report::VersionEnd{how, is_in_state ? with_names(fact->second) : how, d.start};
    };
    d.place = is_in_state ? with_names(a->first) : "outcome";
    d.before = end_of(was, a);
    d.after = end_of(now, b);
    d.is_likely_fix = !is_in_state && now.exception.empty();
    d.scenario = java::scenario_of(*at_.places.java(), input_);
    if (!was.exception.empty()) d.scenario.outcome = {java::Outcome::Kind::throws, was.exception};
    return {std::move(d), private_state({guard::yes()}), true};
  }

 private:
  [[nodiscard]] std::string text(Side side, const Held& value) const {
    return report::describe(at_.places, terms_, ends_.at(side), value_of(value));
  }

  [[nodiscard]] std::string outcome(Side side) const {
    const semantics::Outcome& o = ends_.at(side).outcome();
    if (o.kind == OutcomeKind::returned) {
      const bool is_void = pair_.java && at_.places.java()->is_entry_void();
      return is_void ? "returns" : "returns " + text(side, held_of(o.value));
    }
    const std::string failure = failure_of(pair_, o);
    if (!pair_.java && o.kind != OutcomeKind::exception) return std::string(word(o.kind));
    return "throws " + failure.substr(failure.rfind('.') + 1);
  }

  [[nodiscard]] java::Scenario scenario(Side side) const {
    java::Scenario one = java::scenario_of({pair_.program(side), names_of(pair_, side)}, input_);
    if (const semantics::Outcome& o = ends_.at(side).outcome(); o.kind != OutcomeKind::returned)
      one.outcome = {java::Outcome::Kind::throws, failure_of(pair_, o)};
    return one;
  }

  [[nodiscard]] std::optional<Mismatch> printed_mismatch() const {
    const auto& printing = java_origin(pair_.before).printing;
    if (!printing || at_.settings.compared == Compared::result) return {};
    const jvm::Printed was = jvm::printed(*at_.places.java(), ends_.at(Side::before));
    const jvm::Printed now = jvm::printed(*at_.places.java(), ends_.at(Side::after));
    const bool is_out = was.out != now.out;
    if (!is_out && was.err == now.err) return {};
    return Mismatch{guard::yes(), Mismatch::Kind::certain, is_out ? "System.out" : "System.err",
                    on_one_line(is_out ? was.out : was.err),
                    on_one_line(is_out ? now.out : now.err)};
  }

  std::optional<Mismatch> first_mismatch() {
    const Config &before = ends_.at(Side::before), &after = ends_.at(Side::after);
    if (!have_same_outcome(pair_, before.outcome(), after.outcome()))
      return Mismatch{guard::yes(), Mismatch::Kind::certain, "outcome", outcome(Side::before),
                      outcome(Side::after)};
    SharedInput input(pair_.after, terms_, start_);
    const Ends ends{input, before, after, [](Formula f) { return !f.is_false(); },
                    [this](Side side, const Held& value) { return text(side, value); }};
    std::vector<Mismatch> all = mismatches(at_.schema, ends, Collections::by_contents);
    if (auto printed = printed_mismatch()) all.push_back(*std::move(printed));
    if (all.empty()) return {};
    return *std::ranges::min_element(all, {}, &Mismatch::kind);
  }

  [[nodiscard]] jvm::Observed observed(const Mismatch& first) const {
    jvm::Observed what = observed_state(pair_, at_.settings);
    what.are_inputs_by_identity = first.is_of_input_value;
    return what;
  }

  /// A JVM names the n-th object of the input "#n".
  [[nodiscard]] std::string with_names(const std::string& said) const {
    std::size_t number = 0;
    if (!said.starts_with('#')) return said;
    const auto end = std::from_chars(said.data() + 1, said.data() + said.size(), number);
    if (number >= input_.objects.size()) return said;
    return text(Side::before, LocationSet(Location::input(number))) + end.ptr;
  }

  /// Returns what to add to `replayed_on`. A mismatch inside an object of the JDK becomes the one that the JVM shows.
  Result<std::string, std::string> on_jvm(Mismatch& first) {
    using End = jvm::Ending::Kind;
    std::map<Side, jvm::Ending> ended;
    for (const Side side : {Side::before, Side::after}) {
      const java::Scenario expected = scenario(side);
      const jvm::Ending& end = ended[side] = at_.jvms->run(pair_, side, expected, observed(first));
      if (end.kind == End::absent || end.kind == End::no_cage) return "; " + jvm::worded(end);
      if ((end.kind != End::returned && end.kind != End::threw) ||
          end.exception != expected.outcome.exception)
        return Failure{fmt::format("on a JVM, in the {} version {}",
                                   side == Side::before ? "old" : "new", jvm::worded(end))};
    }
    const jvm::Ending &was = ended[Side::before], &now = ended[Side::after];
    const auto [a, b] = std::ranges::mismatch(was.state, now.state);
    if (was.exception == now.exception && a == was.state.end() && b == now.state.end())
      return Failure{std::string("a JVM shows none")};
    if (first.kind == Mismatch::Kind::opaque) {
      if (a == was.state.end() || b == now.state.end() || a->first != b->first)
        return Failure{fmt::format("a JVM does not show it in {}", first.place)};
      first = {first.when,
               Mismatch::Kind::certain,
               with_names(a->first),
               with_names(a->second),
               with_names(b->second),
               false,
               first.private_to};
    }
    is_invented_ = false;
    return std::string(" and a Java virtual machine");
  }

  [[nodiscard]] PrivateState private_state(const Mismatch& first) const {
    PrivateState state{first.private_to};
    for (const semantics::InputHeap::Object& object : input_.objects)
      for (const ComparedField& f : at_.schema[object.of].fields)
        if (!f.private_to.empty()) state.of_input.insert(f.private_to);
    return state;
  }

  report::HeapPicture picture(const Config& ended) const {
    return report::describe(at_.places, terms_, 0, ended).heap;
  }

  report::VersionDifference described(const Mismatch& first, std::string replayed_on) {
    const Config &before = ends_.at(Side::before), &after = ends_.at(Side::after);
    report::VersionDifference d = called(std::move(replayed_on));
    d.place = first.place;
    d.before = {outcome(Side::before), first.before, picture(before)};
    d.after = {outcome(Side::after), first.after, picture(after)};
    d.is_likely_fix = before.outcome().kind != OutcomeKind::returned &&
                      after.outcome().kind == OutcomeKind::returned;
    if (pair_.java) d.scenario = scenario(Side::before);
    return d;
  }

  report::VersionDifference called(std::string replayed_on) {
    start_.ends({.kind = OutcomeKind::cut, .bound = semantics::Bound::inputs});
    report::VersionDifference d{.call = pair_.call,
                                .input = report::describe(at_.places, input_),
                                .start = picture(start_),
                                .replayed_on = std::move(replayed_on)};
    if (d.call.empty()) {
      std::vector<std::string> parameters;
      for (std::size_t i = pair_.after.has_this() ? 1 : 0; i < d.start.roots.size(); ++i)
        parameters.push_back(d.start.roots[i].name);
      d.call = fmt::format("{}({})", at_.places.entry(), fmt::join(parameters, ", "));
    }
    if (const std::string values = report::in_one_line(d.input); !values.empty())
      d.call += " with " + values;
    return d;
  }

  const Workplace& at_;
  const Pair& pair_;
  const semantics::InputHeap& input_;
  guard::Terms& terms_;
  Config start_{};
  std::map<Side, Config> ends_{};
  bool is_invented_ =
      false;  // the input chose a result of Math, and no JVM has confirmed the difference
};

}  // namespace

Jvms::Jvms(const programs::JavaPlace& before, const programs::JavaPlace& after,
           const Settings& settings)
    : before_path_(before.class_path),
      after_path_(after.class_path),
      before_(before.home, before.class_path, settings.trust),
      after_(after.home, after.class_path, settings.trust),
      budget_(settings.how.budget.of_run) {}

jvm::Ending Jvms::run(const Pair& pair, Side side, const java::Scenario& scenario,
                      const jvm::Observed& observed) {
  const bool is_old = side == Side::before;
  const auto call = jvm::call_lines(scenario, names_of(pair, side));
  if (!call) return {.kind = jvm::Ending::Kind::impossible, .why = call.error()};
  const std::string& path = is_old ? before_path_ : after_path_;
  return run_on(is_old ? before_ : after_, with_driver(pair, path),
                jvm::observing_lines(observed) + call.value());
}

jvm::Ending Jvms::run_beside(const Pair& pair, Side side, const java::Scenario& scenario,
                             const jvm::Observed& observed) {
  const auto call = jvm::call_lines(scenario, names_of(pair, side));
  if (!call) return {.kind = jvm::Ending::Kind::impossible, .why = call.error()};
  // A JVM is replaced when it needs a further jar, so each path has those of both versions.
  const std::string path =
      side == Side::before ? before_path_ + ":" + after_path_ : after_path_ + ":" + before_path_;
  return run_on(before_, with_driver(pair, path), jvm::observing_lines(observed) + call.value());
}

jvm::Ending Jvms::run_on(jvm::Machine& machine, const std::string& path, const std::string& call) {
  const std::lock_guard lock(one_at_a_time_);
  machine.use(path);
  return machine.run(call, kForCall, budget_.within(kForReplay));
}

const lower::JavaNames& names_of(const Pair& pair, Side side) {
  return side == Side::before ? *java_of(pair.before) : pair.java->after;
}

jvm::Observed observed_state(const Pair& pair, const Settings& settings) {
  jvm::Observed what{.is_result_only = settings.compared == Compared::result};
  what.ignored.assign(pair.java->uncompared.begin(), pair.java->uncompared.end());
  for (const auto& [lowered, field] : pair.java->after.fields)
    if (is_among(settings.ignored, {field.owner, field.name}))
      what.ignored.emplace_back(field.owner, field.name);
  what.statics.assign(pair.java->statics.begin(), pair.java->statics.end());
  return what;
}

Difference shown_by_jvm(const Workplace& at, const semantics::InputHeap& input,
                        const jvm::Ending& was, const jvm::Ending& now) {
  return Replay(at, input).of_jvm(was, now);
}

bool have_same_outcome(const Pair& pair, const semantics::Outcome& a, const semantics::Outcome& b) {
  return failure_of(pair, a) == failure_of(pair, b);
}

Result<Difference, std::string> confirmed(const Workplace& at, const semantics::InputHeap& input,
                                          std::uint64_t most_steps) {
  return Replay(at, input).run(most_steps);
}

}  // namespace heapsum::equiv
