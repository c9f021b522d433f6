// SPDX-License-Identifier: Apache-2.0
#include "evaluator.hpp"

#include <span>
#include <utility>

#include <heapsum/syntax/children.hpp>

namespace heapsum::prover {

namespace {

// The objects of the input that have numbers of their own. Those of Javalite's string constants follow.
constexpr Wide kReceiver = 1, kStatics = 2;

}  // namespace

Evaluator::Evaluator(const syntax::Program& program, const lower::JavaNames* java, Meter& meter,
                     EarlyInitialisers& early, Rules rules)
    : program_(program),
      rules_(std::move(rules)),
      meter_(meter),
      early_(early),
      m_(program, meter,
         java != nullptr ? library_classes(program, *java) : std::set<syntax::ClassId>{}) {
  if (java == nullptr) return;
  library_.emplace(m_, *java);
  origin_ =
      m_.heap.add({.sort = {false, kSizes}, .is_ghost = true, .use = Column::Use::bookkeeping});
}

Value Evaluator::of(State&, ExprId at, const syntax::Text& e) {
  const Value string =
      m_.objects.constant(kStatics + 1 + e.constant, {program_[at].type.of, Source::input});
  const Term length = t_.number(program_.constants[e.constant].length);
  t_.add_fact(string.term, {t_.equal(m_.length_of(string.term), length)});
  return string;
}

void Evaluator::run(ExitRule rule) {
  exit_rule_ = rule;
  const syntax::Method& entry = program_[program_.entry];
  State s{.is_dead = false, .variables = std::vector<Value>(entry.locals)};
  if (const auto statics = program_.statics)
    statics_ = m_.objects.constant(kStatics, {*statics, Source::input});
  if (program_.has_this())
    s.variables[0] = m_.objects.constant(kReceiver, {program_.entry_owner, Source::input});
  for (std::size_t i = 0; i < entry.parameters.size(); ++i) {
    const syntax::Type type = entry.parameters[i].type.resolved;
    s.variables[i + 1] = m_.any(type, m_.objects.inputs(type), 0);
    if (library_) library_->note_parameter(s.variables[i + 1]);
  }
  if (positions_) positions_->operands = s.variables;
  stack_.push_back(
      {program_.entry, entry.body, program_.has_this() ? s.variables[0].term : kNoTerm});
  result_.value = run_entry(s);
  HS_CHECK(flights_.empty());
  result_.returns = m_.paths.reached(s);
  result_.heap = std::move(s.logs);
}

/// The wrapper of a Java method empties the static fields, and its last step calls the method.
Value Evaluator::run_entry(State& s) {
  const syntax::Method& entry = program_[program_.entry];
  const auto* steps = std::get_if<syntax::Begin>(&program_[entry.body].node);
  const bool is_wrapper = entry.role == syntax::Method::Role::wrapper;
  const bool was_final = std::exchange(early_.is_final, true);
  if (!library_ || !is_wrapper || steps == nullptr || steps->body.empty())
    return eval(s, entry.body);
  for (const ExprId step : std::span(steps->body).first(steps->body.size() - 1)) eval(s, step);
  for (const EarlyInitialisers::Start& start : early_.starts) run_early(s, start);
  early_.is_final = was_final;
  return eval(s, steps->body.back());
}

/// A run may never use the class, so a failure here is no failure of the method. It stays open as a refusal.
void Evaluator::run_early(State& s, const EarlyInitialisers::Start& start) {
  const Mark before = mark();
  State next = s;
  next.variables.assign(program_[start.method].locals, {});
  stack_.push_back({start.method, program_[program_.entry].body});
  watch_.begin();
  eval(next, start.at);
  stack_.pop_back();
  if (next.is_dead || result_.loops.size() > before.loops) watch_.fail();
  if (!watch_.end()) return undo(before);
  for (Evaluation::Reached& r : std::span(result_.obligations).subspan(before.obligations))
    if (std::exchange(r.obligation.kind, OutcomeKind::unsupported) != OutcomeKind::unsupported)
      r.obligation.what = "a class initializer that may fail";
  next.variables = std::move(s.variables);
  s = std::move(next);
}

Evaluator::Mark Evaluator::mark() const {
  return {flights_.size(),      result_.obligations.size(), result_.candidates.size(),
          result_.loops.size(), result_.recursions.size(),  m_.effects.mark(),
          quantifiers_.mark()};
}

void Evaluator::undo(const Mark& m) {
  flights_.resize(m.flights);
  result_.obligations.resize(m.obligations);
  result_.candidates.resize(m.candidates);
  result_.loops.resize(m.loops);
  result_.recursions.resize(m.recursions);
  quantifiers_.undo(m.quantifiers);
  m_.effects.undo(m.effects);
}

void Evaluator::add_candidates(const std::vector<Candidate>& all) {
  for (const Candidate& c : all)
    result_.candidates.push_back({c.active, c.broken, nest_, c.is_measure, {}, c.is_of_region});
}

/// Returns those of the innermost activation, by slot.
const std::vector<syntax::Type>& Evaluator::variable_types() {
  const auto [at, is_new] = types_.try_emplace(stack_.back().method);
  std::vector<syntax::Type>& types = at->second;
  if (!is_new) return types;
  const syntax::Method& method = program_[at->first];
  types.assign(method.locals, {syntax::Type::Kind::never});
  const auto declare = [&](std::size_t slot, syntax::Type type) {
    if (std::exchange(types.at(slot), type).kind != syntax::Type::Kind::never)
      throw GiveUp{"two variables share a slot"};
  };
  declare(0, {syntax::Type::Kind::object, method.owner});
  for (std::size_t i = 0; i < method.parameters.size(); ++i)
    declare(i + 1, method.parameters[i].type.resolved);
  for (std::vector<ExprId> waiting{method.body}; !waiting.empty();) {
    const syntax::Node& node = program_[waiting.back()].node;
    waiting.pop_back();
    if (const auto* let = std::get_if<syntax::Let>(&node))
      declare(let->slot.index(), let->type.resolved);
    if (const auto* attempt = std::get_if<syntax::Try>(&node))
      for (const syntax::Catch& c : attempt->handlers)
        declare(c.slot.index(), {syntax::Type::Kind::object, c.of});
    for (const ExprId part : syntax::children(node)) waiting.push_back(part);
  }
  return types;
}

}  // namespace heapsum::prover
