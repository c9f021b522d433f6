// SPDX-License-Identifier: Apache-2.0
#include "lemmas/projection.hpp"

#include <algorithm>

namespace heapsum::unfold {

Expr Valuation::operator()(const Expr& e) {
  if (const auto known = values_.find(e); known != values_.end()) return known->second;
  Expr plain = rewriter_(e);
  while (kind_of(plain) == Z3_OP_ITE && logic_.is_reference(plain))
    plain = plain.arg(is(model_.eval(plain.arg(0), true), logic_.yes) ? 1 : 2);
  // The facts know no box, so a box is its own value.
  const Field* holding = logic_.boxed_in(plain);
  Expr value = holding != nullptr ? logic_.box(*holding, model_.eval(plain.arg(0), true))
                                  : Expr(model_.eval(plain, true));
  if (logic_.is_reference(value) && is(value, model_.eval(logic_.null, true))) value = logic_.null;
  return values_.emplace(e, value).first->second;
}

Exprs Valuation::operator()(const Exprs& all) {
  Exprs values;
  for (const Expr& e : all) values.push_back((*this)(e));
  return values;
}

namespace {

class Projection {
 public:
  Projection(Logic& logic, Valuation& value, const Subject& subject)
      : logic_(logic), value_(value), subject_(subject) {
    for (const Expr& constant : subject.inner_constants) is_inner_.emplace(constant, true);
    objects_.emplace(logic.null, logic.null);
    objects_.emplace(value(logic.end), logic.end);
    objects_.emplace(value(subject.root), subject.root);
    is_inner(subject.formula);
  }

  Projected run() && {
    if (!value_.holds(subject_.formula)) throw NoLemma{};
    require(subject_.formula);
    ExprSet roots;
    for (const Expr& root : subject_.new_roots) roots.insert(object_of(root));
    const auto is_free = [&](const Expr& r) {
      return new_objects_.contains(r) && !linked_.contains(r);
    };
    if (roots.size() < subject_.new_roots.size() || !std::ranges::all_of(roots, is_free))
      throw NoLemma{};
    for (const Expr& bound : std::move(constraints_).projected(logic_)) keep(bound);
    return {std::move(kept_), linked_.contains(subject_.root)};
  }

 private:
  /// True if the term has an inner part. It also lists the outer references, which inner ones may equal.
  bool is_inner(const Expr& e) {
    if (const auto known = is_inner_.find(e); known != is_inner_.end()) return known->second;
    const Field* f = logic_.field_of(e);
    bool found = f != nullptr && f->is_link && may_be_root(e.arg(0));
    for (const Expr& operand : operands_of(e)) found |= is_inner(operand);
    if (!found && logic_.is_reference(e) && kind_of(e) != Z3_OP_ITE &&
        logic_.boxed_in(e) == nullptr)
      objects_.emplace(value_(e), e);
    return is_inner_.emplace(e, found).first->second;
  }

  bool may_be_root(const Expr& e) { return is(value_(e), value_(subject_.root)); }

  void keep(const Expr& formula) {
    if (!is(formula, logic_.yes) && is_kept_.insert(formula).second) kept_.push_back(formula);
  }

  /// Adds constraints under which the formula has the value that it has in the model.
  void require(const Expr& formula) {
    if (!required_.insert(formula).second) return;
    const bool holds = value_.holds(formula);
    const auto keep_as_it_is = [&](const Expr& outer) {
      keep(holds ? outer : logic_.negated(outer));
    };
    if (!is_inner(formula)) return keep_as_it_is(formula);
    const Exprs parts = operands_of(formula);
    switch (const Z3_decl_kind kind = kind_of(formula)) {
      case Z3_OP_NOT: return require(parts[0]);
      case Z3_OP_AND:
      case Z3_OP_OR:
        if (holds != (kind == Z3_OP_AND)) return require(deciding(parts, holds));
        return std::ranges::for_each(parts, [&](const Expr& part) { require(part); }), void();
      case Z3_OP_ITE: return require(chosen(formula));
      case Z3_OP_EQ:
        if (parts[0].is_bool()) return require(parts[0]), require(parts[1]);
        if (parts[0].is_int()) return require_order(formula);
        return keep_as_it_is(equation_of(parts[0], parts[1], holds));
      case Z3_OP_LE:
      case Z3_OP_LT:
      case Z3_OP_GE:
      case Z3_OP_GT: return require_order(formula);
      case Z3_OP_UNINTERPRETED:
        if (const Expr cell = cell_of(formula); !is_hidden(cell)) keep_as_it_is(cell);
        return;
      default: throw NoLemma{};
    }
  }

  /// Of the parts that have this value, one that is required already costs nothing.
  Expr deciding(const Exprs& parts, bool wanted) {
    Exprs fitting;
    std::ranges::copy_if(parts, std::back_inserter(fitting),
                         [&](const Expr& part) { return value_.holds(part) == wanted; });
    const auto known =
        std::ranges::find_if(fitting, [&](const Expr& part) { return required_.contains(part); });
    return known != fitting.end() ? *known : fitting.at(0);
  }

  Expr chosen(const Expr& choice) {
    require(choice.arg(0));
    return choice.arg(value_.holds(choice.arg(0)) ? 1 : 2);
  }

