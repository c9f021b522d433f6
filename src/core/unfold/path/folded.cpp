// SPDX-License-Identifier: Apache-2.0
// The calls that still wait at the end of a path, in the words of the source.
#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/semantics/machine.hpp>

#include "logic/integers.hpp"
#include "path/session.hpp"

namespace heapsum::unfold {
namespace {

class TermPrinter {
 public:
  TermPrinter(Session& session, const Names& names)
      : s_(session), logic_(session.logic), names_(names) {
    const syntax::Program& program = logic_.program;
    words_ = {
        {logic_.null, "null"}, {logic_.self, "this"}, {logic_.yes, "true"}, {logic_.no, "false"}};
    for (std::size_t i = 1; i < s_.mirror.roots().size(); ++i)
      words_.emplace(s_.mirror.roots()[i],
                     names.variable(program[program.entry].parameters[i - 1].name));
    for (const Call& call : s_.calls.all()) {
      callers_.insert(call.guard);
      for (const Expr& result : call.results) results_.emplace(result, &call);
    }
  }

  [[nodiscard]] std::string name_of(const Call& call) const {
    const Recursion& recursion = logic_.plan.recursions[call.recursion];
    return (recursion.loop ? "loop of " : "") + names_.method(recursion.method);
  }

  /// A long term ends in "...".
  std::string text(const Expr& e) {
    constexpr std::size_t kMostParts = 40;
    left_ = kMostParts;
    return part(e);
  }

  std::vector<std::string> arguments_of(const Call& call) {
    const Recursion& recursion = logic_.plan.recursions[call.recursion];
    std::vector<std::string> all;
    for (std::size_t i = 0; i < call.arguments.size(); ++i) {
      const bool is_receiver = recursion.parameters[i].slot.index() == 0;
      if (!is_receiver ||
          (!is(call.arguments[i], logic_.self) && !is(call.arguments[i], logic_.null)) ||
          recursion.root == i)
        all.push_back(text(call.arguments[i]));
    }
    return all;
  }

 private:
  std::string part(const Expr& given) {
    const Expr e = unwrapped(given);
    if (const auto word = words_.find(e); word != words_.end()) return word->second;
    if (std::string digits; e.is_numeral(digits)) return digits;
    if (logic_.field_of(e) != nullptr) return access_path(e);
    if (left_ == 0) return "...";
    --left_;
    if (logic_.boxed_in(e) != nullptr) return part(e.arg(0));
    if (const auto call = results_.find(e); call != results_.end())
      return result_of(*call->second, e);
    if (const auto test = test_of_class(e)) return *test;
    Exprs operands = operands_of(e);
    switch (const Z3_decl_kind kind = kind_of(e)) {
      case Z3_OP_NOT: return negation_of(operands[0]);
      case Z3_OP_UMINUS: return "-" + operand(operands[0]);
      case Z3_OP_ITE: {
        const std::string test = part(operands[0]), first = part(operands[1]);
        return fmt::format("if {} then {} else {}", test, first, part(operands[2]));
      }
      case Z3_OP_UNINTERPRETED: return "...";
      default:
        // That the caller is made goes without saying.
        if (kind == Z3_OP_AND)
          std::erase_if(operands, [&](const Expr& one) { return callers_.contains(one); });
        return joined(operands, e.decl().name().str());
    }
  }

  /// A test of a class has a case for each origin, of which an input has only one.
  std::optional<std::string> test_of_class(const Expr& e) {
    std::vector<std::string> classes;
    const Exprs cases = kind_of(e) == Z3_OP_OR ? operands_of(e) : Exprs{e};
    for (const Expr& one : cases) {
      if (kind_of(one) != Z3_OP_EQ || !logic_.is_tag(one.arg(0)) ||
          !is(one.arg(0), cases[0].arg(0)))
        return std::nullopt;
      for (syntax::ClassId of; of.index() < logic_.program.classes.size(); ++of.value)
        if (is(one, logic_.has_tag(one.arg(0).arg(0), of, guard::Kind::Origin::input)))
          classes.push_back(logic_.program[of].name);
    }
    if (classes.empty()) return "false";
    return fmt::format("{} instanceof {}", operand(cases[0].arg(0).arg(0)),
                       fmt::join(classes, " | "));
  }

  std::string negation_of(const Expr& e) {
    if (kind_of(e) == Z3_OP_EQ && !logic_.is_tag(e.arg(0))) return joined(operands_of(e), "!=");
    return kind_of(e) == Z3_OP_LE ? joined({e.arg(1), e.arg(0)}, "<") : "not " + operand(e);
  }

  std::string joined(const Exprs& operands, const std::string& word) {
    if (operands.size() == 1) return part(operands[0]);
    std::vector<std::string> texts;
    for (const Expr& one : operands) texts.push_back(operand(one));
    return fmt::format("{}", fmt::join(texts, " " + word + " "));
  }

  std::string operand(const Expr& e) {
    const bool is_plain = kind_of(e) == Z3_OP_UNINTERPRETED || e.num_args() == 0;
    return is_plain ? part(e) : "(" + part(e) + ")";
  }

