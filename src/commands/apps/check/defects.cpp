// SPDX-License-Identifier: Apache-2.0
#include "defects.hpp"

#include <algorithm>
#include <optional>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/apps/check/replay.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/explore/witness.hpp>
#include <heapsum/java/other_order.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/jvm/thrown.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/semantics/invariants.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/clauses.hpp>

#include <heapsum/blame/cause.hpp>
#include "java/failures.hpp"
#include "java/forged_cycle.hpp"
#include "java/other_numbers.hpp"
#include "java/parting.hpp"
#include "java/typed_input.hpp"
#include "keeping/breakage.hpp"
#include "keeping/refusals.hpp"
#include "labels/endless.hpp"
#include "method.hpp"
#include "obligations.hpp"
#include "stack.hpp"
#include "values.hpp"

namespace heapsum::check {

namespace {

using semantics::Config;
using semantics::OutcomeKind;

constexpr std::uint64_t kMoreSteps = 1'000'000;           // than the path has
constexpr std::uint64_t kDeepSteps = 3'000'000;           // to fill the stack of Java
constexpr std::int64_t kSmall = 1000, kSmallInHunt = 40;  // numbers that explain no endless run
// A recursion this deep on smaller numbers is worth asking a JVM about.
constexpr std::uint32_t kSuspectDepth = 200;
constexpr std::uint64_t kSuspectSteps = 400'000;
constexpr std::size_t kVariantsInHunt = 13;  // of one input
constexpr std::chrono::milliseconds kForEndlessLoop{1500}, kForEarlyReplay{1000};

/// A full stack may end in a callee of the recursion; this drops the calls inside the innermost one that repeats.
std::vector<explore::Active> from_recursion(std::vector<explore::Active> stack) {
  const auto repeated = std::ranges::find_if(stack, [&](const explore::Active& a) {
    return std::ranges::count(stack, a.at, &explore::Active::at) > 1;
  });
  if (repeated != stack.end()) stack.erase(stack.begin(), repeated);
  return stack;
}

bool clears_reference(const java::GivenResults& given) {
  return given.method.owner.starts_with("java/lang/ref/") &&
         std::ranges::any_of(given.values, [](const java::Value& v) { return !is_default(v); });
}

class Confirmer {
 public:
  Confirmer(const Explored& explored, const Java& java)
      : explored_(explored),
        task_(explored.task),
        program_(task_.program()),
        entry_(explored.places.entry()),
        desk_(explored.desk),
        java_(java) {}

  /// The first of the paths that is confirmed, else the first whose collections can be built.
  void confirm(const Ledger::Origin& origin, const std::vector<Config>& paths) {
    const Site& site = origin.site;
    is_rethrown_ = origin.first.has_value();
    std::optional<report::Defect> first;
    has_hung_ = false;
    for (const Config& path : paths) {
      if (java_.hunt != nullptr && is_passed_over(site, path)) continue;
      has_moved_keys_ = false;
      report::Defect d = defect(site, path);
      if (d.unconfirmed.empty() && d.kept.breakage && !origin.calls.empty()) add_throw_before(path);
      if (d.unconfirmed.empty()) return add(origin, std::move(d));
      if (!first && !has_moved_keys_) first = std::move(d);
      if (has_hung_) break;  // the next would as well
    }
    if (first) return all_.unconfirmed.push_back(std::move(*first));
    if (java_.hunt != nullptr) return;
    all_.doubts.push_back(fmt::format("{} fails only on collections that add and put cannot build",
                                      report::shown(explored_.place_of(site.where))));
  }

  /// An asserted invariant that comes back to a state is broken. Any other that reached its limit stays a gap.
  void endless_invariants() {
    for (const auto& [assertion, paths] : explored_.kept.endless()) {
      const Site site{OutcomeKind::invariant, assertion};
      for (Config path : paths) {
        if (all_.failing.contains(site)) break;
        path.ends({.kind = site.kind, .where = assertion, .clause = assertion});
        if (report::Defect d = defect(site, path); d.unconfirmed.empty()) add({site}, std::move(d));
      }
    }
  }

  /// Of the paths on which a recursion was cut, some go on without an end.
  void overflow(const Ledger& ledger) {
    has_hung_ = false;
    for (const auto& [call, paths] : ledger.deep())
      for (const Config& path : paths)
        if (has_hung_ || overflows(path)) break;
  }

