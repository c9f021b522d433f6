// SPDX-License-Identifier: Apache-2.0
#include "concrete.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include <heapsum/apps/check/refusing_writers.hpp>
#include <heapsum/blame/failed_runs.hpp>
#include <heapsum/classfile/descriptor.hpp>

namespace heapsum::scan {

namespace {

using End = jvm::Fuzzed::End;
using report::Defect;

constexpr task::Work kWorkOfDescribing = 300'000;
constexpr std::uint32_t kDescribedLength = 128;
constexpr std::uint64_t kSmallNumber = 16;  // a larger one may explain a long run
constexpr std::chrono::milliseconds kForReplay{10'000}, kForEndlessRun{1500};
constexpr std::string_view kOverflow = "java.lang.StackOverflowError",
                           kNoMemory = "java.lang.OutOfMemoryError";

// These tell of the class path, the sandbox or the small heap, and not of the program.
constexpr auto kOfEnvironment = std::to_array<std::string_view>(
    {kNoMemory, "java.lang.NoClassDefFoundError", "java.lang.UnsatisfiedLinkError",
     "java.lang.NoSuchMethodError", "java.lang.NoSuchFieldError", "java.lang.IllegalAccessError",
     "java.lang.VerifyError", "java.lang.UnsupportedClassVersionError",
     "java.lang.SecurityException", "java.io.UncheckedIOException", "java.awt.HeadlessException",
     "java.util.MissingResourceException", "java.lang.reflect.InaccessibleObjectException"});

bool is_without_end(const jvm::FailedRun& run) {
  return run.exception.empty() || run.exception == kOverflow;
}

/// A main method, or a static one without parameters, chooses its own numbers and is often a benchmark.
bool has_own_input(const classfile::Method* entry) {
  return entry != nullptr && entry->flags.is_static() &&
         (entry->type->parameters.empty() || entry->name == "main");
}

/// A loop that recurses, as one over all permutations does, takes long on small inputs too.
bool may_just_be_long(const drivers::InputTraits& traits, const jvm::FailedRun& run) {
  const auto is_repeated = [&](const auto& frame) {
    return frame.method == run.stack[0].method &&
           std::ranges::count_if(run.stack, [&](const auto& other) {
             return other.method == frame.method && other.line == frame.line;
           }) > 1;
  };
  return traits.largest > kSmallNumber || std::ranges::any_of(run.stack, is_repeated);
}

std::string obstacle_in(const jvm::Fuzzed& fuzzed) {
  switch (fuzzed.end) {
    case End::blocked: return "a call sleeps or waits";
    case End::stuck: return "a call exhausts the time or the memory";
    case End::exited: return "a call ends the JVM";
    case End::refused: return "the JVM refuses the calls: " + fuzzed.why;
    case End::late:
    case End::no_sandbox:
    case End::unavailable: return {};
    case End::done: break;
  }
  if (fuzzed.is_called) return {};
  return fuzzed.is_built ? "the calls run other code, such as a method that overrides it"
                         : "the calls that build its input fail";
}

bool reproduces(const jvm::Ending& end, const jvm::FailedRun& run, std::uint32_t line) {
  if (!end.refused.empty()) return false;
  if (run.exception.empty())
    return end.kind == jvm::Ending::Kind::timed_out || end.exception == kNoMemory;
  return end.exception == run.exception &&
         (line == 0 ||
          std::ranges::count(end.frames, static_cast<int>(line), &jvm::SourceFrame::line) > 0);
}

class ConcretePass {
 public:
  ConcretePass(const ConcreteContext& context, const Search& search, check::Attempt attempt)
      : with_(context), search_(search), attempt_(std::move(attempt)), known_(search.known) {
    attempt_.how.budget.max_work = kWorkOfDescribing;
    attempt_.how.limits = task::with_length({.k = 2}, kDescribedLength);
    attempt_.is_wanted = [](const Defect&) { return true; };
  }

  Found run() && {
    const Budget patience = attempt_.how.budget.until(attempt_.deadline);

    for (const Goal& goal : search_.goals) {
      const auto driver = with_.drivers.make(goal.wish);
      if (!driver) {
        found_.goals.push_back({goal, {.obstacle = driver.error()}});
        continue;
      }
      const jvm::Fuzzed fuzzed =
          with_.fuzzer.search(driver.value().classes,
                              {body_of(goal.wish), goal.wish.seed, search_.work,
                               goal.numbers == Numbers::small, goal.strings},
                              patience);
      if (is_last(fuzzed, found_)) break;
      Reached& reached = found_.goals.emplace_back(reached_by(goal, fuzzed, search_.work));
      reached.is_prefix = driver.value().has_prefix(fuzzed.witness);
      for (const jvm::FailedRun& failed : fuzzed.failures) examine(driver.value(), failed, reached);
    }
    return std::move(found_);
  }

 private:
  /// Returns "p/C.m(I)V" with the class that declares the method.
  [[nodiscard]] std::string body_of(const drivers::DriverWish& wish) const {
    const auto& inherited = with_.group.inherited_from;
    const auto at = inherited.find({wish.owner, wish.method});
    return (at == inherited.end() ? wish.owner : at->second) + "." + wish.method;
  }

  [[nodiscard]] Defect defect_of(const drivers::Driver& driver, const jvm::FailedRun& run) const {
    Defect d = blame::defect_of(run, with_.collection.labeller(), attempt_.is_library);
    d.scenario.calls = check::calls_of_failure(with_.drivers, driver, run.draws, d, attempt_);
    return d;
  }

  void examine(const drivers::Driver& driver, const jvm::FailedRun& run, Reached& into) {
    if (is_of_environment(run)) return;
    Defect defect = defect_of(driver, run);
    const auto at = with_.collection.place(defect);
    if (!at || known_.contains(*at)) return;
    const bool is_bug = defect.label == report::Label::unreached_state;
    if ((!is_bug && !with_.shown.contains(*defect.label)) ||
        with_.collection.labeller().is_suppressed(*defect.cause)) {
      if (with_.group.clauses.empty())
        into.failures.push_back({std::move(defect), drivers::InputTraits{}});
      return;
    }
    if (!is_bug && !listed_.insert(*at).second) return;
    // Without a source, a setting of 0 excuses a failure, so only a failure that needs one may keep it.
    std::vector<std::size_t> positive;
    if (!with_.collection.has_source(defect)) positive = driver.traits(run.draws).settings;
    auto least = with_.fuzzer.shrink(driver.classes, run.draws, positive, attempt_.patience);
    // The JVM that shrinks may have ended, or have the state of earlier runs. Only a replay decides.
    if (!least && !is_without_end(run)) least = run;
    if (least && !check::is_careful(with_.drivers, driver, least->draws, attempt_)) {
      if (!check::is_careful(with_.drivers, driver, run.draws, attempt_)) return;
      least = run;
    }
    std::optional<Failed> failed;
    if (least && least->exception != kNoMemory) failed = replayed(into.goal.wish, *least);
    // Another method may have a more ordinary input for this failure, but a run without an end is costly to examine.
    const bool is_settled = failed && (is_without_end(run) || with_.collection.is_bug(*failed));
    if (is_settled || is_without_end(run)) known_.insert(*at);
    if (is_settled) into.examined.insert(*at);
    if (failed)
      into.failures.push_back(*std::move(failed));
    else if (is_bug && !found_.has_jvm_failed && !is_without_end(run) &&
             with_.group.clauses.empty())
      into.attempted.unconfirmed.push_back(std::move(defect));
  }

  /// The machine runs the calls too, if it can: it names the expression or the clause that fails.
  std::optional<Failed> replayed(drivers::DriverWish wish, const jvm::FailedRun& run) {
    wish.values = drivers::Values::given;
    wish.given = run.draws;
    const auto made = with_.drivers.make(wish);
    if (!made) return {};
    const drivers::Driver& driver = made.value();
    const drivers::InputTraits traits = driver.traits(run.draws);
    // Such a loop is a rejection, and its replay is costly.
    if (run.exception.empty() && traits.has_lambda_result &&
        !with_.shown.contains(report::Label::rejected_argument))
      return {};
    check::Attempted described = check::attempt_driver(with_.drivers, driver, attempt_);
    for (Defect& d : described.defects)
      if (d.is_on_jvm || !d.why_no_jvm.empty()) return Failed{std::move(d), traits, run.draws};
    // Only the machine knows which clause of a contract a line belongs to.
    if (!with_.group.clauses.empty()) return {};
    Defect d = defect_of(driver, run);
    d.cause->filled_fields.emplace();  // nothing shows that the calls have set a field
    if (!with_.collection.place(d)) return {};
    const classfile::Method* entry = with_.collection.labeller().method_of(d.cause->stack.back());
    if (run.exception.empty() && (has_own_input(entry) || may_just_be_long(traits, run))) return {};
    const jvm::Ending end = replayed_alone(
        with_.drivers, driver, run.exception.empty() ? kForEndlessRun : kForReplay, attempt_);
    if (end.kind == jvm::Ending::Kind::absent) {
      found_.trouble =
          "the failure at " + report::shown(d.where) + " could not be replayed, because " + end.why;
      found_.has_jvm_failed = true;
    }
    if (!reproduces(end, run, d.where.line)) return {};
    d.is_on_jvm = true;
    d.replayed_on = "a Java virtual machine";
    d.scenario.statements = driver.java(run.draws, drivers::Notation::statements);
    return Failed{std::move(d), traits, run.draws};
  }

  const ConcreteContext& with_;
  const Search& search_;
  check::Attempt attempt_;
  std::set<Location> known_, listed_{};
  Found found_{};
};

}  // namespace

bool is_of_environment(const jvm::FailedRun& run) {
  return std::ranges::count(kOfEnvironment, run.exception) > 0;
}

/// All the work is charged, since a program that reads the clock would use another amount each time.
Reached reached_by(Goal goal, const jvm::Fuzzed& fuzzed, task::Work work) {
  goal.wish = calls::after_prefix(std::move(goal.wish), fuzzed);
  goal.strings = fuzzed.strings;
  goal.numbers = calls::numbers_after(goal.numbers, fuzzed.end);
  return {.goal = std::move(goal),
          .attempted = {.complete = fuzzed.is_called ? 1U : 0U,
                        .is_stopped = !fuzzed.is_saturated,
                        .obstacle = obstacle_in(fuzzed),
                        .work = work},
          .unreached = fuzzed.is_called ? fuzzed.unreached : 100};
}

bool is_last(const jvm::Fuzzed& fuzzed, Found& found) {
  if (fuzzed.end != End::unavailable && fuzzed.end != End::no_sandbox)
    return fuzzed.end == End::late && fuzzed.failures.empty();
  found.trouble = "the concrete pass did not run, because " + fuzzed.why;
  found.has_jvm_failed |= fuzzed.end == End::unavailable;
  return true;
}

jvm::Ending replayed_alone(const drivers::Drivers& drivers, const drivers::Driver& driver,
                           std::chrono::milliseconds at_most, const check::Attempt& attempt) {
  drivers.install(driver);
  lower::JavaNames names;
  names.entry_is_static = true;
  return attempt.java->run({.call = {{driver.classes.begin()->first, "main", "()Z"}}}, names,
                           at_most, attempt.patience);
}

bool needs_particular_values(const ConcreteContext& context, drivers::DriverWish wish,
                             const Failed& failed, const cage::Patience& patience) {
  wish.values = drivers::Values::drawn;
  wish.given.clear();
  wish.has_long_arrays = true;
  const auto driver = context.drivers.make(wish);
  if (!driver) return false;
  Defect d = failed.defect;
  if (!wish.law && !context.collection.place(d)) return false;
  return std::ranges::none_of(
      context.fuzzer.with_ordinary_values(driver.value().classes, failed.draws, patience),
      [&](const jvm::FailedRun& run) {
        if (wish.law) return !run.message.empty() && run.subject == failed.subject;
        const std::string thrown = d.is_endless_loop() ? "" : classfile::java_name(d.cause->thrown);
        return run.exception == thrown &&
               (is_without_end(run) ||
                std::ranges::count(run.stack, d.where.line, &jvm::FailedRun::Frame::line) > 0);
      });
}

Found run_concretely(const ConcreteContext& context, const Search& search,
                     const check::Attempt& attempt) {
  return ConcretePass(context, search, attempt).run();
}

}  // namespace heapsum::scan
