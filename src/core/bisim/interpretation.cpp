// SPDX-License-Identifier: Apache-2.0
#include "interpretation.hpp"

#include <algorithm>

#include <heapsum/semantics/numbers.hpp>

namespace heapsum::bisim {

using guard::Formula;
using semantics::FieldSlot;
using semantics::Location;
using semantics::Reference;
using semantics::Value;

namespace {

std::pair<Location, std::uint32_t> field_or_parameter(const auto& unknown) {
  return {unknown.holder, unknown.holder.is_null() ? unknown.parameter.value : unknown.field.value};
}

Value substituted(guard::Substitution& by, const Value& v) {
  if (const auto* f = std::get_if<Formula>(&v)) return by(*f);
  if (const auto* n = std::get_if<guard::NumberTerm>(&v)) return by(*n);
  return v;
}

}  // namespace

Interpreter::Interpreter(const guard::Terms& left, const semantics::Machine& right)
    : program_(right.program()),
      left_terms_(left),
      terms_(right.terms()),
      oracle_(right.oracle()),
      view_(oracle_.traces()->view()),
      from_left_(
          left, terms_,
          [this](guard::NodeRef n) { return guard::Substitution::Image{symbol_of_left(n)}; }),
      from_right_(terms_, terms_, [this](guard::NodeRef n) {
        return guard::Substitution::Image{n.is_number
                                              ? now_->numbers[terms_.number_node(n.index).symbol]
                                              : now_->bools[terms_.node(n.index).a]};
      }) {}

std::optional<Parting> Interpreter::turn_to(const semantics::Config& left,
                                            const semantics::Config& right,
                                            InterpretationPtr before) {
  if (!before || before != now_) {
    from_left_.start_over();
    from_right_.start_over();
  }
  left_ = &left;
  right_ = &right;
  now_ = std::move(before);
  choices_.reset();
  is_open_ = is_undefined_ = false;
  view_.follow(right.trace);
  if (now_ && now_->entries == view_.links.size() && now_->conjuncts == left.path.size() &&
      now_->references == left.inputs.references.size())
    return {};

  Interpretation& next = begin_changes();
  for (unread_.clear(); next.references < left.inputs.references.size(); ++next.references)
    unread_.push_back(field_or_parameter(left.inputs.references[next.references]));
  Formula given = next.condition, tested = guard::yes();
  for (const guard::PathNode* node :
       left.path.after(std::exchange(next.conjuncts, left.path.size()))) {
    if (left_terms_.node(node->conjunct).kind == guard::FormulaKind::pick) continue;
    // Which element an index names is a choice of the input, and no test.
    Formula& part =
        node->is_fact || std::ranges::count(choices(), node->conjunct, &semantics::Event::added) > 0
            ? given
            : tested;
    part = terms_.both(part, from_left_(node->conjunct));
  }
  const Formula whole = next.condition = terms_.both(given, tested), of_right = add_entries(next);
  if (is_undefined_)
    return Parting{"the references of the input", "has not read one", "has read it"};
  if (!unread_.empty())
    return Parting{"the references of the input", "has read one", "has not read it"};
  if (of_right == tested) return {};
  if (may_hold(!of_right)) return Parting{"the path condition", "holds here", "does not hold here"};
  next.condition = given;
  const bool is_weaker = may_hold(terms_.both(of_right, !tested));
  next.condition = whole;
  return is_weaker ? std::optional(Parting{"the path condition", "excludes more", "excludes less"})
                   : std::nullopt;
}

void Interpreter::extend_to(const guard::Trace& expanded) {
  view_.follow(expanded);
  add_entries(begin_changes());
}

Interpretation& Interpreter::begin_changes() {
  auto next = now_ ? std::make_shared<Interpretation>(*now_) : std::make_shared<Interpretation>();
  now_ = next;
  return *next;
}

/// Returns the new conjuncts.
Formula Interpreter::add_entries(Interpretation& to) {
  Formula all = guard::yes();
  while (to.entries < view_.links.size()) {
    const guard::Entry& entry = view_.links[to.entries++]->entry;
    if (const auto* term = std::get_if<guard::Term>(&entry)) {
      const Location l = value_of(*term);
      is_undefined_ |= l.is_uninitialised();
      to.terms.push_back(l);
    } else if (const auto* symbol = std::get_if<guard::Symbol>(&entry)) {
      const guard::Content value = value_of(*symbol);
      (std::holds_alternative<Formula>(symbol->value) ? to.bools : to.numbers).push_back(value);
    } else if (const auto* literal = std::get_if<guard::Literal>(&entry)) {
      all = terms_.both(all, from_right_(literal->formula));
    } else if (const auto* fact = std::get_if<guard::Fact>(&entry);
               fact != nullptr && !holds(*fact)) {
      all = guard::no();
    }
  }
  return all;
}

Location Interpreter::value_of(const guard::Term& term) {
  switch (term.form) {
    case guard::Term::Form::object:
      return semantics::deferred::location_of(view_,
                                              static_cast<guard::TermId>(now_->terms.size()));
    case guard::Term::Form::parameter:
      return target_at({Location::null(), term.place.access->slot});
    case guard::Term::Form::read: break;
    case guard::Term::Form::select:
      for (const auto& [when, value] : *term.cases)
        if (!may_hold(!from_right_(when))) return now_->terms[value];
      return Location::uninitialised();
  }
  const Location base = now_->terms[term.place.base];
  if (!base.is_object()) return base;
  const Value value = read(base, FieldSlot(term.place.access->slot), term.place.after);
  return std::holds_alternative<Reference>(value) ? std::get<Reference>(value).location()
                                                  : Location::uninitialised();
}

guard::Content Interpreter::value_of(const guard::Symbol& symbol) {
  if (symbol.form == guard::Symbol::Form::atom) return guard::constant(holds(symbol.fact));
  const auto* number = std::get_if<guard::NumberTerm>(&symbol.value);
  if (symbol.form == guard::Symbol::Form::parameter)
    return number != nullptr
               ? symbol_at(field_or_parameter(right_->inputs.ints[now_->numbers.size()]),
                           terms_.node(*number).type)
               : symbol_at(field_or_parameter(right_->inputs.bools[now_->bools.size()]), {});
  const Value value = read(now_->terms[symbol.place.base], FieldSlot(symbol.place.access->slot),
                           symbol.place.after);
  const auto* found = std::get_if<guard::NumberTerm>(&value);
  if (number != nullptr && found != nullptr && found->width() == number->width()) return *found;
  // An expansion also has the fields of objects that this input lacks.
  return number == nullptr && std::holds_alternative<Formula>(value)
             ? std::get<Formula>(value)
             : guard::default_like(symbol.value);
}

bool Interpreter::holds(const guard::Fact& fact) const {
  using enum guard::Kind::Origin;
  const Location l = now_->terms[fact.a];
  if (fact.form != guard::Fact::Form::among)
    return (l == now_->terms[fact.b]) == (fact.form == guard::Fact::Form::same);
  return std::ranges::any_of(view_.signature.kinds[fact.b], [&](const guard::Kind& kind) {
    if (!l.is_object()) return kind.is_null();
    if (kind.of != left_->heap[l].of.value) return false;
    if (!l.is_input()) return kind.origin == allocated;
    return kind.origin ==
           (semantics::constant_at(program_, l.index()) != nullptr ? constant : input);
  });
}

Value Interpreter::read(Location l, FieldSlot f, guard::WriteId after) {
  for (guard::WriteId w = after; w != guard::kAtEntry; w = view_.before(w))
    if (now_->terms[view_.write(w).place.base] == l)
      return of_right(semantics::deferred::value_of(view_, view_.write(w).value));
  return at_entry(l, f);
}

Value Interpreter::field(Location l, FieldSlot f) {
  const guard::FieldId id =
      semantics::deferred::field_id(program_, view_.signature, left_->heap[l].of, f);
  const bool is_known = !l.is_input() || semantics::constant_at(program_, l.index()) != nullptr;
  if (is_known &&
      !semantics::deferred::is_published(view_, semantics::deferred::term_at(view_, l), id))
    return of_right(right_->heap[l].fields[f.index()]);
  return read(l, f, view_.log(id).last());
}

Value Interpreter::at_entry(Location l, FieldSlot f) {
  if (!l.is_input() || !syntax::has_slot(program_, left_->heap[l].of, f)) return {};
  const syntax::Field& declared = syntax::field(program_, left_->heap[l].of, f);
  const syntax::Type type = declared.type.resolved;
  if (type.is_reference())
    return Reference(declared.is_ghost ? Location::null() : target_at({l, f.value}));
  const guard::Content symbol =
      symbol_at({l, f.value},
                type.is_number() ? std::optional(semantics::number_type(type.kind)) : std::nullopt);
  return semantics::deferred::value_of(view_,
                                       declared.is_ghost ? guard::default_like(symbol) : symbol);
}

Location Interpreter::target_at(const Key& key) {
  std::erase(unread_, key);
  for (std::size_t i = choices().size(); i-- > 0;) {
    const semantics::Event* choice = &choices()[i];
    if (choice->kind != semantics::Event::Kind::choice) continue;
    const semantics::InputReference& r = left_->inputs.references[choice->reference];
    if (field_or_parameter(r) == key) return (*r.targets)[choice->target];
  }
  return Location::uninitialised();
}

const std::vector<semantics::Event>& Interpreter::choices() {
  if (!choices_) choices_ = left_->history.of_input();
  return *choices_;
}

guard::Content Interpreter::symbol_at(const Key& key, std::optional<guard::NumberType> type) {
  const std::size_t number = symbols_.try_emplace({key, type}, symbols_.size()).first->second;
  return type ? guard::Content(terms_.symbol(guard::NumberSymbol(number), *type))
              : terms_.symbol(guard::BoolSymbol(number));
}

guard::Content Interpreter::symbol_of_left(guard::NodeRef n) {
  // A frame states what a field held at entry by picks, and a lazy path has decided each of them.
  if (!n.is_number && left_terms_.node(n.index).kind == guard::FormulaKind::pick) {
    const guard::FormulaNode pick = left_terms_.node(n.index);
    return guard::constant(std::ranges::any_of(choices(), [&](const semantics::Event& e) {
      return e.kind == semantics::Event::Kind::choice && e.target == pick.b &&
             left_->inputs.references[e.reference].choice.value == pick.a;
    }));
  }
  if (!n.is_number)
    return symbol_at(field_or_parameter(left_->inputs.bools[left_terms_.node(n.index).a]), {});
  const semantics::InputSymbol& symbol =
      left_->inputs.ints[left_terms_.number_node(n.index).symbol];
  return symbol_at(field_or_parameter(symbol), symbol.type);
}

Value Interpreter::of_left(const Value& v) { return substituted(from_left_, v); }

Value Interpreter::of_right(const Value& v) {
  const auto* r = std::get_if<Reference>(&v);
  return r != nullptr && r->location().is_symbolic() ? Reference(now_->terms[r->location().index()])
                                                     : substituted(from_right_, v);
}

bool Interpreter::may_hold(Formula f) {
  if (f.is_constant()) return f.is_true();
  const guard::Verdict verdict = oracle_.ask({}, terms_.both(now_->condition, f));
  is_open_ |= verdict.answer == guard::Answer::unknown;
  return verdict.may_hold();
}

}  // namespace heapsum::bisim
