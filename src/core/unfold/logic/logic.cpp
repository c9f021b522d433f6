// SPDX-License-Identifier: Apache-2.0
#include "logic/logic.hpp"

#include <algorithm>

#include <heapsum/semantics/deferred.hpp>
#include <heapsum/semantics/numbers.hpp>

namespace heapsum::unfold {

using syntax::ClassId;
using Origin = guard::Kind::Origin;

Exprs operands_of(const Expr& e) {
  Exprs all;
  for (unsigned i = 0, n = e.num_args(); i < n; ++i) all.emplace_back(e.arg(i));
  return all;
}

Logic::Logic(const syntax::Program& of, const Plan& by)
    : program(of),
      plan(by),
      reference_(context_.uninterpreted_sort("Reference")),
      token_(context_.uninterpreted_sort("Token")),
      tag_(fresh_function({reference_}, token_)),
      yes(context_.bool_val(true)),
      no(context_.bool_val(false)),
      null(fresh(reference_)),
      self(fresh(reference_)),
      statics(fresh(reference_)),
      printed(fresh(reference_)),
      opaque(fresh(reference_)),
      visited(fresh(reference_)),
      end(find_constants()) {
  // Two tags for each class, and one for the constants.
  for (std::size_t i = 0; i <= kFreeTokens + 2 * program.classes.size(); ++i)
    tokens_.push_back(fresh(token_));
  find_classes_of_input();
}

void Logic::find_classes_of_input() {
  std::vector<syntax::Type> open;
  const auto add = [&](ClassId of) {
    if (!of_input_.insert(of).second) return;
    for (std::size_t f = 0; f < program[of].fields.size(); ++f)
      if (of != program.statics || !plan.roles.initialized.contains(syntax::FieldSlot(f)))
        open.push_back(program[of].fields[f].type.resolved);
  };
  if (program.has_this()) add(program.entry_owner);
  if (program.statics) add(*program.statics);
  if (plan.roles.class_of_end) add(*plan.roles.class_of_end);
  if (!program.constants.empty()) add(*program.string);
  for (const syntax::Parameter& p : program[program.entry].parameters)
    open.push_back(p.type.resolved);
  while (!open.empty()) {
    const syntax::Type type = open.back();
    open.pop_back();
    if (type.kind == syntax::Type::Kind::object)
      std::ranges::for_each(program[type.of].concrete, add);
  }
}

/// A class that is never a new object of the declared type may still be there as an alias.
bool Logic::may_be_input(ClassId of, ClassId declared) const {
  if (program[of].is_stream) return of == declared;
  return of == declared || of_input_.contains(of) ||
         std::ranges::count(program[declared].concrete, of) > 0;
}

bool Logic::is_usual(ClassId of, ClassId declared) const {
  const auto is_library = [&](syntax::MethodId m) { return program[m].is_library; };
  return may_be_input(of, declared) || plan.boxed.contains(of) ||
         std::ranges::none_of(program[of].methods, is_library);
}

Expr Logic::has_usual_class(const Expr& value, syntax::Type type) {
  if (type.kind != syntax::Type::Kind::object) return yes;
  std::vector<ClassId> others = subclasses(type.of);
  std::erase_if(others, [&](ClassId of) { return is_usual(of, type.of); });
  return negated(is_of(value, others));
}

Expr Logic::axioms() {
  z3::expr_vector tokens(context_);
  for (const Expr& one : tokens_) tokens.push_back(one);
  Exprs facts{z3::distinct(tokens), tag_(null) == tokens_[0]};
  if (program.has_this()) facts.push_back(has_tag(self, program.entry_owner, Origin::input));
  if (program.statics) facts.push_back(has_tag(statics, *program.statics, Origin::input));
  if (plan.visiting) facts.emplace_back(tag_(visited) == tokens_[0]);
  facts.push_back(axioms_of_constants());
  return all(facts);
}

Expr Logic::negated(const Expr& a) const {
  if (is(a, yes)) return no;
  if (is(a, no)) return yes;
  return kind_of(a) == Z3_OP_NOT ? a.arg(0) : !a;
}

Expr Logic::joined(const Exprs& parts, const Expr& neutral) const {
  const bool is_conjunction = is(neutral, yes);
  const Expr& absorbing = is_conjunction ? no : yes;
  std::vector<Z3_ast> kept;
  for (const Expr& part : parts) {
    if (is(part, absorbing)) return absorbing;
    if (!is(part, neutral) && (kept.empty() || kept.back() != part)) kept.push_back(part);
  }
  if (kept.size() <= 1) return kept.empty() ? neutral : Expr(z3::expr(context_, kept[0]));
  const auto count = static_cast<unsigned>(kept.size());
  Z3_ast whole = (is_conjunction ? Z3_mk_and : Z3_mk_or)(context_, count, kept.data());
  context_.check_error();
  return z3::expr(context_, whole);
}

Expr Logic::choose(const Expr& condition, const Expr& a, const Expr& b) const {
  if (is(condition, yes) || is(a, b)) return a;
  if (is(condition, no)) return b;
  if (is(a, yes)) return either(condition, b);
  if (is(a, no)) return both(negated(condition), b);
  if (is(b, yes)) return implies(condition, a);
  if (is(b, no)) return both(condition, a);
  const Expr choice =
      kind_of(condition) == Z3_OP_NOT ? z3::ite(condition.arg(0), b, a) : z3::ite(condition, a, b);
  return is_reference(a) ? flattened(choice) : choice;
}

/// Much code walks a choice of references as a tree. A large one has each of its leaves once, or swaps would double it.
Expr Logic::flattened(const Expr& choice) const {
  constexpr std::size_t kMostBranches = 12;
  std::size_t branches = 0;
  for (Exprs open{choice}; !open.empty() && branches <= kMostBranches;) {
    const Expr e = open.back();
    open.pop_back();
    if (kind_of(e) != Z3_OP_ITE) continue;
    ++branches;
    open.insert(open.end(), {e.arg(1), e.arg(2)});
  }
  if (branches <= kMostBranches) return choice;
  const std::vector<Leaf> all = leaves(choice);
  Expr flat = all.back().value;
  for (std::size_t i = all.size() - 1; i-- > 0;) flat = z3::ite(all[i].when, all[i].value, flat);
  return flat;
}

bool Logic::is_like_literal(const Expr& e) const {
  if (e.is_numeral() || signs_.contains(e)) return true;
  return kind_of(e) == Z3_OP_ITE &&
         (e.arg(1).is_numeral() || signs_.contains(e.arg(1)) || signs_.contains(e.arg(2)) ||
          (e.arg(2).is_numeral() && is_like_literal(e.arg(1))));
}

Expr Logic::same(const Expr& a, const Expr& b) const {
  if (is(a, b)) return yes;
  if (a.is_bool()) return choose(a, b, negated(b));
  if (a.is_numeral() && b.is_numeral()) return no;
  if (!signs_.empty() &&
      ((signs_.contains(a) && is(b, number(0))) || (signs_.contains(b) && is(a, number(0)))))
    return no;
  const bool are_references = is_reference(a);
  for (const auto& [x, y] : {std::pair(a, b), std::pair(b, a)})
    if (kind_of(x) == Z3_OP_ITE && (are_references || (y.is_numeral() && is_like_literal(x))))
      return choose(x.arg(0), same(x.arg(1), y), same(x.arg(2), y));
  if (are_references && (boxed_in(a) != nullptr || boxed_in(b) != nullptr))
    return boxed_in(a) == boxed_in(b) ? same(a.arg(0), b.arg(0)) : no;
  return is(a, null) || a.is_numeral() ? b == a : a == b;
}

Expr Logic::at_most(const Expr& a, const Expr& b) const {
  if (is(a, b)) return yes;
  if (a.is_numeral() && b.is_numeral()) return (a <= b).simplify();
  if (!signs_.empty() && signs_.contains(a) && is(b, number(0))) return truth(signs_.at(a) < 0);
  if (!signs_.empty() && signs_.contains(b) && is(a, number(0))) return truth(signs_.at(b) > 0);
  // The result of a comparator is a choice among literals, and is then compared with one.
  if (b.is_numeral() && kind_of(a) == Z3_OP_ITE && is_like_literal(a))
    return choose(a.arg(0), at_most(a.arg(1), b), at_most(a.arg(2), b));
  if (a.is_numeral() && kind_of(b) == Z3_OP_ITE && is_like_literal(b))
    return choose(b.arg(0), at_most(a, b.arg(1)), at_most(a, b.arg(2)));
  return a <= b;
}

std::vector<Leaf> Logic::leaves(const Expr& e) const {
  if (kind_of(e) != Z3_OP_ITE) return {{yes, e}};
  std::vector<Leaf> found;
  for (const unsigned side : {1U, 2U}) {
    const Expr condition = side == 1 ? e.arg(0) : negated(e.arg(0));
    for (const Leaf& leaf : leaves(e.arg(side))) {
      const auto known =
          std::ranges::find_if(found, [&](const Leaf& l) { return is(l.value, leaf.value); });
      const Expr when = both(condition, leaf.when);
      if (known == found.end()) {
        found.push_back({when, leaf.value});
      } else {
        known->when = either(known->when, when);
      }
    }
  }
  return found;
}

Expr Logic::default_of(syntax::Type type) const {
  if (type.is_number()) return number(0);
  return type.kind == syntax::Type::Kind::boolean ? no : null;
}

z3::sort Logic::sort_of(syntax::Type type) const { return default_of(type).get_sort(); }

Expr Logic::fresh(const z3::sort& sort) { return fresh_function({}, sort)(); }

z3::func_decl Logic::fresh_function(const std::vector<z3::sort>& domain, const z3::sort& range) {
  // A name of Z3 has 30 bits. The first million are kept for those that outlive a path.
  constexpr int kNames = (1 << 30) - 1, kLasting = 1 << 20;
  names_ = names_ == kNames ? kLasting : names_ + 1;
  return context_.function(context_.int_symbol(names_), static_cast<unsigned>(domain.size()),
                           domain.data(), range);
}

bool Logic::is_covariant(ClassId of) const {
  return syntax::is_array(program, of) && syntax::element_type(program, of).is_reference();
}

const Field& Logic::field(ClassId of, syntax::FieldSlot slot) {
  const syntax::Field& declared = syntax::field(program, of, slot);
  ClassId owner = semantics::deferred::declaring_class(program, of, slot);
  // Arrays of references may be aliases across classes, so they share their fields.
  if (is_covariant(of))
    for (owner = ClassId(0U); !is_covariant(owner);) owner = ClassId(owner.index() + 1);
  const Field*& known = by_slot_[{owner, slot}];
  if (known != nullptr) return *known;
  const bool is_key = plan.keys && plan.keys->fields.contains({owner, slot});
  const syntax::Type type =
      is_key ? syntax::Type{syntax::Type::Kind::object, plan.keys->of} : declared.type.resolved;
  known = &fields_.emplace_back(Field{fresh_function({reference_}, sort_of(type)), owner, slot,
                                      type, fields_.size(), plan.links.contains({owner, slot}),
                                      declared.is_ghost, declared.type.resolved,
                                      is_key && !plan.keys->may_be_null});
  by_function_.emplace(known->content, known);
  return *known;
}

const Field* Logic::field_of(const Expr& e) const {
  const auto found = by_function_.find(e.decl());
  return found == by_function_.end() ? nullptr : found->second;
}

Expr Logic::content(const Field& f, const Expr& holder) const {
  if (const Field* holding = boxed_in(holder))
    return holding == &f ? holder.arg(0) : default_of(f.type);
  if (const auto known = constants_.find(holder); known != constants_.end()) {
    if (is(holder, end) && in_end_.contains(f.number)) return in_end_.at(f.number);
    if (!is(holder, end) && plan.roles.ordinal == syntax::FieldOf(f.owner, f.slot))
      return number(known->second);
  }
  return f.is_ghost || is(holder, null) ? default_of(f.type) : f.content(holder);
}

Expr Logic::is_input(const Expr& value, syntax::Type type) {
  if (type.is_floating()) return yes;
  if (type.is_number()) {
    const guard::IntRange range = guard::range_of(semantics::number_type(type.kind));
    return both(at_most(number(range.least), value), at_most(value, number(range.greatest)));
  }
  if (type.kind != syntax::Type::Kind::object) return yes;
  Exprs cases{same(value, null)};
  if (is_of_input_ && type.of == program.object)
    cases.emplace_back((*is_of_input_)(tag_of(value)));
  else
    for (const Expr& one : tags_of_input(type.of)) cases.push_back(same(tag_of(value), one));
  return both(any(cases), is_known_object(value, type));
}

Exprs Logic::tags_of_input(ClassId declared) {
  Exprs tags;
  for (const ClassId of : subclasses(declared))
    if (may_be_input(of, declared)) tags.push_back(tag(of, Origin::input));
  if (!program.constants.empty() && syntax::is_subclass(program, *program.string, declared))
    tags.push_back(tag(*program.string, Origin::constant));
  return tags;
}

Expr Logic::name_classes_of_any_object() {
  constexpr std::size_t kFewClasses = 16;
  const Exprs tags = program.object ? tags_of_input(*program.object) : Exprs{};
  if (tags.size() <= kFewClasses) return yes;
  const ExprSet of_input(tags.begin(), tags.end());
  is_of_input_ = fresh_function({token_}, yes.get_sort());
  Exprs facts;
  for (const Expr& one : tokens_)
    facts.push_back(of_input.contains(one) ? Expr((*is_of_input_)(one))
                                           : negated((*is_of_input_)(one)));
  return all(facts);
}

Expr Logic::holds_input(const Field& f, const Expr& holder) {
  const Expr value = content(f, holder);
  if (plan.roles.full_mask == syntax::FieldOf(f.owner, f.slot)) return same(value, number(-1));
  if (!is_covariant(f.owner) || !f.type.is_reference()) return is_input(value, f.declared);
  Exprs by_class;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    if (const ClassId of(i); is_covariant(of))
      by_class.push_back(implies(has_tag(holder, of, Origin::input),
                                 is_input(value, syntax::element_type(program, of))));
  return all(by_class);
}

Expr Logic::has_key(const Field& f, const Expr& holder) const {
  if (!f.is_required) return yes;
  return either(has_end() ? same(holder, end) : no, negated(same(content(f, holder), null)));
}

Expr Logic::has_keys(const Expr& node) {
  Exprs each;
  for (const syntax::FieldOf& key : plan.keys ? plan.keys->fields : std::set<syntax::FieldOf>{}) {
    const Field& f = field(key);
    each.push_back(implies(is_of(node, subclasses(key.first)),
                           both(is_input(content(f, node), f.type), has_key(f, node))));
  }
  return all(each);
}

Expr Logic::has_type(const Expr& value, syntax::Type type) {
  if (type.kind != syntax::Type::Kind::object) return is_input(value, type);
  if (is_of_input_ && type.of == program.object) return yes;
  return either(same(value, null), is_of(value, subclasses(type.of)));
}

const Expr& Logic::tag(ClassId of, Origin origin) const {
  if (origin == Origin::constant) return tokens_.back();
  return tokens_[kFreeTokens + 2 * of.index() + (origin == Origin::input ? 0 : 1)];
}

Expr Logic::tag_of(const Expr& object) const {
  if (kind_of(object) == Z3_OP_ITE)
    return choose(object.arg(0), tag_of(object.arg(1)), tag_of(object.arg(2)));
  const Field* holding = boxed_in(object);
  return holding != nullptr ? tag(holding->owner, Origin::allocated) : Expr(tag_(object));
}

Expr Logic::has_tag(const Expr& object, ClassId of, Origin origin) const {
  return origin == Origin::null ? same(object, null) : same(tag_of(object), tag(of, origin));
}

const std::vector<ClassId>& Logic::subclasses(ClassId of) {
  const auto [known, is_new] = subclasses_.try_emplace(of);
  for (std::size_t i = 0; is_new && i < program.classes.size(); ++i) {
    const ClassId c(i);
    const bool has_objects = program[c].kind == syntax::Class::Kind::concrete ||
                             syntax::is_array(program, c) ||
                             (program.has_this() && c == program.entry_owner);
    if (has_objects && syntax::is_subclass(program, c, of)) known->second.push_back(c);
  }
  return known->second;
}

Expr Logic::is_of(const Expr& object, const std::vector<ClassId>& classes) {
  Exprs cases;
  for (const ClassId of : classes) {
    cases.push_back(has_tag(object, of, Origin::input));
    cases.push_back(has_tag(object, of, Origin::allocated));
    if (of == program.string) cases.push_back(has_tag(object, of, Origin::constant));
  }
  return any(cases);
}

Expr Logic::box(const Field& holding, const Expr& number) {
  auto known = boxes_.find(holding.number);
  if (known == boxes_.end()) {
    known = boxes_.emplace(holding.number, fresh_function({number.get_sort()}, reference_)).first;
    boxed_.emplace(known->second, &holding);
  }
  return known->second(number);
}

const Field* Logic::boxed_in(const Expr& e) const {
  if (boxed_.empty()) return nullptr;
  const auto found = boxed_.find(e.decl());
  return found == boxed_.end() ? nullptr : found->second;
}

}  // namespace heapsum::unfold
