// SPDX-License-Identifier: Apache-2.0
#include "queries/z3_session.hpp"

#include <fmt/format.h>

#include <heapsum/report/smt_terms.hpp>
#include <heapsum/solver/z3_solvers.hpp>
#include <heapsum/solver/z3_steps.hpp>

#include "queries/linear_integers.hpp"
#include "queries/model_input.hpp"

namespace heapsum::certify {
namespace {

constexpr std::uint64_t kZ3StepsOfWork = 2;

}  // namespace

Z3Session::Z3Session(Vocabulary& vocabulary, Numbers numbers, Depths depths, const Budget& budget,
                     std::uint64_t work_of_query)
    : AssertionStack(vocabulary),
      numbers_(numbers),
      depths_(depths),
      solver_(solver::Z3Solvers::incremental(context_)),
      references_(context_.uninterpreted_sort("Ref")),
      classes_(context_.uninterpreted_sort("Class")),
      watch_([budget] { return budget.is_over(); }, [this] { context_.interrupt(); }) {
  // Bit vectors decide most of the queries on which linear integers take long.
  constexpr std::uint64_t kLinearShare = 8;
  const std::uint64_t work =
      numbers == Numbers::linear ? 1 + work_of_query / kLinearShare : work_of_query;
  solver_.set("rlimit", static_cast<unsigned>(kZ3StepsOfWork * work));
  // Both are faster than the defaults on many small queries.
  if (numbers == Numbers::ordered) solver_.set("relevancy", 0U);
  if (numbers != Numbers::exact) solver_.set("arith.solver", 2U);
  z3::expr_vector all(context_);
  all.push_back(class_named(""));
  for (const auto& [name, of] : words().classes_by_name()) all.push_back(class_named(name));
  solver_.add(distinct(all));
}

guard::Answer Z3Session::check(std::span<const Term> formulas) {
  if (address_space_left() < solver::kRoomForQuery) throw std::bad_alloc();
  watch_.begin();
  move_to(formulas);
  const z3::check_result answer = solver_.check();
  watch_.end();
  if (answer == z3::unknown) return guard::Answer::unknown;
  return answer == z3::sat ? guard::Answer::sat : guard::Answer::unsat;
}

std::uint64_t Z3Session::take_work() {
  const std::uint64_t before = std::exchange(steps_, solver::z3_steps(solver_));
  return (steps_ - std::min(before, steps_)) / kZ3StepsOfWork;
}

void Z3Session::define(Term t) {
  const Node& n = words().terms[t];
  if (!translated_.contains(t)) translate(t);
  if (numbers_ != Numbers::linear || n.sort != Sort::number || is_float(n.type) ||
      n.kind == Kind::literal || n.kind == Kind::cases)
    return;
  std::vector<z3::expr> operands;
  operands.reserve(n.operands.size());
  for (const Term operand : n.operands) operands.push_back(translated_.at(operand));
  solver_.add(linear_meaning(words().terms, t, translated_.at(t), operands));
}

void Z3Session::translate(Term t) {
  const Node& n = words().terms[t];
  const bool is_name =
      t == kNull || n.kind == Kind::parameter || n.kind == Kind::object || is_opaque(t);
  z3::expr_vector operands(context_);
  if (!is_name)
    for (const Term operand : n.operands) operands.push_back(translated_.at(operand));
  translated_.emplace(t, is_name ? context_.constant(('t' + std::to_string(t)).c_str(), sort_of(n))
                                 : applied(n, operands));
}

z3::sort Z3Session::sort_of(const Node& n) {
  if (n.sort != Sort::number) return n.sort == Sort::truth ? context_.bool_sort() : references_;
  if (numbers_ != Numbers::exact) return context_.int_sort();
  if (n.type == guard::NumberType::float32) return context_.fpa_sort<32>();
  if (n.type == guard::NumberType::float64) return context_.fpa_sort<64>();
  return context_.bv_sort(n.type == guard::NumberType::int64 ? 64 : 32);
}

z3::expr Z3Session::class_named(const std::string& name) {
  return context_.constant(report::smt::class_symbol(name).c_str(), classes_);
}

z3::expr Z3Session::applied(const Node& n, const z3::expr_vector& x) {
  switch (n.kind) {
    case Kind::truth:
    case Kind::falsity: return context_.bool_val(n.kind == Kind::truth);
    case Kind::literal:
      if (numbers_ != Numbers::exact) return context_.int_val(n.value);
      return is_float(n.type) ? as_exported(n, x) : context_.bv_val(n.value, sort_of(n).bv_size());
    case Kind::field:
    case Kind::element: {
      const std::string name = report::smt::field_function(n) + '/' + std::to_string(n.value);
      return context_.function(name.c_str(), references_, sort_of(n))(x);
    }
    case Kind::has_class:
      return context_.function("class-of", references_, classes_)(x) == class_named(n.name);
    case Kind::negation: return !x[0];
    case Kind::conjunction: return mk_and(x);
    case Kind::disjunction: return mk_or(x);
    case Kind::cases: return ite(x[0], x[1], x[2]);
    case Kind::same: return {context_, Z3_mk_eq(context_, x[0], x[1])};
    case Kind::equal:
    case Kind::less:
    case Kind::operation: return numbers_ == Numbers::exact ? as_exported(n, x) : as_ordered(n, x);
    case Kind::null:
    case Kind::parameter:
    case Kind::object: break;
  }
  HS_CHECK(false);
}

z3::expr Z3Session::as_ordered(const Node& n, const z3::expr_vector& x) {
  const guard::NumberType width = words().terms.width(n.operands[0]);
  if (n.kind == Kind::less && !is_float(width)) return x[0] < x[1];
  const std::string name = fmt::format("{} {} {}", operator_of(n), word_of(width), type_of(n));
  const std::vector domain(x.size(), context_.int_sort());
  return context_.function(name.c_str(), x.size(), domain.data(), sort_of(n))(x);
}

/// Z3 parses the export's text of each operation once. So the engine's own translation of numbers plays no part.
z3::expr Z3Session::as_exported(const Node& n, const z3::expr_vector& x) {
  std::string text = "(declare-fun holds (" + report::smt::sort(n) + ") Bool)";
  std::vector<std::string> names;
  z3::expr_vector holes(context_);
  for (const Term operand : n.operands) {
    const Node& of = words().terms[operand];
    names.push_back('x' + std::to_string(names.size()));
    holes.push_back(context_.constant(names.back().c_str(), sort_of(of)));
    text += "(declare-const " + names.back() + ' ' + report::smt::sort(of) + ')';
  }
  text += "(assert (holds " + smt_text(words().terms, n, names) + "))";
  if (!parsed_.contains(text)) parsed_.emplace(text, context_.parse_string(text.c_str())[0].arg(0));
  return parsed_.at(text).substitute(holes, x);
}

std::int64_t Z3Session::value_in(const z3::model& model, Term t) {
  const Node& n = words().terms[t];
  const z3::expr v = model.eval(translated_.at(t), true);
  if (n.sort == Sort::reference) return v.id();
  if (n.sort == Sort::truth) return v.is_true() ? 1 : 0;
  if (is_float(n.type) && Z3_fpa_is_numeral_nan(context_, v)) return with_one_nan(n.type, -1);
  const z3::expr bits =
      is_float(n.type) ? z3::expr(context_, Z3_mk_fpa_to_ieee_bv(context_, v)).simplify() : v;
  const auto number = static_cast<std::int64_t>(bits.get_numeral_uint64());
  return width_of(n.type) == guard::NumberType::int32 ? static_cast<std::int32_t>(number) : number;
}

semantics::InputHeap Z3Session::input() {
  const z3::model model = solver_.get_model();
  return input_of_model(words(), defined(), [&](Term t) { return value_in(model, t); });
}

}  // namespace heapsum::certify
