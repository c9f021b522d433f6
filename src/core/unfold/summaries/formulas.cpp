// SPDX-License-Identifier: Apache-2.0
#include "summaries/formulas.hpp"

#include <algorithm>

namespace heapsum::unfold::trees {
namespace {

/// Visits each distinct subterm, and enters those for which `visit` returns true.
template <typename Visit>
void walk(const Expr& whole, const Visit& visit) {
  ExprSet seen;
  for (Exprs open{whole}; !open.empty();) {
    const Expr e = open.back();
    open.pop_back();
    if (!seen.insert(e).second || !visit(e)) continue;
    for (unsigned i = e.num_args(); i-- > 0;) open.emplace_back(e.arg(i));
  }
}

bool is_connective(const Expr& e) {
  const Z3_decl_kind kind = kind_of(e);
  return kind == Z3_OP_AND || kind == Z3_OP_OR || kind == Z3_OP_NOT || kind == Z3_OP_TRUE ||
         kind == Z3_OP_FALSE || kind == Z3_OP_ITE;
}

/// Requires: the literals refute the formula. Returns some that do so too, and of which none can be left out.
Exprs shortened(Subject& subject, Exprs literals, const Expr& formula) {
  for (std::size_t i = literals.size(); i-- > 0;) {
    Exprs fewer = literals;
    fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(i));
    if (subject.proves(subject.logic.negated(formula), subject.logic.all(fewer)))
      literals = std::move(fewer);
  }
  return literals;
}

}  // namespace

Exprs variables_of(const Logic& logic, const Expr& e) {
  Exprs all;
  walk(e, [&](const Expr& part) {
    if (part.is_const() && kind_of(part) == Z3_OP_UNINTERPRETED &&
        (part.is_bool() || part.is_int() || logic.is_reference(part)) && !is(part, logic.null) &&
        !is(part, logic.self) && !is(part, logic.statics))
      all.push_back(part);
    return true;
  });
  return all;
}

bool is_among(const Exprs& all, const Expr& e) {
  return std::ranges::any_of(all, [&](const Expr& one) { return is(one, e); });
}

bool mentions(const Logic& logic, const Expr& e, const Exprs& variables) {
  return std::ranges::any_of(variables_of(logic, e),
                             [&](const Expr& v) { return is_among(variables, v); });
}

bool mentions(const Logic& logic, const Expr& e, const Field& f) {
  bool is_found = false;
  walk(e, [&](const Expr& part) {
    is_found |= logic.field_of(part) == &f;
    return !is_found;
  });
  return is_found;
}

Expr replaced(Logic& logic, const Expr& e, const Exprs& from, const Exprs& to) {
  Rewriter rewrite(logic);
  rewrite.put(from, to);
  return rewrite(e);
}

Exprs literals_of(const Expr& clause) {
  return kind_of(clause) == Z3_OP_OR ? operands_of(clause) : Exprs{clause};
}

Exprs atoms_of(const Expr& formula) {
  Exprs all;
  walk(formula, [&](const Expr& part) {
    if (!is_connective(part)) all.push_back(part);
    return is_connective(part);
  });
  return all;
}

bool is_true_in(const z3::model& model, const Expr& formula) {
  return model.eval(formula, true).is_true();
}

Exprs clauses_of(Subject& subject, const Expr& formula) {
  constexpr std::size_t kMostClauses = 64;
  const Logic& logic = subject.logic;
  const Exprs atoms = atoms_of(formula);
  Exprs clauses;
  for (Answer answer{};
       (answer = subject.check({logic.both(logic.all(clauses), logic.negated(formula))})) !=
       Answer::unsat;) {
    if (answer == Answer::unknown || clauses.size() == kMostClauses)
      refuse("the tests of the invariant are too hard");
    const z3::model model = subject.facts.model();
    Exprs literals;
    for (const Expr& atom : atoms)
      literals.push_back(is_true_in(model, atom) ? atom : logic.negated(atom));
    literals = shortened(subject, std::move(literals), formula);
    for (Expr& literal : literals) literal = logic.negated(literal);
    clauses.push_back(logic.any(literals));
  }
  std::ranges::stable_sort(clauses, {},
                           [](const Expr& clause) { return literals_of(clause).size(); });
  return without_implied(subject, std::move(clauses));
}

Exprs inductive(Subject& subject, std::vector<Guess> guesses) {
  const Logic& logic = subject.logic;
  const auto all = [&](Expr Guess::*part) {
    Exprs parts;
    for (const Guess& guess : guesses) parts.push_back(guess.*part);
    return parts;
  };
  while (!guesses.empty()) {
    const Answer answer = subject.check(
        {logic.all(all(&Guess::of_children)), logic.negated(logic.all(all(&Guess::of_node)))});
    if (answer == Answer::unsat) break;
    const auto is_broken = [&, model = answer == Answer::sat ? std::optional(subject.facts.model())
                                                             : std::nullopt](const Guess& guess) {
      return !model || !is_true_in(*model, guess.of_node);
    };
    if (std::erase_if(guesses, is_broken) == 0) return {};
  }
  return all(&Guess::general);
}

Exprs without_implied(Subject& subject, Exprs all) {
  for (std::size_t i = all.size(); i-- > 0;) {
    Exprs others = all;
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(i));
    if (subject.proves(all[i], subject.logic.all(others))) all = std::move(others);
  }
  return all;
}

}  // namespace heapsum::unfold::trees
