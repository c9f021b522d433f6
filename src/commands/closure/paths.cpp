// SPDX-License-Identifier: Apache-2.0
#include "paths.hpp"

#include <fmt/format.h>

#include <heapsum/jvm/thrown.hpp>
#include <heapsum/lower/origin.hpp>

#include "numbers.hpp"

namespace heapsum::closure {

using semantics::OutcomeKind;
using semantics::PopTo;
using semantics::Thrown;

namespace {

constexpr task::Work kMostWorkOfCall = 400'000;
constexpr std::uint64_t kStepsInTurn = 256, kStepsOfPath = 20;
constexpr int kLargestLeastLength = 40;

std::optional<FieldSlot> static_field_in(const syntax::Node& node) {
  if (const auto* e = std::get_if<syntax::ReadField>(&node); e && e->of_class) return e->slot;
  if (const auto* e = std::get_if<syntax::WriteField>(&node); e && e->of_class) return e->slot;
  return {};
}

/// Returns the call of the innermost class initializer that runs, or null.
const PopTo* initialiser_in(const syntax::Program& program, const semantics::Config& c) {
  return std::get_if<PopTo>(c.kont.newest_where([&](const semantics::Frame& k) {
    const auto* call = std::get_if<PopTo>(&k);
    return call != nullptr &&
           lower::role_by_name(program[call->callee].name) == lower::MethodRole::initialiser;
  }));
}

/// The innermost call is of a class initializer.
bool is_in_initialiser(const syntax::Program& program, const semantics::Config& c) {
  const PopTo* call = initialiser_in(program, c);
  return call != nullptr &&
         call == std::get_if<PopTo>(c.kont.newest_where(
                     [](const semantics::Frame& k) { return std::holds_alternative<PopTo>(k); }));
}

/// The menu has no parameters, so an input is a value of the environment.
bool has_input(const semantics::Config& c) {
  return c.inputs.ints.size() + c.inputs.bools.size() + c.inputs.references.size() > 0;
}

}  // namespace

std::vector<Run> Paths::of_call(Run from, ExprId item, std::vector<Value> operands) {
  operands.insert(operands.begin(), Reference{});
  from.config.kont.push(semantics::ArgumentOf{item, std::move(operands)});
  from.config.yields(NumberTerm());
  const task::Work most = world_.work() + kMostWorkOfCall;
  std::vector<Run> ended;
  for (pending_.push_back(std::move(from)); !pending_.empty();) {
    Run run = std::move(pending_.back());
    pending_.pop_back();
    world_.count_steps(kStepsOfPath);
    for (std::uint64_t n = 0; !run.config.ended() && !run.obstacle; ++n) {
      step(run);
      if (n % kStepsInTurn != 0 || world_.work() < most) continue;
      run.give_up(Rule::only_size_cuts, "takes too much work for one call");
      run.is_endless = true;
      pending_.clear();
    }
    if (!run.obstacle) judge_end(run);
    if (run.obstacle || run.config.outcome().kind != OutcomeKind::infeasible)
      ended.push_back(std::move(run));
  }
  return ended;
}

void Paths::step(Run& run) {
  semantics::Config& c = run.config;
  world_.count_steps(1);
  if (has_input(c)) {
    run.obstacle = {.rule = Rule::arguments_are_symbolic,
                    .why =
                        "depends on the environment, such as the clock, a random number or an "
                        "identity hash",
                    .is_out_of_scope = true};
    return;
  }
  if (const auto* e = std::get_if<semantics::Eval>(&c.control)) {
    if (const auto* made = std::get_if<syntax::New>(&world_.program()[e->expr].node))
      note_allocation(run, made->of);
    note_expression(run, e->expr);
  }
  const bool was_thrown = std::holds_alternative<Thrown>(c.control);
  const auto note = [&](Run& side) {
    if (const auto* thrown = std::get_if<Thrown>(&side.config.control); thrown && !was_thrown)
      note_throw(side, *thrown);
  };
  const auto* result = std::get_if<semantics::Return>(&c.control);
  if (result == nullptr || c.kont.empty() ||
      !(opaque_.take(run, result->value) || choose_length(run, result->value)))
    world_.machine().step(c, forks_);
  for (; !forks_.empty(); forks_.pop_back()) {
    pending_.emplace_back(run).config = std::move(forks_.back());
    note(pending_.back());
  }
  note(run);
}

/// A state has no array of unknown length. Returns false if the machine is to take the step.
bool Paths::choose_length(Run& run, const Value& value) {
  const auto* k = std::get_if<semantics::OperandOf>(&run.config.kont.top());
  const auto* length = std::get_if<NumberTerm>(&value);
  if (k == nullptr || length == nullptr || length->is_literal() ||
      !world_.surface().is_trusting() ||
      !std::holds_alternative<syntax::NewArray>(world_.program()[k->at].node))
    return false;
  guard::Terms& terms = world_.terms();
  std::vector<semantics::Config> sides;
  int longest = -1;
  // A class may raise a small capacity to its own least one.
  for (int n = -1; n <= kChosenLength || (longest < 0 && n <= kLargestLeastLength); ++n) {
    const Formula holds =
        n < 0 ? terms.less(*length, NumberTerm()) : terms.equal(*length, NumberTerm::literal(n));
    if (holds.is_false()) continue;
    const guard::Verdict found = world_.machine().oracle().ask(run.config.path, holds);
    if (found.answer == guard::Answer::unsat) continue;
    if (found.answer != guard::Answer::sat) return false;
    sides.emplace_back(run.config).path = run.config.path.with(holds, found.model);
    sides.back().yields(NumberTerm::literal(n));
    longest = n;
  }
  if (longest < 0) return false;
  longest = std::max(longest, kChosenLength);
  const bool is_cut =
      world_.may_hold(run.config.path, terms.less(NumberTerm::literal(longest), *length));
  // No caller has chosen such a length, so the machine cuts it, which is an obstacle.
  if (is_cut && depends_on_counter(terms, run, *length)) return false;
  has_cut_lengths_ |= is_cut;
  has_raised_lengths_ |= is_cut && longest > kChosenLength;
  if (has_cut_lengths_) coverage_.bound_all_calls();
  forks_ = std::move(sides);
  run.config.ends({.kind = OutcomeKind::infeasible});
  return true;
}

/// The objects of the JDK's initializers become constants, which no state counts anyway.
void Paths::note_allocation(Run& run, ClassId of) {
  const PopTo* call = initialiser_in(world_.program(), run.config);
  if (call == nullptr || world_.facts(world_.program()[call->callee].owner).is_jdks) return;
  const World::Tables::key_type table{of, call->callee};
  world_.note_table(table, ++run.tables[table]);
}

void Paths::note_expression(Run& run, ExprId at) {
  const syntax::Program& program = world_.program();
  if (const auto* call =
          run.config.kont.empty() ? nullptr : std::get_if<PopTo>(&run.config.kont.top());
      call != nullptr && program[call->callee].body == at)
    coverage_.enter(run, call->callee);
  if (world_.surface().is_trusting() && coverage_.is_new_write(run, at))
    run.new_writes.push_back(at);
  if (coverage_.has(at)) return;
  const auto slot = static_field_in(program[at].node);
  // Each use of List.of initializes the salt, but only the code that reads it depends on it.
  const auto salt = slot ? world_.facts(*slot).salt : StaticFacts::Salt::none;
  if (salt == StaticFacts::Salt::seed) {
    run.config.yields(literal_of(guard::NumberType::int64, 0));
    return;
  }
  if (salt == StaticFacts::Salt::order && !is_in_initialiser(program, run.config))
    return run.give_up(Rule::arguments_are_symbolic, "depends on the order of a hash table");
  if (slot && world_.facts(*slot).can_change) coverage_.bound_all_calls();
  if (slot && world_.facts(*slot).is_exposed)
    return run.give_up(Rule::every_writer_runs,
                       fmt::format("uses the static field {}, which other code can change",
                                   world_.facts(*slot).name));
  coverage_.add(run, at);
}

/// A run-time error gets its object where it is caught, which is the next one that the run allocates.
void Paths::note_throw(Run& run, const Thrown& thrown) {
  const semantics::Config& c = run.config;
  const bool has_object = thrown.object.location().is_object();
  const Location object =
      has_object ? thrown.object.location() : Location::made(c.heap.made_count());
  const auto first = std::ranges::find(run.raises, object, &Raise::object);
  run.raises.push_back(has_object && first != run.raises.end() ? *first
                                                               : Raise{thrown, c.kont, object});
  if (thrown.kind == OutcomeKind::array_store)
    run.give_up(Rule::arguments_are_symbolic, "depends on the class of an object that it stores");
  if (initialiser_in(world_.program(), c) != nullptr)
    run.give_up(Rule::held_objects_are_state, "runs a class initializer that throws");
}

void Paths::judge_end(Run& run) {
  const semantics::Config& c = run.config;
  const semantics::Outcome& end = c.outcome();
  const syntax::Program& program = world_.program();
  const auto stop = [&](std::string_view why) {
    const std::uint32_t line = world_.line_of(end.where);
    const std::string file = program.source.file_at(program[end.where].where.begin);
    run.give_up(Rule::only_size_cuts,
                line == 0 ? std::string(why) : fmt::format("{} at {}:{}", why, file, line));
  };
  if (c.is_unsure())
    return run.give_up(Rule::only_size_cuts, "has a branch that the solver did not decide");
  if (end.kind == OutcomeKind::returned || end.kind == OutcomeKind::infeasible) return;
  if (end.kind == OutcomeKind::unsupported) return stop("reaches unsupported code");
  run.is_endless = end.kind == OutcomeKind::cut && end.bound != semantics::Bound::lengths;
  if (end.kind == OutcomeKind::cut)
    return stop(end.bound == semantics::Bound::lengths ? "allocates an array of unbounded length"
                                                       : "loops or recurses for too long");
  // A failed assertion ends the path on the spot. Without a handler, that is the state which the caller gets.
  const auto is_handler = [](const semantics::Frame& k) {
    return std::holds_alternative<semantics::TryOf>(k);
  };
  if (end.kind == OutcomeKind::assertion_failure && !c.kont.empty() &&
      c.kont.newest_where(is_handler) == nullptr)
    return note_throw(run, {end.kind, end.where});
  if (end.kind == OutcomeKind::excluded || !c.kont.empty() || run.raises.empty())
    stop("ends at an assumption or a contract");
}

report::Cause Paths::cause_of(const Run& run) {
  const syntax::Program& program = world_.program();
  const Raise& raise = run.raises.back();
  report::Cause cause;
  ExprId at = raise.thrown.at;
  raise.stack.each_of_oldest(raise.stack.depth(), [&](const semantics::Frame& frame) {
    const auto* call = std::get_if<PopTo>(&frame);
    if (call == nullptr) return;
    const syntax::Method& m = program[call->callee];
    const ClassFacts& owner = world_.facts(m.owner);
    if (!owner.name.empty() && !owner.is_lambda && m.owner != program.entry_owner) {
      cause.stack.push_back({owner.name, m.name, world_.line_of(at)});
      const auto& offsets = world_.names().instructions;
      if (const auto found = offsets.find(at); found != offsets.end())
        cause.stack.back().instruction = found->second;
    }
    at = call->call;
  });
  const semantics::Outcome& end = run.config.outcome();
  cause.thrown = jvm::thrown_by(end.kind, program, world_.names(), end.of);
  std::ranges::replace(cause.thrown, '.', '/');
  cause.is_by_throw = raise.thrown.kind == OutcomeKind::exception;
  return cause;
}

}  // namespace heapsum::closure
