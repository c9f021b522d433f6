// SPDX-License-Identifier: Apache-2.0
#include "laws.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/base/split.hpp>

namespace heapsum::scan {

namespace {

constexpr int kFurtherShrinks = 3;
/// BrokenLaw.java begins the line of a suspect with this.
constexpr std::string_view kSuspect = "? ";

/// Restates a statement of ContainerCalls.java for the variable of the container.
std::string call_on(const std::string& variable, std::string statement) {
  constexpr std::string_view kReceiver = "container", kQuote = "\\\"";
  statement.replace(statement.find(kReceiver), kReceiver.size(), variable);
  for (std::size_t at = 0; (at = statement.find(kQuote, at)) != std::string::npos;)
    statement.erase(at, 1);
  return statement;
}

/// The driver builds the container, but only the law knows which calls it then made. Its message has a line for what disagrees,
/// for each meaning and for each of those calls, and arrives with Java's escapes.
void show_calls_of_container(const std::vector<drivers::JavaStatement>& driver,
                             std::string_view message, report::Defect& to) {
  constexpr std::string_view kCall = "> ";
  std::string variable;
  to.scenario.statements.clear();
  to.values.clear();
  for (const drivers::JavaStatement& s : driver) {
    if (s.descriptor == drivers::kContainerLaw) break;
    to.scenario.statements.push_back(s.text + ";");
    variable = s.variable;
  }
  for (std::string& line : ended_by(message, "\\n"))
    if (line.starts_with(kCall))
      to.scenario.statements.push_back(call_on(variable, line.substr(kCall.size())));
    else
      to.values.push_back(std::move(line));
}

class LawSearch {
 public:
  LawSearch(const ConcreteContext& context, const Search& search, const check::Attempt& attempt)
      : with_(context), search_(search), attempt_(attempt) {}

  Found run() && {
    for (const Goal& goal : search_.goals) {
      const auto driver = with_.drivers.make(goal.wish);
      Reached reached{goal};
      if (!driver)
        reached.attempted.obstacle = driver.error();
      else if (search_.input != Input::concrete)
        solve(driver.value(), reached);
      else if (!draw(driver.value(), reached))
        break;
      found_.goals.push_back(std::move(reached));
    }
    return std::move(found_);
  }

 private:
  /// Returns false if no further search can run.
  bool draw(const drivers::Driver& driver, Reached& into) {
    const Goal goal = into.goal;
    const jvm::Fuzzed fuzzed = with_.fuzzer.search(
        driver.classes, {{}, goal.wish.seed, search_.work, goal.numbers == Numbers::small},
        attempt_.how.budget.until(attempt_.deadline));
    if (is_last(fuzzed, found_)) return false;
    into = reached_by(goal, fuzzed, search_.work);
    into.goal.strings.clear();
    if (fuzzed.end == jvm::Fuzzed::End::done && !fuzzed.is_called)
      into.attempted.obstacle = "no calls met its premise";
    for (const jvm::FailedRun& run : fuzzed.failures)
      if (!goal.broken.contains(run.subject)) confirm(goal.wish, run.draws, into);
    // All identity hash codes of the fuzzer are equal, so only a replay shows a hash that depends on them.
    if (into.failures.empty() && fuzzed.is_called && goal.wish.law == drivers::Law::hash &&
        goal.wish.seed <= 3) {
      replay(goal.wish,
             {.draws = fuzzed.witness,
              .message = "they are equal, but hashCode() depends on the identity of an object"},
             into);
      for (Failed& failed : into.failures) failed.draws.clear();
    }
    return true;
  }

  void solve(const drivers::Driver& driver, Reached& into) {
    const auto is_of_law = [](const report::Defect& d) {
      return d.cause && classfile::java_name(d.cause->thrown) == drivers::kBrokenLaw;
    };
    check::Attempt alone = attempt_;
    alone.java = nullptr;
    alone.is_wanted = is_of_law;
    alone.how.budget.bookmark = &into.goal.bookmark;
    into.attempted = check::attempt_driver(with_.drivers, driver, alone);
    into.attempted.unconfirmed.clear();
    for (const report::Defect& d : std::exchange(into.attempted.defects, {}))
      if (is_of_law(d) && into.failures.empty())
        confirm(into.goal.wish, driver.draws_in(d.scenario), into);
  }

