// SPDX-License-Identifier: Apache-2.0
// The evaluator's part in the proof by positions: loops, and the generated methods whose meaning is simpler than their code.
#include <algorithm>
#include <ranges>

#include <heapsum/syntax/keeping.hpp>

#include "evaluator.hpp"
#include "positions/counters.hpp"
#include "positions/tail_calls.hpp"

namespace heapsum::prover {

namespace {

/// A skipped printer leaves its builder as it was, so no other code may look into one.
bool may_skip_printers(const syntax::Program& program, const syntax::Roles& roles) {
  const syntax::CallGraph code(program,
                               {.is_left_out = [&](const syntax::Invoke&, syntax::MethodId m) {
                                 return roles.printers.contains(m);
                               }});
  return std::ranges::none_of(code.reached(program[program.entry].body), [&](syntax::MethodId m) {
    return roles.builders.contains(program[m].owner);
  });
}

}  // namespace

ByPositions& Evaluator::use_positions(const SizeTask& task) {
  numbers_.know_small_quotients();
  if (task.has_lawful_elements) m_.objects.leave_out_covariant(task.roles.values);
  positions_.emplace(task, m_, numbers_, meter_).has_printers =
      may_skip_printers(program_, task.roles);
  return *positions_;
}

std::string Evaluator::name_of_field(ColumnId column) const {
  if (const auto field = m_.field_of(column))
    return positions_->task.name_of_field({field->of, field->slot});
  return m_.heap[column].is_ghost ? "" : "an element";
}

/// What stays open becomes an obligation, which holds if the loop is never reached.
void Evaluator::closed_loop(State entry, ExprId head, const Body& body) {
  ByPositions& p = *positions_;
  ProvedLoop proved{"is inside another loop"};
  if (!std::exchange(p.is_in_loop, true)) {
    const Mark before = mark();
    const std::size_t tests = p.tests.size();
    const auto run = [&](State s) {
      iterate(s, body, Until::head);
      return s;
    };
    const auto drop = [&] {
      undo(before);
      p.tests.resize(tests);
    };
    const auto trial = [&](State s) {
      s = run(std::move(s));
      drop();
      return s;
    };
    const std::vector names(std::from_range, program_[stack_.back().method].local_names |
                                                 std::views::transform(p.task.name_of_variable));
    using enum LoopToProve::Role;
    proved = p.loops.prove({{entry, variable_types(), trial, m_.tick()},
                            p.is_assuming ? of_assumed_invariant
                            : asserted_   ? of_asserted_invariant
                                          : of_method,
                            names,
                            std::bind_front(&Evaluator::name_of_field, this),
                            run,
                            drop,
                            p.endless.has_value()});
    if (p.endless) p.endless = proved.endless;
    p.is_in_loop = false;
    if (!program_[stack_.back().method].is_library) p.sentences.try_emplace(head, proved.sentences);
  }
  if (proved.obstacle.empty()) return;
  p.obstacles[head] = proved.obstacle;
  refuse(entry, {kTrue, "a loop"}, head);
}

/// An implied invariant marks the nodes only to end on a cycle. Without its marks it goes round for ever, which counts as true for
/// one about keys, and as false for one about the shape.
Value Evaluator::tail_loop(State& s, ExprId first_call) {
  ByPositions& p = *positions_;
  const Target again{Target::Is::label, first_call}, out{Target::Is::end, first_call};
  const ExprId body = program_[stack_.back().method].body;
  const std::size_t from = flights_.size();
  const Logs logs = s.logs;
  if (p.implied && p.implied != syntax::Implied::tree) p.endless.emplace();
  loop(s, body, [&](State& x) {
    const std::size_t inside = flights_.size();
    const Value v = eval(x, body);
    if (p.implied) x.logs = logs;
    fly(x, out, v);
    land(x, inside, again);
    if (p.implied) x.logs = logs;
  });
  if (std::optional<State> endless = std::exchange(p.endless, {})) fly(*endless, out, {kTrue});
  return land(s, from, out);
}

/// The depth of a checker's own recursion does not count, so its tail calls are jumps.
std::optional<Value> Evaluator::in_invariant(State& s, ExprId at, syntax::MethodId method,
                                             const std::vector<Value>& values) {
  ByPositions& p = *positions_;
  if (const auto kind = syntax::implied_by(program_[method]); kind && !p.implied) {
    p.implied = kind;
    const Value holds = activate(s, at, method, values);
    p.implied.reset();
    return holds;
  }
  if (p.implied && syntax::only_clears_marks(program_[method])) return Value{kTrue};
  const auto [calls, is_new] = p.tail_calls.try_emplace(method);
  if (is_new) calls->second = tail_calls_of(program_, method);
  if (stack_.back().method != method || !calls->second.contains(at)) return {};
  s.variables = values;
  s.variables.resize(program_[method].locals);
  return fly(s, {Target::Is::label, *calls->second.begin()});
}

void Evaluator::note_assumed(const State& s, ExprId assumption) {
  const syntax::Invoke& call = syntax::invariant_call(program_, assumption);
  if (s.is_dead || (call.of_class && call.arguments.size() != 1)) return;
  const ExprId operand = call.of_class ? call.arguments[0] : call.object;
  const Mark before = mark();
  State copy = s;
  const Value object = eval(copy, operand);
  undo(before);
  if (!copy.is_dead && program_[operand].type.kind == syntax::Type::Kind::object)
    bound_counters(copy, object, program_[operand].type.of, positions_->shared);
}

void Evaluator::note_test(const State& s, ExprId at) {
  if (positions_ && asserted_ && !program_[stack_.back().method].is_library && is_in_source(at))
    positions_->tests.emplace_back(at, m_.paths.reached(s));
}

std::optional<Value> Evaluator::by_role(State& s, ExprId at, syntax::MethodId method,
                                        const std::vector<Value>& values) {
  ByPositions& p = *positions_;
  const syntax::Roles& roles = p.task.roles;
  const syntax::Method& callee = program_[method];
  if (const auto value =
          p.is_assuming || asserted_ ? in_invariant(s, at, method, values) : std::nullopt)
    return value;
  // Its ghost fields only relate its facts to those of later reads, so without its writes less is assumed.
  if (p.is_in_loop && roles.facts.contains(method)) {
    const Logs before = s.logs;
    const Value result = activate(s, at, method, values);
    s.logs = before;
    return result;
  }
  if (const auto sign = roles.signs.find(method); sign != roles.signs.end()) {
    const auto [symbol, is_new] = p.signs.try_emplace(method);
    if (is_new)
      symbol->second =
          t_.declare({false, sign->second < 0 ? Range{INT32_MIN, -1} : Range{1, INT32_MAX}});
    return Value{t_.apply(symbol->second, {values[1].term})};
  }
  const syntax::Type result = callee.result.resolved;
  if (!p.has_printers || !roles.printers.contains(method) || values[0].term == kNoTerm)
    return on_set(s, method, values);
  if (result.kind != syntax::Type::Kind::object) return Value{kTrue};
  if (roles.builders.contains(result.of)) return values[0];
  const Value string = m_.any(result, m_.objects.kinds({{result.of, Source::input}}), m_.tick());
  m_.paths.assume(s, t_.no(t_.equal(string.term, kZero)));
  return string;
}

/// The private set of an invariant compares its members by identity, so it is a mark on each of them, and a count.
std::optional<Value> Evaluator::on_set(State& s, syntax::MethodId method,
                                       const std::vector<Value>& values) {
  using enum syntax::Roles::OnSet;
  ByPositions& p = *positions_;
  const auto role = p.task.roles.on_sets.find(method);
  const bool is_size = p.task.roles.set_sizes.contains(method);
  if (!is_size && (role == p.task.roles.on_sets.end() || role->second == constructs)) return {};
  if (!p.sets)
    p.sets = {
        m_.heap.add(
            {.sort = kBool, .is_indexed = true, .is_ghost = true, .index = reference_in(kLongs)}),
        m_.heap.add({.sort = {false, kInts}, .is_ghost = true})};
  const Cell size{p.sets->second, values[1]};
  if (is_size) return m_.load(s, size);
  const Cell member{p.sets->first, values[1], values[2].term};
  const Value was_there = m_.load(s, member);
  if (role->second == contains) return was_there;
  return branch(
      s, was_there.term, [](State&) { return Value{kFalse}; },
      [&](State& x) {
        m_.heap.write(x.logs, member, {kTrue});
        m_.heap.write(x.logs, size,
                      {t_.wrapped(t_.sum(m_.load(x, size).term, t_.number(1)), kInts)});
        return Value{kTrue};
      });
}

}  // namespace heapsum::prover