  /// The same for loops.
  void loop(const Ledger& ledger) {
    for (const auto& [jump, paths] : ledger.loops())
      for (const Config& path : paths)
        if (loops_forever(path, &path == &paths.front() ? kVariantsInHunt : 1)) break;
  }

  /// Induction takes what a handler throws again for caught, so that is none of its obligations.
  void add(const Ledger::Origin& origin, report::Defect confirmed) {
    all_.failing.insert(origin.first.value_or(origin.site));
    verdict::Confirmed& failure = all_.confirmed.emplace_back();
    // Without an obligation it completes no proof, which could hide a call that is no refusal.
    if (!shared_refusals_.contains(origin.site)) {
      if (!origin.first) failure.expression = obligation_at(origin.site);
      if (!confirmed.kept.is_emptiness_open) failure.instruction = instruction_of(confirmed);
    }
    failure.defect = std::move(confirmed);
  }

  Defects take() { return std::move(all_); }

 private:
  report::Defect defect(const Site& site, const Config& path) {
    report::Defect d = described(site, path);
    const report::JavaView* view = explored_.places.java();
    auto input = desk_.input_of(view ? with_typed_contents(*view, desk_.solver(), path) : path);
    if (!input) {
      all_.is_late |= task_.budget().is_expired();
      d.unconfirmed = all_.is_late ? "no time was left to find an input that takes the path"
                                   : "the solver found no input that takes the path";
      return d;
    }
    if (auto other = for_real_functions(site, *input, path)) {
      input = std::move(other);
      d.condition = {"the input is this counterexample"};
      d.whole_condition.clear();
      d.graph.clear();
      d.decisions.clear();
    }
    explain(d, *input, path);
    replay(d, site, *input, path.steps + kMoreSteps);
    if (syntax::keeps_invariants(program_) && d.unconfirmed.empty())
      add_kept_facts(d, site, *input, path);
    if (const std::string& dropped = task_.target.contracts.dropped_assumption;
        d.unconfirmed.empty() && !dropped.empty())
      d.unconfirmed = fmt::format(
          "the clause at {} is not checked, and may forbid this counterexample", dropped);
    if (d.unconfirmed.empty() && view != nullptr &&
        view->names().casts_to_further_bounds.contains(site.where))
      d.unconfirmed = "the object lacks a bound of its type variable, so javac rejects this input";
    // A JVM has no implied invariant.
    if (d.unconfirmed.empty() && java_.machine != nullptr && d.kept.implied.empty()) {
      const jvm::Ending end = replay_in_java(d, site);
      if (!d.unconfirmed.empty()) d.unconfirmed += parting(program_, end, *input);
    }
    if (!d.is_on_jvm && java::has_other_order(program_, *input))
      d.unconfirmed = java::kNeedsOtherOrder;
    if (!d.unconfirmed.empty() || d.is_on_jvm) return d;
    if (std::ranges::any_of(d.scenario.given, clears_reference))
      d.unconfirmed = "it assumes that the garbage collector clears a weak or soft reference";
    if (const std::string function =
            invented_function(task_.target, *input, path.steps + kMoreSteps);
        !function.empty())
      d.unconfirmed =
          fmt::format("it assumes a result of {}, which only a JVM can confirm", function);
    return d;
  }

  void add_kept_facts(report::Defect& d, const Site& site, const semantics::InputHeap& input,
                      const Config& path) {
    d.kept.needs_inner_fields = needs_inner_fields(program_, input, path.steps + kMoreSteps);
    if (!roles_) roles_ = task_.target.front_end()->roles();
    if (d.kind == OutcomeKind::null_dereference && java_of(task_.target)) {
      std::vector arguments =
          null_elements_at(program_, *roles_, site.where, input, path.steps + kMoreSteps,
                           [&] { return explored_.kept.inputs_of_throw(desk_, site.where); });
      if (arguments.empty()) return;
      d.kept.refusal = kNullArgument;
      // A proof excuses the calls in which such an argument is null, so it must be the only cause.
      if (arguments.size() > 1) shared_refusals_.insert(site);
      if (d.cause) d.cause->null_arguments = std::move(arguments);
      return;
    }
    if (site.kind != OutcomeKind::exception || is_error_class(program_, path.outcome().of)) return;
    Refusal refusal = refusal_in(task_, *roles_, site.where, input, path.steps + kMoreSteps,
                                 [&] { return explored_.kept.inputs_of_throw(desk_, site.where); });
    d.kept.refusal = refusal.reason;
    d.kept.is_emptiness_open = refusal.is_emptiness_open;
    d.kept.other_input = refusal.other_input;
    all_.deferred.merge(refusal.deferred);
    if (refusal.reason.empty() && task_.budget().is_expired()) {
      all_.is_late = true;
      d.unconfirmed = "no time was left to tell whether the throw refuses an empty structure";
    }
    if (refusal.is_shared) shared_refusals_.insert(site);
  }