  std::string access_path(Expr e) {
    std::vector<std::string> steps;
    for (const Field* f = nullptr; (f = logic_.field_of(e)) != nullptr; e = e.arg(0))
      steps.push_back(names_.field(f->owner, f->slot));
    if (!is(e, logic_.statics)) steps.push_back(operand(e));
    return fmt::format("{}", fmt::join(steps.rbegin(), steps.rend(), "."));
  }

  std::string result_of(const Call& call, const Expr& result) {
    const Recursion& recursion = logic_.plan.recursions[call.recursion];
    std::string of_call =
        fmt::format("{}({}, ...)", name_of(call), part(call.arguments[recursion.root]));
    for (std::size_t i = 1; i < call.results.size(); ++i)
      if (is(call.results[i], result))
        return fmt::format(
            "{} after {}",
            names_.variable(logic_.program[recursion.method]
                                .local_names[recursion.loop->outputs[i - 1].slot.index()]),
            of_call);
    return of_call;
  }

  Session& s_;
  Logic& logic_;
  const Names& names_;
  ExprMap<std::string> words_;
  ExprMap<const Call*> results_;
  ExprSet callers_;
  std::size_t left_ = 0;
};

/// Returns which of the claims the facts imply, and passes on each model that refutes some.
std::vector<bool> implied(Session& s, const Exprs& claims,
                          const std::function<void(const z3::model&)>& on_model = {}) {
  std::vector<bool> open(claims.size(), true);
  while (true) {
    Exprs all;
    for (std::size_t i = 0; i < claims.size(); ++i)
      if (open[i]) all.push_back(claims[i]);
    if (is(s.logic.all(all), s.logic.yes)) return open;
    const Scope scope(s.facts);
    s.facts.add(s.logic.negated(s.logic.all(all)));
    const Answer answer = s.facts.check();
    if (answer == Answer::unsat) return open;
    if (answer == Answer::unknown) return std::vector(claims.size(), false);
    const z3::model model = s.facts.model();
    if (on_model) on_model(model);
    const std::vector<bool> before = open;
    for (std::size_t i = 0; i < claims.size(); ++i)
      open[i] = open[i] && model.eval(claims[i], true).is_true();
    if (open == before) return std::vector(claims.size(), false);
  }
}

std::vector<FoldedCall> waiting_calls(Session& s, TermPrinter& printer) {
  Logic& logic = s.logic;
  std::vector<const Call*> waiting;
  Exprs are_dead;
  for (const Subtree& subtree : s.calls.subtrees())
    for (const std::size_t i : subtree.waits() ? subtree.calls : std::vector<std::size_t>{}) {
      waiting.push_back(&s.calls.all()[i]);
      are_dead.push_back(logic.negated(logic.any(waiting.back()->sources)));
    }
  std::vector<std::optional<Expr>> values(waiting.size());
  const std::vector<bool> is_dead = implied(s, are_dead, [&](const z3::model& model) {
    for (std::size_t i = 0; i < waiting.size(); ++i)
      if (!values[i] && model.eval(are_dead[i], true).is_false())
        values[i] = model.eval(waiting[i]->results[0], true);
  });
  // For each call: it is made whenever its root is not null, and it has one result.
  Exprs claims;
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    const Recursion& recursion = logic.plan.recursions[waiting[i]->recursion];
    const bool has_value = values[i] && !recursion.loop && !logic.is_reference(*values[i]);
    claims.push_back(
        is_dead[i] ? logic.yes
                   : logic.implies(are_dead[i],
                                   logic.same(waiting[i]->arguments[recursion.root], logic.null)));
    claims.push_back(has_value
                         ? logic.either(are_dead[i], logic.same(waiting[i]->results[0], *values[i]))
                         : logic.yes);
    if (!has_value) values[i].reset();
  }
  const std::vector<bool> holds = implied(s, claims);
  std::vector<FoldedCall> all;
  for (std::size_t i = 0; i < waiting.size(); ++i) {
    if (is_dead[i]) continue;
    const std::uint32_t levels = s.calls.levels_left(*waiting[i]);
    all.push_back({printer.name_of(*waiting[i]), printer.arguments_of(*waiting[i]),
                   holds[2 * i] ? "" : printer.text(logic.negated(are_dead[i])),
                   values[i] && holds[2 * i + 1] ? printer.text(*values[i]) : "",
                   levels == semantics::kUnbounded ? std::nullopt : std::optional(levels)});
  }
  return all;
}

}  // namespace

Folded folded_calls(Session& s, const Names& names) {
  TermPrinter printer(s, names);
  Folded folded{waiting_calls(s, printer),
                {},
                s.limits.levels != semantics::kUnbounded && s.calls.has_open_subtree()};
  for (const auto& [call, arguments] : s.mirror.rechecked()) {
    using enum guard::Call::Ending::Form;
    FoldedCall& shown = folded.rechecks.emplace_back();
    shown.method = names.method(syntax::MethodId(call->method));
    shown.result = call->ending.form == error   ? "error"
                   : call->ending.form == holds ? "true"
                                                : "false";
    for (std::size_t i = 0; i < arguments.size(); ++i)
      if (i > 0 || !(is(arguments[0], s.logic.self) || is(arguments[0], s.logic.null)))
        shown.arguments.push_back(printer.text(arguments[i]));
  }
  return folded;
}

}  // namespace heapsum::unfold