  /// Of two references or two tags. A new object differs from all others, and gets the class that it has in the model.
  Expr equation_of(const Expr& a, const Expr& b, bool holds) {
    if (logic_.is_reference(a)) {
      const Expr x = object_of(a), y = object_of(b);
      if (logic_.boxed_in(x) != nullptr && logic_.boxed_in(y) != nullptr) throw NoLemma{};
      return new_objects_.contains(x) || new_objects_.contains(y) ? logic_.truth(is(x, y))
                                                                  : logic_.same(x, y);
    }
    if (!logic_.is_tag(a) || b.num_args() > 0) throw NoLemma{};
    const Expr object = object_of(a.arg(0));
    return new_objects_.contains(object) ? logic_.truth(holds)
                                         : logic_.same(logic_.tag_of(object), b);
  }

  /// Returns null, an outer reference, or the constant of a new object.
  Expr object_of(const Expr& reference) {
    if (kind_of(reference) == Z3_OP_ITE) return object_of(chosen(reference));
    if (!is_inner(reference) || logic_.boxed_in(reference) != nullptr) return reference;
    const Expr cell = cell_of(reference);
    if (!is_hidden(cell)) return cell;
    const Expr value = value_(reference);
    if (!objects_.contains(value)) {
      const Expr object = logic_.fresh(reference.get_sort());
      objects_.emplace(value, object);
      new_objects_.insert(object);
    }
    require_type(reference);
    return objects_.at(value);
  }

  /// Returns a constant as it is, and a read with the object that holds it.
  Expr cell_of(const Expr& term) {
    const Field* f = logic_.field_of(term);
    if (f == nullptr) return term;
    const Expr holder = object_of(term.arg(0));
    // Another name of the root would keep the links that the root had.
    if (is(holder, logic_.null) ||
        (f->is_link && may_be_root(term.arg(0)) && !is(holder, subject_.root)))
      throw NoLemma{};
    if (f->is_link) linked_.insert(holder);
    return logic_.content(*f, holder);
  }

  /// True if the lemma chooses the content of the cell.
  bool is_hidden(const Expr& cell) {
    const Field* f = logic_.field_of(cell);
    if (f == nullptr) return is_inner(cell);
    return new_objects_.contains(cell.arg(0)) || (f->is_link && is(cell.arg(0), subject_.root));
  }

  void require_type(const Expr& term) {
    const Field* f = logic_.field_of(term);
    if (f == nullptr) return;
    const Expr type = logic_.is_input(term, f->type);
    if (!value_.holds(type)) throw NoLemma{};
    require(type);
  }

  /// Any comparison of two integers follows from which of them is less.
  void require_order(const Expr& comparison) {
    const Sum left = sum_of(comparison.arg(0));
    Sum difference = left.plus(sum_of(comparison.arg(1)), -1);
    const Z3_decl_kind kind = kind_of(comparison);
    const Wide value = constraints_.value_of(difference);
    if (kind == Z3_OP_EQ && value == 0) return constraints_.add_zero(difference);
    const bool zero_is_below = kind == Z3_OP_LE || kind == Z3_OP_GT,
               zero_is_above = kind == Z3_OP_GE || kind == Z3_OP_LT;
    const bool is_below = value < 0 || (value == 0 && zero_is_below);
    if (!is_below) difference = Sum{}.plus(difference, -1);
    if (!(is_below ? zero_is_below : zero_is_above)) ++difference.constant;
    constraints_.add_at_most_zero(difference);
  }

  Sum sum_of(const Expr& term) {
    if (term.is_numeral()) return {.constant = wide_of(term)};
    const Exprs parts = operands_of(term);
    Sum sum;
    switch (const Z3_decl_kind kind = kind_of(term)) {
      case Z3_OP_ITE: return sum_of(chosen(term));
      case Z3_OP_UMINUS: return sum.plus(sum_of(parts[0]), -1);
      case Z3_OP_ADD:
      case Z3_OP_SUB:
        for (std::size_t i = 0; i < parts.size(); ++i)
          sum = sum.plus(sum_of(parts[i]), kind == Z3_OP_SUB && i > 0 ? -1 : 1);
        return sum;
      case Z3_OP_UNINTERPRETED: return variable_of(term);
      case Z3_OP_MUL:
        if (parts.size() == 2 && parts[0].is_numeral())
          return sum.plus(sum_of(parts[1]), wide_of(parts[0]));
        [[fallthrough]];
      default: return pinned(term);
    }
  }

  Sum variable_of(const Expr& term) {
    const Expr cell = is_inner(term) ? cell_of(term) : term;
    const bool is_chosen = is_hidden(cell);
    const Sum variable =
        constraints_.variable(cell, wide_of(value_(term)),
                              is_chosen ? Constraints::Role::hidden : Constraints::Role::kept);
    if (is_chosen) require_type(term);
    return variable;
  }

  /// An operation that is not linear keeps its value if its operands keep theirs.
  Sum pinned(const Expr& term) {
    for (const Expr& operand : operands_of(term))
      if (operand.is_int()) {
        constraints_.add_zero(sum_of(operand).plus({.constant = wide_of(value_(operand))}, -1));
      } else {
        pinned(operand);
      }
    return {.constant = term.is_int() ? wide_of(value_(term)) : 0};
  }

  Logic& logic_;
  Valuation& value_;
  const Subject& subject_;
  ExprMap<bool> is_inner_;
  ExprMap<Expr> objects_;  // by value in the model
  ExprSet new_objects_, linked_, required_, is_kept_;
  Constraints constraints_;
  Exprs kept_;
};

}  // namespace

Projected projected(Logic& logic, Valuation& value, const Subject& subject) {
  return Projection(logic, value, subject).run();
}

}  // namespace heapsum::unfold
