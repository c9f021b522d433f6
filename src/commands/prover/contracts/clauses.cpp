// SPDX-License-Identifier: Apache-2.0
// The evaluator's rules for contracts: quantifiers, sums, old arrays and frames.
#include <algorithm>
#include <span>
#include <utility>

#include "evaluator/evaluator.hpp"

namespace heapsum::prover {

/// Returns nothing if the method's code has to be evaluated.
std::optional<Value> Evaluator::by_rule(State& s, ExprId at, syntax::MethodId method,
                                        const std::vector<Value>& v) {
  const programs::ContractPrimitives& known = rules_.primitives;
  if (method == known.loop_head) pass_cut(s);
  if (method == known.each && known.test_at)
    return quantified(s, {s, at, *known.test_at, v[1].term, v[2].term, v[3], v[4].term});
  if (method == known.total && known.value_at) {
    const Term sum = t_.fresh({false, kLongs}, m_.now());
    const Term value = t_.choice(t_.at_most(v[1].term, v[2].term), sum, kZero);
    return quantified(s, {s, at, *known.value_at, v[1].term, v[2].term, v[3], value});
  }
  if (std::ranges::count(known.snapshots, method) == 0) return {};
  return snapshot(s, at, program_[method].result.resolved.of, v[1]);
}

Value Evaluator::body_at(State& s, const Quantifier& q, Term index) {
  m_.paths.assume(s, t_.between(q.first, index, q.last));
  const std::size_t outer = std::exchange(quantifier_depth_, stack_.size());
  const Value result = activate(s, q.at, q.body, {{}, q.function, {index}});
  quantifier_depth_ = outer;
  return result;
}

/// Either the body fails or has the other truth value at some witness, or the whole range passes. Each index sees the same heap
/// only if the body writes no older object.
std::optional<Value> Evaluator::quantified(State& s, Quantifier q) {
  const Mark before = mark();
  const Time time = m_.tick();
  const Term passes = t_.fresh(kBool, time), witness = t_.fresh({false, kInts}, time);
  State stopped = s;
  m_.paths.assume(stopped, t_.no(passes));
  quantifiers_.note_index(stopped, witness);
  const Value found = body_at(stopped, q, witness);
  for (const Effects::Written& w : std::span(m_.effects.written).subspan(before.effects.written))
    if (m_.objects.is_older(w.object.term, time) != kFalse) {
      undo(before);
      return {};
    }
  m_.paths.assume(s, passes);
  q.state = s;
  quantifiers_.add(q);
  if (!t_[q.value].sort.is_bool) return Value{q.value};
  if (!stopped.is_dead) m_.paths.assume(stopped, t_.no(t_.equal(found.term, q.value)));
  Value result{kTrue};
  m_.paths.join(s, result, std::move(stopped), {kFalse});
  return result;
}

/// Houdini has ended, so a body with a loop or a recursion gives no fact.
Term Evaluator::returns_at(const Quantifier& q, Term index, Term value) {
  Mark before = mark();
  State s = q.state;
  const Value found = body_at(s, q, index);
  Term returns = s.is_dead ? kFalse : t_.both(m_.paths.reached(s), t_.equal(found.term, value));
  for (const Evaluation::Reached& r : std::span(result_.obligations).subspan(before.obligations))
    if (r.obligation.kind == OutcomeKind::unsupported) returns = t_.either(returns, r.when);
  if (result_.loops.size() > before.loops || result_.recursions.size() > before.recursions)
    returns = kTrue;
  else
    before.quantifiers = quantifiers_.mark();
  undo(before);
  return returns;
}

/// A copy of an array of references has the class of its original, which a new object here cannot have.
std::optional<Value> Evaluator::snapshot(State& s, ExprId at, syntax::ClassId of, Value array) {
  const syntax::Type element = syntax::element_type(program_, of);
  if (element.is_reference()) return {};
  if (!is_object(s, array, at)) return Value{};
  const ColumnId column = m_.elements(element);
  const Value copy = m_.allocate_array(s, of, m_.length_of(array.term));
  m_.fill(s, {column, copy, {}}, [this, logs = s.logs, column, array](Term index) {
    return std::pair(kTrue, m_.heap.read(logs, {column, array, index}));
  });
  return copy;
}

Term Evaluator::exempts(const State& s, const syntax::Exempt& x, const Cell& cell) {
  using enum syntax::HeapPart;
  if (m_.heap[cell.column].is_indexed != (x.part == element || x.part == elements)) return kFalse;
  if (x.of_class && x.part != field) return kFalse;
  const std::size_t slot = x.object_slot.index();
  if (x.part == field) {
    const syntax::ClassId in = x.of_class ? program_.statics.value() : variable_types()[slot].of;
    if (m_.column(m_.field(in, x.slot)) != cell.column) return kFalse;
  }
  const Term is_it = t_.equal((x.of_class ? statics_ : s.variables[slot]).term, cell.object.term);
  if (x.part != element) return is_it;
  return t_.both(is_it, t_.equal(s.variables[x.index_slot.index()].term, cell.index));
}

/// Returns the claim of a lemma: each write of an input in the column is exempt, in whatever iteration or activation it happens.
/// Only a location that the input determines is the same at each write as it is here.
Term Evaluator::writes_only_exempt(const State& s, const syntax::Unchanged& e, ColumnId column) {
  if (result_.loops.empty() && result_.recursions.empty()) return kFalse;
  const auto varies = [&](syntax::LocalSlot slot) {
    return t_[s.variables[slot.index()].term].time > 0;
  };
  std::vector<syntax::Exempt> fixed = e.except;
  std::erase_if(fixed, [&](const syntax::Exempt& x) {
    return !x.of_class &&
           (varies(x.object_slot) || (x.part == syntax::HeapPart::element && varies(x.index_slot)));
  });
  Evaluation::Lemma lemma{t_.fresh(kBool, m_.now()), kFalse};
  for (const Effects::Written& w : m_.effects.written) {
    if (w.column != column || w.when == kFalse) continue;
    const Cell cell{column, w.object,
                    w.index != kNoTerm ? w.index : t_.fresh({false, kSizes}, m_.now())};
    Term is_outside = t_.both(w.when, t_.less(kZero, w.object.term));
    for (const syntax::Exempt& x : fixed)
      is_outside = t_.both(is_outside, t_.no(exempts(s, x, cell)));
    lemma.broken = t_.either(lemma.broken, is_outside);
  }
  result_.lemmas.push_back(lemma);
  return lemma.claim;
}

/// It is true if in each column an arbitrary cell is exempt or as in the input, or if each write is exempt. Otherwise it may have
/// either value.
Value Evaluator::of(State& s, ExprId, const syntax::Unchanged& e) {
  // In a loop or a recursion, code that is not yet evaluated may have written more.
  if (nest_ != 0) return {t_.fresh(kBool, m_.now())};
  std::map<ColumnId, Kinds> written;
  for (const Effects::Written& w : m_.effects.written)
    written[w.column] = m_.objects.joined(written[w.column], w.object.kinds);
  Term all = kTrue;
  for (const auto& [column, kinds] : written) {
    const Kinds inputs = m_.objects.only(kinds, Source::input);
    if (inputs == Kinds{} || m_.heap[column].is_ghost) continue;
    const Value object{t_.fresh({false, {1, kLastInput}}, m_.now()), inputs};
    const Cell cell{column, object,
                    m_.heap[column].is_indexed ? t_.fresh({false, kSizes}, m_.now()) : kZero};
    const Term before = m_.heap.read(Logs{}, cell).term;
    Term is_kept = t_.equal(before, m_.heap.read(s.logs, cell).term);
    for (const syntax::Exempt& x : e.except) is_kept = t_.either(is_kept, exempts(s, x, cell));
    is_kept = t_.either(is_kept, writes_only_exempt(s, e, column));
    all = t_.both(all, t_.implies(m_.objects.is_among(object.term, inputs), is_kept));
  }
  return {t_.either(all, t_.fresh(kBool, m_.now()))};
}

}  // namespace heapsum::prover
