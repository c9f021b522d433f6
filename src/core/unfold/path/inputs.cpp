// SPDX-License-Identifier: Apache-2.0
// From a completed path to a concrete input, and from a concrete input to facts.
#include <algorithm>

#include <heapsum/base/match.hpp>
#include <heapsum/semantics/deferred.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "path/completion.hpp"
#include "path/session.hpp"

namespace heapsum::unfold {
namespace {

using semantics::InputHeap;
using semantics::InputValue;
using semantics::Location;
using syntax::ClassId;
using syntax::FieldSlot;

Expr given_object(Session& s, std::size_t i) {
  return s.mirror.object(semantics::deferred::label_of(Location::input(i)));
}

/// Returns what a simple input has there, the most wanted first.
Exprs wishes_for(Logic& logic, const Expr& value, syntax::Type type) {
  constexpr std::int64_t kSmall = 9, kReadable = 999;
  const auto is_within = [&](std::int64_t least, std::int64_t most) {
    return logic.both(logic.at_most(logic.number(least), value),
                      logic.at_most(value, logic.number(most)));
  };
  const Expr is_default = logic.same(value, logic.default_of(type));
  if (type.is_number())
    return {is_within(-kReadable, kReadable), is_within(0, 10 * kSmall + kSmall),
            is_within(0, kSmall)};
  if (type.kind != syntax::Type::Kind::object) return {is_default};
  Exprs classes{is_default};
  for (const ClassId of : logic.program[type.of].concrete)
    classes.push_back(logic.has_tag(value, of, guard::Kind::Origin::input));
  return {logic.any(classes), is_default};
}

/// Leaves the facts with a model under the assumptions, in which most wishes hold.
Answer simplify(Session& s, Exprs assumptions) {
  const syntax::Program& program = s.logic.program;
  std::vector<std::pair<Expr, syntax::Type>> values;
  for (std::size_t i = 1; i < s.mirror.roots().size(); ++i)
    values.emplace_back(s.mirror.roots()[i],
                        program[program.entry].parameters[i - 1].type.resolved);
  for (const Expr& read : s.calls.reads()) values.emplace_back(read, s.logic.field_of(read)->type);
  std::vector<Exprs> by_rank;
  for (const auto& [value, type] : values) {
    if (type.is_reference() && !program.constants.empty()) {
      Exprs cases{
          s.logic.negated(s.logic.has_tag(value, *program.string, guard::Kind::Origin::constant))};
      for (std::size_t i = 0; i < program.constants.size(); ++i)
        cases.push_back(
            s.logic.same(value, given_object(s, semantics::first_constant(program) + i)));
      s.facts.add(s.logic.any(cases));
    }
    // The completion has decided the links.
    if (s.calls.subtree_at(value) != nullptr) continue;
    const Exprs wishes = wishes_for(s.logic, value, type);
    by_rank.resize(std::max(by_rank.size(), wishes.size()));
    for (std::size_t rank = 0; rank < wishes.size(); ++rank)
      s.facts.add(s.logic.implies(by_rank[rank].emplace_back(s.logic.fresh(s.logic.yes.get_sort())),
                                  wishes[rank]));
  }
  for (Exprs& wishes : by_rank)
    while (!wishes.empty()) {
      Exprs all = assumptions;
      all.insert(all.end(), wishes.begin(), wishes.end());
      const Answer answer = s.facts.check(all);
      if (answer == Answer::sat) assumptions = all;
      if (answer != Answer::unsat) break;
      const Exprs literals = s.facts.core();
      const ExprSet core(literals.begin(), literals.end());
      if (std::erase_if(wishes, [&](const Expr& wish) { return core.contains(wish); }) == 0)
        return answer;
    }
  return s.facts.check(assumptions);
}

class InputReader {
 public:
  explicit InputReader(Session& session)
      : s_(session),
        program_(session.logic.program),
        model_(session.facts.model()),
        heap_(semantics::default_input_heap(program_)) {
    for (const Expr& read : s_.calls.reads())
      contents_[value(read.arg(0))].emplace(s_.logic.field_of(read)->number, value(read));
  }

  InputHeap read() && {
    for (std::size_t i = 0; i < heap_.objects.size(); ++i)
      objects_.emplace(places_.emplace_back(value(given_object(s_, i))), i);
    for (std::size_t i = 0; i < heap_.arguments.size(); ++i)
      if (!program_[program_.entry].parameters[i].type.resolved.is_floating())
        heap_.arguments[i] = input_value(value(s_.mirror.roots()[i + 1]));
    for (std::size_t i = 0; i < heap_.objects.size(); ++i)
      if (semantics::constant_at(program_, i) == nullptr) fill(i);
    return std::move(heap_);
  }

 private:
  [[nodiscard]] Expr value(const Expr& e) const { return model_.eval(e, true); }

  InputValue input_value(const Expr& v) {
    if (v.is_bool()) return is(v, s_.logic.yes);
    if (v.is_int()) return v.get_numeral_int64();
    if (is(v, value(s_.logic.null))) return semantics::NullValue{};
    const auto [at, is_new] = objects_.emplace(v, heap_.objects.size());
    if (is_new) {
      places_.push_back(v);
      heap_.objects.push_back(semantics::default_object(program_, class_of(v)));
    }
    return semantics::ObjectIndex(at->second);
  }

