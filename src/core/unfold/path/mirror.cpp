// SPDX-License-Identifier: Apache-2.0
#include "path/mirror.hpp"

#include <algorithm>
#include <ranges>

#include <heapsum/semantics/input_heap.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "logic/integers.hpp"

namespace heapsum::unfold {

using guard::Fact;
using guard::Term;

constexpr std::int64_t kLargestInt = std::numeric_limits<std::int32_t>::max();

Mirror::Mirror(Logic& logic, Facts& facts, Calls& calls, Rechecks& rechecks,
               const guard::Terms& terms, guard::TraceView& view)
    : logic_(logic),
      facts_(facts),
      calls_(calls),
      rechecks_(rechecks),
      formulas_(terms),
      view_(view),
      roots_{logic.self},
      serial_(logic.fresh_function({logic.null.get_sort()}, logic.context().int_sort())),
      holder_(logic.fresh_function({logic.null.get_sort()}, logic.null.get_sort())) {
  const syntax::Program& program = logic.program;
  for (const syntax::Parameter& p : program[program.entry].parameters) {
    const Expr& argument = roots_.emplace_back(logic.fresh(p.type.resolved));
    facts.add(logic.is_input(argument, p.type.resolved));
    if (!p.type.resolved.is_reference()) primitive_roots_.push_back(argument);
  }
  objects_.emplace(0, logic.null);
  if (program.has_this()) objects_.emplace(1, logic.self);
  if (program.statics) objects_.emplace(program.has_this() ? 3 : 1, logic.statics);
  calls.note_object(logic.self);
  calls.assume(roots_);
  facts.push();
  scopes_.push_back(0);
}

void Mirror::follow(const guard::Trace& trace) {
  view_.follow(trace);
  if (trace.newest == newest_) return;
  std::size_t shared = std::min(links_.size(), view_.links.size());
  while (shared > 0 && links_[shared - 1] != view_.links[shared - 1]) --shared;
  while (links_.size() > shared) {
    facts_.pop();
    links_.resize(scopes_.back());
    scopes_.pop_back();
  }
  newest_ = trace.newest;
  for (std::size_t i = links_.size(); i < view_.links.size(); ++i) {
    const guard::Entry& entry = view_.links[i]->entry;
    // Paths part at tests, so these are the places to come back to.
    const auto* literal = std::get_if<guard::Literal>(&entry);
    if (scopes_.empty() || std::holds_alternative<guard::Call>(entry) ||
        (literal != nullptr && literal->role == guard::Literal::Role::test)) {
      facts_.push();
      scopes_.push_back(i);
    }
    links_.push_back(view_.links[i]);
    std::visit([this](const auto& one) { this->add(one); }, entry);
  }
}

Expr Mirror::object(std::uint32_t label) {
  const auto known = objects_.find(label);
  return (known != objects_.end()
              ? known
              : objects_.emplace(label, logic_.fresh(logic_.null.get_sort())).first)
      ->second;
}

std::optional<guard::TermId> Mirror::term_of(const Expr& image) const {
  const auto found = by_image_.find(image);
  return found == by_image_.end() ? std::nullopt : std::optional(found->second);
}

/// A call wakes only at the spelling of its root. After `p = this.root`, the reference `p.left` is spelled `this.root.left`.
Expr Mirror::spelled(const Expr& reference, unsigned depth) const {
  constexpr unsigned kMostFields = 8;
  if (spellings_.empty() || calls_.subtree_at(reference) != nullptr) return reference;
  if (const auto known = spellings_.find(reference); known != spellings_.end())
    return known->second;
  const Field* f = logic_.field_of(reference);
  if (f == nullptr || depth == kMostFields) return reference;
  const Expr other = logic_.content(*f, spelled(reference.arg(0), depth + 1));
  return calls_.subtree_at(other) != nullptr ? other : reference;
}

void Mirror::enter(const Expr& reference) {
  if (!is(reference, logic_.null)) calls_.wake(reference);
}

const Field& Mirror::field_at(const guard::Place& place) {
  return logic_.field(syntax::ClassId(place.access->owner), syntax::FieldSlot(place.access->slot));
}

Expr Mirror::read(const guard::Place& place) {
  const Field& f = field_at(place);
  const Expr holder = reference(place.base);
  enter(holder);
  std::vector<guard::WriteId> writes;
  for (guard::WriteId w = place.after; w != guard::kAtEntry; w = view_.before(w))
    writes.push_back(w);
  Expr value = is(holder, logic_.null) ? logic_.default_of(f.type) : calls_.read(f, holder);
  if (logic_.plan.roles.full_mask == syntax::FieldOf(f.owner, f.slot)) value = logic_.number(-1);
  if (place.access->is_exclusive && !f.is_ghost)
    facts_.add(
        logic_.implies(logic_.negated(logic_.same(value, logic_.null)), holder_(value) == holder));
  if (f.type.kind == syntax::Type::Kind::object && logic_.program[f.type.of].is_stream &&
      !f.is_ghost && !logic_.is_covariant(f.owner))
    facts_.add(logic_.negated(logic_.same(value, logic_.null)));
  for (const guard::WriteId w : writes | std::views::reverse)
    value = logic_.choose(logic_.same(holder, heap_.writes[w - 1].holder),
                          heap_.writes[w - 1].value, value);
  if (view_.terms[place.base].form == Term::Form::select)
    value = logic_.choose(logic_.same(holder, logic_.null), logic_.default_of(f.type), value);
  return value;
}

Expr Mirror::added_object(const Term& term) {
  const Expr image = object(term.label);
  if (term.label == 0) return image;
  const guard::Kind& kind = view_.signature.kinds[term.kinds].front();
  facts_.add(logic_.has_tag(image, syntax::ClassId(kind.of), kind.origin));
  facts_.add(serial_(image) == logic_.number(term.label));
  calls_.note_object(image);
  if (kind.origin == guard::Kind::Origin::allocated) facts_.note(heap_.allocated, image);
  return image;
}

void Mirror::add(const Term& term) {
  Expr image = logic_.null;
  switch (term.form) {
    case Term::Form::object: image = added_object(term); break;
    case Term::Form::parameter: image = roots_[term.place.access->slot]; break;
    case Term::Form::read: image = read(term.place); break;
    case Term::Form::select:
      image = reference(term.cases->back().value);
      for (std::size_t i = term.cases->size() - 1; i-- > 0;)
        image = logic_.choose(formula((*term.cases)[i].guard), reference((*term.cases)[i].value),
                              image);
      break;
  }
  // A name keeps the choices of one term out of all terms that are built from it.
  if (kind_of(image) == Z3_OP_ITE) {
    const Expr name = logic_.fresh(image.get_sort());
    facts_.add(name == image);
    image = name;
  }
  facts_.note(by_image_, image, static_cast<guard::TermId>(terms_.size()));
  facts_.append(terms_, image);
}

void Mirror::add(const guard::Write& write) {
  const Expr holder = reference(write.place.base);
  if (write.cause != guard::Write::Cause::published) enter(holder);
  facts_.append(heap_.writes,
                ChangedHeap::Write{&field_at(write.place), holder, image(write.value)});
}

Exprs Mirror::arguments_of(const guard::Call& call) {
  Exprs all;
  for (const guard::Content& argument : call.arguments) all.push_back(image(argument));
  return all;
}

/// Returns the object that an initializer has stored in the static field.
std::optional<Expr> Mirror::allocated_in(const std::optional<syntax::FieldOf>& constant) const {
  for (const auto& [field, holder, value] : heap_.writes)
    if (is(holder, logic_.statics) && constant == syntax::FieldOf(field->owner, field->slot) &&
        heap_.allocated.contains(value))
      return value;
  return std::nullopt;
}

/// True if the write stores a constant, or stores in the sentinel the constant of an enum that its initializer has stored there.
bool Mirror::is_initial(const ChangedHeap::Write& write) const {
  using syntax::Initial;
  const syntax::Roles& roles = logic_.plan.roles;
  if (is(write.holder, logic_.statics)) return roles.constants.contains(write.field->slot);
  const auto initial = roles.fields_of_end.find(write.field->slot);
  const auto* of_enum = is(write.holder, logic_.end) && initial != roles.fields_of_end.end()
                            ? std::get_if<Initial::OfEnum>(&initial->second.value)
                            : nullptr;
  return of_enum != nullptr && std::ranges::any_of(roles.constants, [&](const auto& constant) {
           const auto* other = std::get_if<Initial::OfEnum>(&constant.second.value);
           return other != nullptr && *other == *of_enum &&
                  is(allocated_in({{*logic_.program.statics, constant.first}})
                         .value_or(logic_.null),
                     write.value);
         });
}

Rechecks::Result Mirror::recheck(const guard::Call& call) {
  ChangedHeap heap{.writes = {}, .allocated = heap_.allocated};
  const std::optional<Expr> sentinel = allocated_in(logic_.plan.roles.end);
  if (sentinel) heap.allocated.erase(*sentinel);
  // A later test may have shown that a reference is a root.
  const auto image = [&](const Expr& value) {
    if (!logic_.is_reference(value)) return value;
    const Expr known = spelled(value);
    const bool is_other = !sentinel || is(known, logic_.null) ||
                          logic_.field_of(known) != nullptr || heap.allocated.contains(known) ||
                          is(known, logic_.self) || is(known, logic_.statics);
    return is_other ? known : logic_.choose(logic_.same(known, *sentinel), logic_.end, known);
  };
  for (const auto& [field, holder, value] : heap_.writes) {
    const ChangedHeap::Write write{field, image(holder), image(value)};
    std::erase_if(heap.writes, [&](const ChangedHeap::Write& w) {
      return w.field == write.field && is(w.holder, write.holder);
    });
    if (!is_initial(write)) heap.writes.push_back(write);
  }
  return rechecks_.call(syntax::MethodId(call.method), arguments_of(call), std::move(heap));
}

/// A call that may not end is no pass, so it counts among those that return false. No completion has such a call.
Expr Mirror::ends_as(const Rechecks::Result& result, const guard::Call::Ending& ending) const {
  const auto is_ending = [&](std::int64_t number) {
    return logic_.same(result.ending, logic_.number(number));
  };
  switch (ending.form) {
    case guard::Call::Ending::Form::holds:
      return logic_.both(is_ending(kEndsNormally), result.value);
    case guard::Call::Ending::Form::fails:
      return logic_.either(is_ending(kMayNotEnd),
                           logic_.both(is_ending(kEndsNormally), logic_.negated(result.value)));
    case guard::Call::Ending::Form::error: break;
  }
  return is_ending(
      ending_of({static_cast<semantics::OutcomeKind>(ending.kind), syntax::ExprId(ending.where)}));
}

void Mirror::add(const guard::Call& call) {
  facts_.add(ends_as(recheck(call), call.ending));
  facts_.append(rechecked_, std::pair(&call, arguments_of(call)));
}

void Mirror::add(const guard::Symbol& symbol) {
  Exprs& list = std::holds_alternative<guard::Formula>(symbol.value) ? bools_ : numbers_;
  switch (symbol.form) {
    case guard::Symbol::Form::parameter:
      facts_.append(list, primitive_roots_[bools_.size() + numbers_.size()]);
      return;
    case guard::Symbol::Form::read: facts_.append(list, read(symbol.place)); return;
    case guard::Symbol::Form::atom: break;
  }
  const Fact& fact = symbol.fact;
  if (fact.form == Fact::Form::among || fact.b != guard::kNullTerm) enter(reference(fact.a));
  if (fact.form != Fact::Form::among) enter(reference(fact.b));
  facts_.append(list, formula_of(fact));
}

void Mirror::add(const guard::Literal& literal) {
  if (const auto fact = view_.fact_of(literal.formula)) return add(*fact);
  facts_.add(formula(literal.formula));
}

void Mirror::add(const Fact& fact) {
  facts_.add(formula_of(fact));
  if (fact.form == Fact::Form::among) return;
  const Expr a = reference(fact.a), b = reference(fact.b);
  if (is(b, logic_.null))
    fact.form == Fact::Form::apart ? calls_.note_object(a) : calls_.note_null(a);
  if (fact.form == Fact::Form::apart || is(b, logic_.null)) return;
  for (const auto& [one, other] : {std::pair(a, b), std::pair(b, a)})
    if (calls_.subtree_at(one) == nullptr && calls_.subtree_at(other) != nullptr)
      facts_.note(spellings_, one, other);
}

Expr Mirror::formula_of(const Fact& fact) {
  if (fact.form == Fact::Form::among) {
    Exprs cases;
    for (const guard::Kind& kind : view_.signature.kinds[fact.b])
      cases.push_back(logic_.has_tag(reference(fact.a), syntax::ClassId(kind.of), kind.origin));
    return logic_.any(cases);
  }
  const Expr same = logic_.same(reference(fact.a), reference(fact.b));
  return fact.form == Fact::Form::apart ? logic_.negated(same) : same;
}

Expr Mirror::image(const guard::Content& content) {
  if (const auto* t = std::get_if<guard::TermId>(&content)) return reference(*t);
  if (const auto* f = std::get_if<guard::Formula>(&content)) return formula(*f);
  return number(std::get<guard::NumberTerm>(content));
}

Expr Mirror::formula(guard::Formula f) {
  if (f.is_constant()) return logic_.truth(f.is_true());
  translate({false, f.node()});
  const Expr& plain = images_.at({false, f.node()});
  return f.negated() ? logic_.negated(plain) : plain;
}

Expr Mirror::number(guard::NumberTerm t) {
  if (t.is_literal()) return logic_.number(t.is_float() ? 0 : t.value());
  translate({true, t.node()});
  return images_.at({true, t.node()});
}

void Mirror::translate(guard::NodeRef root) {
  if (images_.contains(root)) return;
  const auto image_of = [&](guard::NodeRef n) -> Expr {
    if (n.is_number) return number_of(formulas_.number_node(n.index));
    const guard::FormulaNode node = formulas_.node(n.index);
    if (node.kind == guard::FormulaKind::symbol) return bools_[node.a];
    if (node.kind == guard::FormulaKind::conjunction)
      return logic_.both(formula(node.left_child()), formula(node.right_child()));
    if (!guard::compares(node.kind) || node.left.is_float())
      return on_floats({syntax::Type::Kind::boolean});
    return node.kind == guard::FormulaKind::less
               ? logic_.less(number(node.left), number(node.right))
               : logic_.same(number(node.left), number(node.right));
  };
  stack_.clear();
  guard::post_order(
      formulas_, root, stack_, [&](guard::NodeRef n) { return images_.contains(n); },
      [&](guard::NodeRef n) { facts_.note(images_, n, image_of(n)); });
}

/// A test or a conversion of floating-point numbers may have any result. That admits more paths, which only a verdict can afford.
Expr Mirror::on_floats(syntax::Type type) {
  if (!syntax::keeps_invariants(logic_.program)) throw Misfit{"meets a floating-point number"};
  return logic_.fresh(type);
}

Expr Mirror::number_of(const guard::NumberNode& node) {
  using enum guard::NumberKind;
  if (node.kind == symbol) return numbers_[node.symbol];
  if (guard::is_float(node.type)) return logic_.number(0);
  if (node.left.is_float()) return on_floats({syntax::Type::Kind::long_integer});
  const Expr a = number(node.left);
  if (node.kind == if_then_else)
    return logic_.choose(formula(node.condition), a, number(node.right));
  if (node.kind == convert) return narrowed(logic_, a, node.type);
  if (node.kind == absolute) return unfold::absolute(logic_, a, node.type);
  const Expr b = number(node.right), result = applied(logic_, node.kind, node.type, {a, b}),
             exact = unwrapped(result);
  const bool is_sum = node.kind == add || node.kind == subtract;
  if (is(exact, result) || (!is_sum && node.kind != multiply)) return result;
  // Sizes and heights are small, and Z3 is several times faster without the case of an overflow.
  const auto left = magnitude_of(a), right = left ? magnitude_of(b) : std::nullopt;
  const std::int64_t most = !right ? kLargestInt + 1 : is_sum ? *left + *right : *left * *right;
  if (most > kLargestInt) return result;
  facts_.note(magnitudes_, exact, most);
  return exact;
}

/// Returns a bound on the absolute value that is below 2^31, if the facts have one.
std::optional<std::int64_t> Mirror::magnitude_of(const Expr& number) {
  constexpr std::int64_t kSmall = 1 << 24;
  if (std::int64_t value = 0; number.is_numeral_i64(value))
    return value >= -kLargestInt && value <= kLargestInt ? std::optional(std::abs(value))
                                                         : std::nullopt;
  if (!magnitudes_.contains(number)) {
    const Expr is_small = logic_.both(logic_.at_most(logic_.number(-kSmall), number),
                                      logic_.at_most(number, logic_.number(kSmall)));
    facts_.note(magnitudes_, number,
                facts_.refutes(logic_.negated(is_small)) ? std::optional(kSmall) : std::nullopt);
  }
  return magnitudes_.at(number);
}

}  // namespace heapsum::unfold
