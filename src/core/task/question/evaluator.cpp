// SPDX-License-Identifier: Apache-2.0
#include "evaluator.hpp"

#include <algorithm>
#include <utility>

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::task {
namespace {

using semantics::Config;
using semantics::OutcomeKind;
using semantics::Value;

/// Stands in for a value that does not exist.
Value placeholder(syntax::Type type) {
  if (type.is_number()) return semantics::literal(type, 0);
  if (type.is_reference()) return semantics::Reference{};
  return guard::no();
}

/// Appends what the state has returned, and whether it has.
void append_result(const Config& ended, syntax::Type type, std::vector<Value>& values) {
  const bool has_returned = ended.outcome().kind == OutcomeKind::returned;
  values.push_back(has_returned ? ended.outcome().value : placeholder(type));
  values.emplace_back(guard::constant(has_returned));
}

std::string_view why_unfinished(const semantics::Outcome& outcome) {
  using enum semantics::Bound;
  if (outcome.kind == OutcomeKind::unsupported) return kOpenByCode;
  if (outcome.kind != OutcomeKind::cut) return {};
  return outcome.bound == calls || outcome.bound == iterations
             ? "--unwind cut the evaluation of the expression"
             : "a bound cut the evaluation of the expression";
}

std::vector<Value> values_of(const semantics::Environment& env, const syntax::Method& m) {
  std::vector<Value> all;
  for (std::size_t i = 0; i <= m.parameters.size(); ++i) all.push_back(env[syntax::LocalSlot(i)]);
  return all;
}

}  // namespace

void Evaluation::note_gaps(const Config& ended) {
  meets_heap_bound |= !ended.heaps_left_out.is_false();
  if (open_because.empty()) open_because = why_unfinished(ended.outcome());
}

void Evaluation::note_gaps(const explore::Result& result) {
  meets_heap_bound |= result.heaps_left_out;
  if (result.stop != explore::Stop::finished && !holds_in) open_because = kOpenByLimit;
}

Evaluator::Evaluator(const Task& task, Desk& desk, const semantics::Bounds& bounds)
    : program_(task.explored_program()),
      question_(task.target.question.value()),
      desk_(desk),
      budget_(desk.budget()),
      keep_(desk.keep()),
      machine_(program_, task.settings.mode.policy, bounds, desk.terms(), desk.solver()),
      of_lengths_(solver::make_chain(desk.terms(), {.limits = {solver::kBriefEffort, budget_}})) {
  budget_.max_paths.reset();
}

semantics::Machine& Evaluator::stopping_machine() {
  if (stopping_machine_) return *stopping_machine_;
  syntax::Program& program = stopping_program_.emplace(program_);
  syntax::ExprId& body = program.methods[question_.method.index()].body;
  program.exprs.push_back({syntax::Unsupported{}, program[body].where, program[body].type});
  body = syntax::ExprId(program.exprs.size() - 1);
  return stopping_machine_.emplace(program, machine_.policy_name(), machine_.bounds(),
                                   desk_.terms(), desk_.solver());
}

bool Evaluator::is_stopped(const Config& c) const {
  return c.ended() && c.outcome().kind == OutcomeKind::unsupported &&
         c.outcome().where.index() == program_.exprs.size();
}

bool Evaluator::is_call_of_entry(const Config& stopped) const {
  std::size_t callers = 0, checks = 0;
  stopped.kont.each_of_oldest(stopped.kont.depth(), [&](const semantics::Frame& frame) {
    const auto* call = std::get_if<semantics::PopTo>(&frame);
    if (call != nullptr && program_[call->callee].role != syntax::Method::Role::wrapper) ++callers;
    if (std::holds_alternative<semantics::CheckOf>(frame)) ++checks;
  });
  return callers <= 1 && checks == 0;
}

void Evaluator::resume(Config& stopped) const { stopped.eval(program_[question_.method].body); }

Config Evaluator::called(Config c, syntax::MethodId m, const std::vector<Value>& values) const {
  c.kont = {};
  c.env = semantics::Environment(program_[m].locals);
  for (std::size_t i = 0; i < values.size(); ++i) c.env.put(syntax::LocalSlot(i), values[i]);
  c.activations.assign(c.activations.size(), 0);
  c.closed.clear();
  c.eval(program_[m].body);
  return c;
}

void Evaluator::search(semantics::Machine& machine, explore::Frontier& order, Config start,
                       const std::function<void(const Config&)>& on_end, Evaluation& into) {
  const explore::Hooks hooks{
      .on_path = [&](std::uint64_t, const Config& c) { on_end(c); },
      .on_progress = {},
      .is_enough = [&](const explore::Result&) { return into.holds_in.has_value(); }};
  into.note_gaps(explore::explore(machine, order, {std::move(start)}, budget_, hooks));
}

/// The facts about numbers in a path are the bounds on lengths.
bool Evaluator::is_forced_by_lengths(const guard::Path& path, guard::Formula test) {
  if (of_lengths_->ask(path, !test).answer == guard::Answer::sat) return false;
  guard::Path unbounded;
  for (const guard::PathNode* node : path.after(0))
    if (!node->is_fact || !desk_.terms().has_numbers(node->conjunct))
      unbounded = unbounded.with(node->conjunct, path.model());
  return of_lengths_->ask(unbounded, !test).may_hold();
}

/// Says what keeps an evaluation, which began after so many events, from having its result for all inputs of its state.
std::string_view Evaluator::why_open(const Config& ended, std::size_t events) {
  if (const std::string_view why = why_unfinished(ended.outcome()); !why.empty()) return why;
  if (ended.arrays_left_out.is_false()) return {};
  const auto rests_on_lengths = [&](const semantics::Event& e) {
    return e.forced && !e.implied.is_constant() && desk_.terms().has_numbers(e.implied) &&
           is_forced_by_lengths(ended.path, e.implied);
  };
  return std::ranges::any_of(ended.history.events_after(events), rests_on_lengths)
             ? "--max-array-length leaves out inputs for which it may hold"
             : "";
}

std::vector<Evaluator::Begun> Evaluator::with_old_values(Begun start, Evaluation& gaps) {
  std::vector<Begun> all{std::move(start)};
  for (const syntax::MethodId m : question_.old_values) {
    for (const auto& [before, known] : std::exchange(all, {})) {
      const auto on_end = [&](const Config& after) {
        if (after.outcome().kind == OutcomeKind::excluded) return;
        EntryValues values = *known;
        append_result(after, program_[m].result.resolved, values.old);
        if (values.open_because.empty())
          values.open_because = why_open(after, before.history.size());
        Config& state =
            all.emplace_back(after, std::make_shared<const EntryValues>(std::move(values))).state;
        state.control = before.control;
        state.env = before.env;
        state.kont = before.kont;
        state.activations = before.activations;
        state.closed = before.closed;
      };
      search(machine_, *explore::depth_first(), called(before, m, known->arguments), on_end, gaps);
    }
  }
  return all;
}

std::vector<Evaluator::Begun> Evaluator::begin(Config stopped, Evaluation& gaps) {
  // Java's wrappers choose the receiver of a constructor, and replace arguments by the constants that they stand for.
  const syntax::Method& method = program_[question_.method];
  EntryValues values{program_.is_from_class_files() ? values_of(stopped.env, method)
                                                    : *stopped.roots};
  values.arguments.resize(method.parameters.size() + 1);
  resume(stopped);
  return with_old_values({std::move(stopped), std::make_shared<const EntryValues>(values)}, gaps);
}

void Evaluator::test(const Config& ended, const EntryValuesPtr& values, Evaluation& into) {
  if (values) return test_with(ended, *values, into);
  const syntax::Method& method = program_[question_.method];
  if (program_.is_from_class_files() && program_.entry != question_.method) {
    into.open_because = "the path ends before the method begins";
    return;
  }
  EntryValues roots{*ended.roots};
  roots.arguments.resize(method.parameters.size() + 1);
  if (question_.old_values.empty()) return test_with(ended, roots, into);
  for (const auto& [state, old] :
       with_old_values({ended, std::make_shared<const EntryValues>(roots)}, into))
    if (!into.holds_in) test_with(state, *old, into);
}

void Evaluator::test_with(Config ended, const EntryValues& values, Evaluation& into) {
  std::vector<Value> all = values.arguments;
  if (question_.takes_result)
    append_result(ended, program_[question_.method].result.resolved, all);
  else
    all.emplace_back(guard::constant(ended.outcome().kind == OutcomeKind::returned));
  all.append_range(values.old);
  const auto on_end = [&, events = ended.history.size()](std::uint64_t, const Config& c) {
    const auto* truth = std::get_if<guard::Formula>(&c.outcome().value);
    if (c.outcome().kind != OutcomeKind::returned || truth == nullptr || !truth->is_true()) {
      if (into.open_because.empty()) into.open_because = why_open(c, events);
    } else if (c.is_unsure()) {
      into.open_because = kOpenBySolver;
    } else if (!into.holds_in) {
      into.holds_in = c;
    }
  };
  const explore::Hooks hooks{
      .on_path = on_end,
      .on_progress = {},
      .keep = keep_,
      .is_enough = [&](const explore::Result&) { return into.holds_in.has_value(); }};
  const explore::Result result =
      explore::explore(machine_, {called(std::move(ended), question_.test, all)}, budget_, hooks);
  into.note_gaps(result);
  if (into.open_because.empty()) into.open_because = values.open_because;
}

}  // namespace heapsum::task