  /// The assertion has failed after an exception, which is a defect too. A run without the assertion has it.
  void add_throw_before(const Config& path) {
    const auto input = desk_.input_of(path);
    if (!input) return;
    programs::Target plain = task_.target;
    plain.program = syntax::without_keeping(std::move(plain.program));
    const task::Task run{
        plain, {.mode = {semantics::PolicyName::concrete, "concrete"}}, {}, task_.deadline, *input};
    task::Reporter silent({}, 1);
    Java java = java_;
    java.on_confirmed = {};
    const CheckedMethod found = check_method(run, java, {.ignored = explored_.ignored}, silent);
    for (verdict::Confirmed failure : found.table.confirmed()) {
      const semantics::Thrown& thrown = *semantics::thrown_before_invariant(program_, path.kont);
      failure.defect.condition = {"the input is this counterexample"};
      if (all_.failing.insert({thrown.kind, thrown.at}).second)
        all_.confirmed.push_back(std::move(failure));
    }
  }

  /// The solver may have chosen results of Math that the functions do not have on its input.
  std::optional<semantics::InputHeap> for_real_functions(const Site& site,
                                                         const semantics::InputHeap& input,
                                                         const Config& path) const {
    if (inexact_functions(task_.target).empty() ||
        contradiction(program_, input, site, path.steps + kMoreSteps).empty())
      return {};
    return with_other_numbers(task_.target, input, site, path.steps);
  }

  /// A defect that the hunt does not want is told as it is, without a replay.
  bool is_passed_over(const Site& site, const Config& path) {
    const auto input = desk_.any_input_of(path);
    if (!input) return true;
    report::Defect d = described(site, path);
    explain(d, *input, path);
    if (java_.hunt->is_wanted(d)) return false;
    all_.confirmed.push_back({std::move(d)});
    return true;
  }

  void explain(report::Defect& d, const semantics::InputHeap& input, const Config& path) {
    fails_on(d, input);
    const report::JavaView* view = explored_.places.java();
    if (syntax::is_kept(program_, path.outcome().where)) return explain_kept(d, path);
    lead(d, input, path);
    if (view == nullptr) return;
    d.cause = blame::cause_of(*view, view->names(), input, path);
    d.scenario.outcome = {
        java::Outcome::Kind::throws,
        jvm::thrown_by(path.outcome().kind, program_, view->names(), path.outcome().of)};
    if (const auto raised =
            is_rethrown_ ? blame::first_raised(program_, input, path) : std::nullopt)
      move_to(*raised, d);
  }

  /// The failure is the method's as a whole, so its cause has no stack. Its own assertion comes first in the scenario.
  void explain_kept(report::Defect& d, const Config& path) const {
    const std::string& method = syntax::invariant_call(program_, path.outcome().where).method;
    if (syntax::implied_by(method)) d.kept.implied = method;
    if (explored_.places.java() == nullptr) return;
    d.cause = {.thrown = "java/lang/AssertionError"};
    if (!d.kept.implied.empty()) return d.scenario.kept.clear();
    d.scenario.outcome = {java::Outcome::Kind::throws, "java.lang.AssertionError"};
    const auto& assertions = program_.keeping.assertions;
    const auto own = d.scenario.kept.begin() +
                     (std::ranges::find(assertions, path.outcome().where) - assertions.begin());
    std::iter_swap(d.scenario.kept.begin(), own);
  }