  [[nodiscard]] ClassId class_of(const Expr& object) const {
    for (std::size_t i = 0; i < program_.classes.size(); ++i)
      if (is(value(s_.logic.has_tag(object, ClassId(i), guard::Kind::Origin::input)), s_.logic.yes))
        return ClassId(i);
    HS_CHECK(false);
  }

  void fill(std::size_t i) {
    const ClassId of = heap_.objects[i].of;
    const Expr holder = places_[i];
    for (std::size_t f = 0; f < heap_.objects[i].fields.size(); ++f) {
      if (!syntax::has_slot(program_, of, FieldSlot(f))) continue;
      const Field& field = s_.logic.field(of, FieldSlot(f));
      const auto& known = contents_[holder];
      const auto content = known.find(field.number);
      const InputValue v = content != known.end() && !field.type.is_floating()
                               ? input_value(content->second)
                               : semantics::default_input(field.type);
      heap_.objects[i].fields[f] = v;
      if (f == syntax::kLength.index() && syntax::is_array(program_, of))
        heap_.objects[i].fields.resize(1 + static_cast<std::size_t>(std::get<std::int64_t>(v)));
    }
  }

  Session& s_;
  const syntax::Program& program_;
  z3::model model_;
  InputHeap heap_;
  ExprMap<std::map<std::size_t, Expr>> contents_;  // by holder, and by the number of the field
  ExprMap<std::size_t> objects_;
  Exprs places_;  // by index
};

/// States the whole input, and returns the constant of each object.
Exprs pin(Session& s, const InputHeap& input) {
  const syntax::Program& program = s.logic.program;
  Exprs objects;
  z3::expr_vector distinct(s.logic.context());
  for (std::size_t i = 0; i < input.objects.size(); ++i) {
    const bool is_given = i < semantics::given_inputs(program);
    objects.push_back(is_given ? given_object(s, i) : s.logic.fresh(s.logic.null.get_sort()));
    distinct.push_back(objects.back());
    if (!is_given)
      s.facts.add(s.logic.has_tag(objects[i], input.objects[i].of, guard::Kind::Origin::input));
  }
  if (distinct.size() > 1) s.facts.add(z3::distinct(distinct));
  const auto term_of = [&](const InputValue& v) {
    return std::visit(match{[&](semantics::NullValue) { return s.logic.null; },
                            [&](semantics::ObjectIndex i) { return objects[i.index()]; },
                            [&](bool b) { return s.logic.truth(b); },
                            [&](std::int64_t n) { return s.logic.number(n); }},
                      v);
  };
  for (std::size_t i = 0; i < input.arguments.size(); ++i)
    s.facts.add(s.logic.same(s.mirror.roots()[i + 1], term_of(input.arguments[i])));
  for (std::size_t i = 0; i < input.objects.size(); ++i)
    for (std::size_t f = 0; f < input.objects[i].fields.size(); ++f)
      if (syntax::has_slot(program, input.objects[i].of, FieldSlot(f)))
        s.facts.add(s.logic.same(
            s.logic.content(s.logic.field(input.objects[i].of, FieldSlot(f)), objects[i]),
            term_of(input.objects[i].fields[f])));
  return objects;
}

}  // namespace

std::optional<InputHeap> completed_input(Session& session, std::optional<std::size_t> most) {
  Completion completion(session, Completion::Depth::to_the_end);
  const auto input_of = [&](const Completion& done) -> std::optional<InputHeap> {
    if (simplify(session, done.assumptions()) != Answer::sat) return std::nullopt;
    return InputReader(session).read();
  };
  const Answer answer = completion.run(most);
  if (answer == Answer::sat) return input_of(completion);
  if (answer == Answer::unsat || most || session.rechecks.all().empty() ||
      !syntax::keeps_invariants(session.logic.program))
    return std::nullopt;
  // The calls on the changed heap have been unfolded without an end, as on a ring. The replay of the input decides.
  Completion rest(session, Completion::Depth::of_input);
  return rest.run() == Answer::sat ? input_of(rest) : std::nullopt;
}

Answer takes_input(Session& session, const InputHeap& input,
                   const std::pair<semantics::Value, semantics::Value>& results) {
  Completion completion(session, Completion::Depth::to_the_end);
  const Exprs objects = pin(session, input);
  const auto term_of = [&](const semantics::Value& v, bool is_concrete) -> Expr {
    if (const auto* f = std::get_if<guard::Formula>(&v)) return session.mirror.image(*f);
    if (const auto* n = std::get_if<guard::NumberTerm>(&v)) return session.mirror.image(*n);
    const auto* r = std::get_if<semantics::Reference>(&v);
    if (r == nullptr) return session.logic.null;
    const Location l = r->location();
    if (l.is_symbolic()) return session.mirror.reference(static_cast<guard::TermId>(l.index()));
    return is_concrete && l.is_input() ? objects[l.index()]
                                       : session.mirror.object(semantics::deferred::label_of(l));
  };
  const Answer answer = completion.run();
  if (answer != Answer::sat) return answer;
  const Expr symbolic = term_of(results.first, false), concrete = term_of(results.second, true);
  if (!z3::eq(symbolic.get_sort(), concrete.get_sort())) return Answer::unsat;
  const Answer differs =
      session.facts.admits(session.logic.negated(session.logic.same(symbolic, concrete)));
  return differs == Answer::unknown ? differs
         : differs == Answer::sat   ? Answer::unsat
                                    : Answer::sat;
}

}  // namespace heapsum::unfold