  void confirm(drivers::DriverWish wish, const jvm::Draws& draws, Reached& into) {
    wish.values = drivers::Values::drawn;
    const auto driver = with_.drivers.make(wish);
    const auto shrunk = [&](const jvm::Draws& from) {
      return with_.fuzzer.shrink(driver.value().classes, from, {}, attempt_.patience);
    };
    auto least = driver ? shrunk(draws) : std::nullopt;
    // These runs are so long that one request may leave needless calls.
    for (int n = 0; least && wish.law && needs_jvm(*wish.law) && n < kFurtherShrinks; ++n) {
      auto next = shrunk(least->draws);
      if (!next || next->draws.size() >= least->draws.size()) break;
      least = std::move(next);
    }
    if (least && least->exception == drivers::kBrokenLaw &&
        !into.goal.broken.contains(least->subject))
      replay(wish, *least, into);
  }

  void replay(drivers::DriverWish wish, const jvm::FailedRun& run, Reached& into) {
    wish.values = drivers::Values::given;
    wish.given = run.draws;
    const auto driver = with_.drivers.make(wish);
    if (!driver) return;
    const jvm::Ending end =
        replayed_alone(with_.drivers, driver.value(), std::chrono::seconds(10), attempt_);
    if (end.kind == jvm::Ending::Kind::absent) {
      found_.trouble = "a law could not be replayed, because " + end.why;
      found_.has_jvm_failed = true;
    }
    if (end.exception != drivers::kBrokenLaw || !end.refused.empty()) return;
    report::Defect d;
    d.label = report::Label::broken_law;
    const std::vector<std::string> parts =
        split_at(run.message, std::string("\\n").append(kSuspect));
    d.values = {parts[0]};
    d.is_on_jvm = true;
    d.replayed_on = "a Java virtual machine";
    d.scenario.statements = driver.value().java(run.draws, drivers::Notation::plain);
    if (wish.law == drivers::Law::container)
      show_calls_of_container(driver.value().statements(run.draws), parts[0], d);
    for (const std::string& suspect : parts | std::views::drop(1))
      d.values.push_back(std::string(kSuspect) + suspect);
    into.failures.push_back(
        {.defect = std::move(d),
         .traits = driver.value().traits(run.draws),
         .draws = run.draws,
         .subject = run.subject,
         .test = driver.value().java(run.draws, drivers::Notation::statements)});
  }

  const ConcreteContext& with_;
  const Search& search_;
  const check::Attempt& attempt_;
  Found found_{};
};

}  // namespace

Found search_laws(const ConcreteContext& context, const Search& search,
                  const check::Attempt& attempt) {
  return LawSearch(context, search, attempt).run();
}

std::vector<NamedSuspect> suspects_of(const report::Defect& defect) {
  std::vector<NamedSuspect> all;
  for (const std::string& line : defect.values | std::views::drop(1))
    if (const std::size_t end = line.find(") ");
        line.starts_with(kSuspect) && end != std::string::npos)
      all.push_back(
          {line.substr(kSuspect.size(), end + 1 - kSuspect.size()), line.substr(end + 2)});
  return all;
}

void locate(report::Defect& defect, const drivers::LawCase& law, const std::string& subject) {
  defect.values.resize(defect.values.size() - suspects_of(defect).size());
  defect.kind = report::OutcomeKind::assertion_failure;
  defect.exception.clear();
  defect.where = {.line = law.line, .text = law.headline(subject)};
  // Baselines know a finding by the sentence of its law.
  if (std::string sentence = law.sentence(subject); sentence != defect.where.text)
    defect.where.compiled_text = std::move(sentence);
  defect.cause = {
      .stack = {{law.declared_in, law.method.substr(0, law.method.find('(')), law.line, true}},
      .law = name_of(law.law)};
}

}  // namespace heapsum::scan