  /// What a handler throws again is a defect of the expression that threw it first.
  void move_to(const blame::Raised& raised, report::Defect& d) const {
    d.cause->rethrow = {title(d), d.where.stable_text()};
    d.kind = raised.kind;
    if (d.kind != OutcomeKind::exception) d.exception.clear();
    const auto& stack = raised.stack;
    const auto own = std::ranges::find_if(
        stack, [&](const auto& a) { return explored_.places.java()->is_users(a.at); });
    if (own == stack.end()) return;
    d.where = explored_.place_of(own->at);
    const auto in_source = std::ranges::find_if(
        stack.begin(), own, [&](const auto& a) { return explored_.place_of(a.at).line != 0; });
    d.thrown_at.reset();
    if (in_source != own) d.thrown_at = explored_.place_of(in_source->at);
  }

  /// A hunt shows neither conditions nor decisions.
  report::PathFinding finding_of(const Config& path) {
    if (java_.hunt == nullptr) return desk_.describe(path);
    report::PathFinding found;
    found.outcome = path.outcome().kind;
    if (found.outcome == OutcomeKind::exception)
      found.exception = explored_.places.java()->type(path.outcome().of);
    return found;
  }

  void add_whole_condition(report::Defect& d, const Config& path) {
    const auto is_shortened = [](const std::string& text) {
      return text.find("...") != std::string::npos;
    };
    if (std::ranges::none_of(d.condition, is_shortened)) return;
    report::PathFinding whole = desk_.describe(path, report::Formulas::whole);
    if (!whole.graph) return;
    d.whole_condition = std::move(whole.condition);
    d.graph = report::json_text(*whole.graph);
  }

  report::Defect described(const Site& site, const Config& path) {
    const report::PathFinding found = finding_of(path);
    report::Defect d{.kind = found.outcome,
                     .exception = found.exception,
                     .where = explored_.place_of(site.where),
                     .entry = entry_,
                     .call = {},
                     .condition = report::closed_condition(found),
                     .input = {},
                     .heap = {},
                     .decisions = found.decisions,
                     .replayed_on = {},
                     .unconfirmed = {},
                     .values = {},
                     .refused = {}};
    // The steps inside a clause are those of the code that was generated for it.
    std::erase_if(d.decisions, [&](const report::Decision& step) {
      return task::as_written(task_.target, step.where).text != step.where.text;
    });
    if (java_.hunt == nullptr) add_whole_condition(d, path);
    d.library_fields = found.library_fields;
    d.call = d.entry;
    if (java_.hunt == nullptr)
      d.call += fmt::format("({})", fmt::join(parameters(found.heap), ", "));
    return d;
  }

  void fails_on(report::Defect& d, const semantics::InputHeap& input) {
    if (const report::JavaView* view = explored_.places.java())
      d.scenario = java::scenario_of(*view, input);
    d.input = report::describe(explored_.places, input);
    const std::string values = report::in_one_line(*d.input);
    if (!values.empty()) d.call += " with " + values;
    d.heap = d.input->java ? d.input->java->picture : drawn(task_, input);
  }

  /// What fails in a library is shown where the user's code led there.
  void lead(report::Defect& d, const semantics::InputHeap& input, const Config& path) const {
    const auto call = report::library_call(explored_.places.source(), path, [&] { return input; });
    if (!call) return;
    d.thrown_at = d.where;
    d.where = explored_.place_of(*call);
  }

  /// The defect that a cut path has if it goes on without an end.
  report::Defect without_end(const Site& site, const Config& path,
                             const semantics::InputHeap& input,
                             const std::vector<explore::Active>& stack) {
    report::Defect d = described(site, path);
    d.kind = site.kind;
    d.condition = {"the input is this counterexample"};
    d.graph.clear();
    fails_on(d, input);
    d.replayed_on = "the concrete machine";
    d.cause = blame::cause_at(*explored_.places.java(), input, stack);
    d.cause->null_arguments = blame::null_arguments(program_, path);
    d.scenario.outcome = {java::Outcome::Kind::never_ends};
    if (site.kind == OutcomeKind::exception) {
      d.exception = "StackOverflowError";
      d.scenario.outcome = {java::Outcome::Kind::throws, "java.lang.StackOverflowError"};
    }
    return d;
  }

  std::vector<semantics::InputHeap> variants_of(const Config& path, std::size_t most) {
    const auto input = java_.hunt != nullptr ? desk_.any_input_of(path) : desk_.input_of(path);
    if (!input) return {};
    if (java_.hunt == nullptr) return small_ones(program_, *input, kSmall);
    std::vector<semantics::InputHeap> all = small_ones(program_, *input, kSmallInHunt);
    all.resize(std::min(all.size(), most));
    return all;
  }

  /// A recursion over collections takes too many steps to fill the stack of the concrete machine; there a JVM decides alone.
  bool overflows(const Config& path) {
    const bool is_hunt = java_.hunt != nullptr;
    const std::uint32_t depth =
        is_hunt ? kSuspectDepth : std::min(kSuspectDepth, task_.bounds.stack);
    const auto stack = from_recursion(blame::active_methods(program_, path, path.outcome().where));
    for (const semantics::InputHeap& one : variants_of(path, kVariantsInHunt)) {
      if (has_hung_) return false;  // the next would as well
      if (java_.patience.is_late()) return false;
      if (has_forged_cycle(*explored_.places.java(), path, one)) continue;
      const auto suspect =
          explore::beyond_stack(program_, one, depth, is_hunt ? kSuspectSteps : kDeepSteps);
      if (!suspect) continue;
      if (!is_hunt && overflowing_.contains(*suspect)) return true;
      const auto call = is_hunt
                            ? std::nullopt
                            : explore::beyond_stack(program_, one, task_.bounds.stack, kDeepSteps);
      if (!call && !is_hunt && !has_small_arguments(one, kSmallInHunt)) continue;
      const Site site{OutcomeKind::exception, call.value_or(stack.front().at)};
      if (all_.failing.contains(site)) {
        overflowing_.insert(*suspect);
        return true;
      }
      report::Defect d = without_end(site, path, one, stack);
      if (is_hunt && !java_.hunt->is_wanted(d)) return true;
      replay_in_java(d, site);
      if (!d.unconfirmed.empty() || (!call && !d.is_on_jvm)) continue;
      all_.overflows.insert(site);
      overflowing_.insert(*suspect);
      add({site}, std::move(d));
      return true;
    }
    return false;
  }

  /// The concrete machine sees the state repeat, and a JVM does not get to the end either.
  bool loops_forever(const Config& path, std::size_t variants) {
    for (const semantics::InputHeap& variant : variants_of(path, variants)) {
      if (java_.patience.is_late()) return false;
      const auto [one, stack] = endless_run(program_, variant, std::min(path.steps, kSuspectSteps));
      if (stack.empty()) continue;
      const Site site{OutcomeKind::cut, stack.front().at};
      report::Defect d = without_end(site, path, one, stack);
      if (all_.failing.contains(site) || !java_.hunt->is_wanted(d)) return true;
      if (java_.machine != nullptr) replay_in_java(d, site);
      if (!d.unconfirmed.empty()) continue;
      add({site}, std::move(d));
      return true;
    }
    return false;
  }

  /// Of a clause in Java a method says what it is, not its parts.
  [[nodiscard]] bool has_values(const Site& site) const {
    return !java_of(task_.target) || site.kind == semantics::OutcomeKind::frame;
  }

  /// A model may leave known values to the JDK's own code, which no symbolic path has asked for.
  void note_deferred(const semantics::InputHeap& input, std::uint64_t most_steps) {
    if (deferred_in(task_.target).empty()) return;
    explore::run_concretely(program_, input, most_steps, [&](const Config& end) {
      if (deferred_in(task_.target).contains(end.outcome().where))
        all_.deferred.insert(end.outcome().where);
    });
  }

  /// Callees that were run by their contract run by their code then.
  void replay(report::Defect& d, const Site& site, const semantics::InputHeap& input,
              std::uint64_t most_steps) {
    d.replayed_on = "the concrete machine";
    if (syntax::is_kept(program_, site.where) && !task_.target.code) {
      d.kept.breakage = breakage_of(explored_.places, input, site.where, most_steps);
      if (d.kept.breakage) return;
    }
    if (!task_.target.code) {
      d.unconfirmed = contradiction(program_, input, site, most_steps);
      if (!d.unconfirmed.empty()) note_deferred(input, most_steps);
      if (has_values(site)) d.values = values_at(explored_.places, input, site, most_steps);
      return;
    }
    const syntax::Program& code = *task_.target.code;
    const auto same = report::resolve(code, *d.input);
    d.unconfirmed =
        same ? contradiction_of_code(code, program_, same.value(), site, most_steps) : same.error();
    if (!d.unconfirmed.empty())
      d.unconfirmed =
          "the contracts of callees admit it, but their code does not: " + d.unconfirmed;
    else if (has_values(site))
      d.values = values_at({code, java_of(task_.target)}, same.value(), site, most_steps);
  }

  jvm::Ending replay_in_java(report::Defect& d, const Site& site) {
    const std::string& thrown = d.scenario.outcome.exception;
    const bool never_ends =
        d.kept.breakage && d.kept.breakage->how == report::Breakage::How::never_ends;
    const auto at_most = d.is_endless_loop() || never_ends ? kForEndlessLoop : java_.at_most;
    java::Scenario call = d.scenario;
    // A failure of the method itself often leaves the invariant broken, whose assertion would hide it.
    if (!syntax::is_kept(program_, site.where)) call.kept.clear();
    jvm::Ending end = java_.machine->run(call, *java_of(task_.target), at_most, java_.patience);
    d.refused = end.refused;
    has_moved_keys_ = end.has_moved_keys;
    has_hung_ = end.kind == jvm::Ending::Kind::timed_out;
    if (end.kind == jvm::Ending::Kind::absent || end.kind == jvm::Ending::Kind::no_cage) {
      // The concrete machine has reproduced it. A machine that cannot run a JVM must not turn that into a pass.
      const bool is_absent = end.kind == jvm::Ending::Kind::absent;
      d.why_no_jvm = (is_absent ? "no Java virtual machine: " : "no sandbox for a JVM: ") + end.why;
      if (!is_absent) d.why_no_jvm += " (--replay trusted runs it without one)";
      d.replayed_on += "; " + d.why_no_jvm;
    } else if (d.is_endless_loop()
                   ? has_hung_
                   : (never_ends && has_hung_) || jvm::shows(end, thrown, program_, site.where)) {
      d.is_on_jvm = true;
      d.replayed_on += " and a Java virtual machine";
    } else {
      d.unconfirmed = "on a Java virtual machine " + jvm::worded(end);
    }
    return end;
  }

  /// The roots of a picture are the receiver and the parameters, with the source's names.
  std::vector<std::string> parameters(const report::HeapPicture& heap) const {
    std::vector<std::string> names;
    const std::size_t first = program_.has_this() ? 1 : 0;
    for (std::size_t i = 0; i < program_[program_.entry].parameters.size(); ++i)
      names.push_back(heap.roots[first + i].name);
    return names;
  }

  const Explored& explored_;
  const task::Task& task_;
  const syntax::Program& program_;
  const std::string entry_;
  task::Desk& desk_;
  const Java& java_;
  Defects all_{};
  std::set<syntax::ExprId> overflowing_{};  // the calls that begin a confirmed overflow
  std::set<Site> shared_refusals_;
  std::optional<syntax::Roles> roles_;              // with --keeps
  bool is_rethrown_ = false;                        // the paths that are being confirmed
  bool has_hung_ = false, has_moved_keys_ = false;  // the last replay in Java
};

}  // namespace

report::PlaceInSource Explored::place_of(syntax::ExprId at) const {
  return task::as_written(task.target, places[at]);
}

std::optional<report::Defect> confirmed_at_once(const Explored& explored, const Java& java,
                                                const Ledger::Origin& origin, const Config& path) {
  // A replay that hangs must not take the time of the search. It gets its turn afterwards.
  Java brief = java;
  brief.at_most = std::min(java.at_most, kForEarlyReplay);
  Confirmer confirmer(explored, brief);
  confirmer.confirm(origin, {path});
  Defects found = confirmer.take();
  if (found.confirmed.empty()) return {};
  return std::move(found.confirmed.front().defect);
}

Defects defects_of(const Explored& explored, const Java& java, Recursions recursions,
                   EarlyDefects early) {
  Confirmer confirmer(explored, java);
  for (const auto& [origin, paths] : explored.ledger.failures())
    if (const auto known = early.find(origin); known != early.end())
      confirmer.add(origin, std::move(known->second));
    else
      confirmer.confirm(origin, paths);
  confirmer.endless_invariants();
  const bool is_driver = java.hunt != nullptr && java.hunt->is_driver;
  if (java.machine != nullptr && recursions == Recursions::tried && (is_driver || !java.hunt))
    confirmer.overflow(explored.ledger);
  if (is_driver) confirmer.loop(explored.ledger);
  return confirmer.take();
}

}  // namespace heapsum::check
