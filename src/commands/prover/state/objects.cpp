// SPDX-License-Identifier: Apache-2.0
#include "objects.hpp"

#include <algorithm>
#include <iterator>
#include <span>
#include <utility>

#include <heapsum/syntax/children.hpp>

namespace heapsum::prover {

using syntax::ClassId;

namespace {

std::vector<syntax::Type> statics_outside(const syntax::Program& program,
                                          const std::set<ClassId>& initialised) {
  std::vector<syntax::Type> all;
  for (std::size_t i = 0; i < program.classes.size(); ++i)
    for (const syntax::Field& f : program.classes[i].of_class)
      if (!initialised.contains(ClassId(i))) all.push_back(f.type.resolved);
  return all;
}

/// Returns the types of the static fields, without those that the entry overwrites before any other step.
std::vector<syntax::Type> statics_of_input(const syntax::Program& program) {
  if (!program.statics) return {};
  std::vector<syntax::Type> all;
  for (const syntax::Field& f : program[*program.statics].fields) all.push_back(f.type.resolved);
  const auto* steps = std::get_if<syntax::Begin>(&program[program[program.entry].body].node);
  for (const syntax::ExprId step :
       steps != nullptr ? std::span(steps->body) : std::span<const syntax::ExprId>()) {
    const auto* write = std::get_if<syntax::WriteField>(&program[step].node);
    if (write == nullptr || !write->of_class ||
        !syntax::children(program[write->value].node).empty())
      break;
    all[write->slot.index()] = {};
  }
  return all;
}

/// Returns the classes of the objects that some reference of the input may be the first to have.
std::set<ClassId> classes_of_input(const syntax::Program& program,
                                   const std::vector<syntax::Type>& statics,
                                   const std::set<ClassId>& not_covariant = {}) {
  std::vector<ClassId> waiting;
  std::set<ClassId> types, all;
  const auto add = [&](syntax::Type type) {
    if (type.kind != syntax::Type::Kind::object || !types.insert(type.of).second) return;
    std::ranges::copy_if(program[type.of].concrete, std::back_inserter(waiting), [&](ClassId of) {
      return of == type.of || !syntax::is_array(program, of) ||
             syntax::element_type(program, of).kind != syntax::Type::Kind::object ||
             !not_covariant.contains(syntax::element_type(program, of).of);
    });
  };
  if (program.has_this()) waiting.push_back(program.entry_owner);
  if (program.string) waiting.push_back(*program.string);
  if (program.object) add({syntax::Type::Kind::object, *program.object});
  for (const syntax::Parameter& p : program[program.entry].parameters) add(p.type.resolved);
  for (const syntax::Type type : statics) add(type);
  while (!waiting.empty()) {
    const ClassId next = waiting.back();
    waiting.pop_back();
    if (!all.insert(next).second) continue;
    for (const syntax::Field& f : program[next].fields)
      if (!f.is_gap() && !f.is_ghost) add(f.type.resolved);
  }
  return all;
}

}  // namespace

Objects::Objects(const syntax::Program& program, Terms& terms, const std::set<ClassId>& initialised)
    : program_(program),
      t_(terms),
      of_input_(classes_of_input(program, statics_outside(program, initialised))),
      class_of_(terms.declare({false, {0, static_cast<Wide>(program.classes.size())}})) {
  kinds({});
}

Kinds Objects::kinds(std::vector<Kind> all) {
  std::ranges::sort(all);
  const auto [at, is_new] = index_.try_emplace(std::move(all), sets_.size());
  if (is_new) sets_.push_back(&at->first);
  return at->second;
}

Kinds Objects::combined(Combination how, Kinds a, Kinds b) {
  if (a == b) return how == Combination::without ? Kinds{} : a;
  const auto [at, is_new] = combinations_.try_emplace({how, a, b});
  if (!is_new) return at->second;
  std::vector<Kind> all;
  const auto out = std::back_inserter(all);
  switch (how) {
    case Combination::joined: std::ranges::set_union((*this)[a], (*this)[b], out); break;
    case Combination::common: std::ranges::set_intersection((*this)[a], (*this)[b], out); break;
    case Combination::without: std::ranges::set_difference((*this)[a], (*this)[b], out); break;
  }
  return at->second = kinds(std::move(all));
}

Kinds Objects::only(Kinds set, Source source) { return recast(set, source, source); }

Kinds Objects::recast(Kinds set, Source from, Source to) {
  const auto [at, is_new] = recasts_.try_emplace({set, from, to});
  if (!is_new) return at->second;
  std::vector<Kind> all;
  for (const Kind kind : (*this)[set])
    if (kind.source == from) all.push_back({kind.of, to});
  return at->second = kinds(std::move(all));
}

Kinds Objects::subtypes(ClassId of) {
  const auto [at, is_new] = subtypes_.try_emplace(of);
  if (!is_new) return at->second;
  std::vector<Kind> all;
  for (std::size_t i = 0; i < program_.classes.size(); ++i)
    if (syntax::is_subclass(program_, ClassId(i), of))
      for (const Source source : {Source::input, Source::allocated, Source::stored})
        all.push_back({ClassId(i), source});
  return at->second = kinds(std::move(all));
}

Kinds Objects::every_kind() {
  std::vector<Kind> all;
  for (std::size_t i = 0; i < program_.classes.size(); ++i)
    for (const Source source : {Source::input, Source::allocated})
      all.push_back({ClassId(i), source});
  return kinds(std::move(all));
}

void Objects::leave_out_covariant(const std::set<ClassId>& values) {
  const std::set declared = classes_of_input(program_, statics_of_input(program_), values);
  std::ranges::copy_if(values, std::inserter(left_out_, left_out_.end()), [&](ClassId of) {
    return !declared.contains(of) && of_input_.erase(of) > 0;
  });
  inputs_.clear();
}

/// :never-as restricts only the reference that has an object first. Any other may be an alias of that one.
Kinds Objects::inputs(syntax::Type type) {
  if (type.kind != syntax::Type::Kind::object) return {};
  if (left_out_.contains(type.of)) return inputs({type.kind, program_.object.value()});
  const auto [at, is_new] = inputs_.try_emplace(type.of);
  if (!is_new) return at->second;
  std::vector<Kind> all = (*this)[only(subtypes(type.of), Source::input)];
  std::erase_if(all, [&](Kind kind) {
    return !of_input_.contains(kind.of) &&
           std::ranges::count(program_[type.of].concrete, kind.of) == 0;
  });
  return at->second = kinds(std::move(all));
}

Value Objects::constant(Wide number, Kind kind, Time time) {
  const Term object = t_.object(number, time);
  if (constants_.try_emplace(object, kind).second)
    t_.add_fact(object, {t_.equal(t_.apply(class_of_, {object}), t_.number(kind.of.value))});
  return {object, kinds({kind})};
}

Value Objects::blank() {
  return constant(-1, {ClassId(program_.classes.size()), Source::allocated});
}

Sort Objects::references(Kinds kinds, Time time) {
  return reference_in({only(kinds, Source::allocated) == Kinds{} ? 0 : -time * kGap,
                       only(kinds, Source::input) == Kinds{} ? 0 : kLastInput});
}

Value Objects::typed(Term term, Kinds kinds, Term condition) {
  const Term fits = t_.either(t_.equal(term, kZero), is_among(term, kinds));
  t_.add_fact(term, {t_.implies(condition, fits)});
  return {term, kinds};
}

Term Objects::is_null(Value v) { return v.kinds == Kinds{} ? kTrue : t_.equal(v.term, kZero); }

Term Objects::has_class_among(Term object, Kinds kinds) {
  const std::vector<Kind>& all = (*this)[kinds];
  const Term of = t_.apply(class_of_, {object});
  Term some = kFalse;
  for (std::size_t first = 0, last = 0; first < all.size(); first = ++last) {
    while (last + 1 < all.size() && all[last + 1].of.value == all[last].of.value + 1) ++last;
    const Term low = t_.number(all[first].of.value), high = t_.number(all[last].of.value);
    some = t_.either(some, t_.between(low, of, high));
  }
  return some;
}

Term Objects::is_among(Term object, Kinds kinds) {
  kinds = without(kinds, only(kinds, Source::stored));
  if (kinds == Kinds{} || object == kZero) return kFalse;
  if (const auto known = constants_.find(object); known != constants_.end())
    return Terms::truth(std::ranges::binary_search((*this)[kinds], known->second));
  const auto [tester, is_first] = testers_.try_emplace(kinds);
  if (is_first) tester->second = t_.declare(kBool);
  const Term test = t_.apply(tester->second, {object});
  if (!tests_.try_emplace(test, Value{object, kinds}).second) return test;
  const Term of_input = has_class_among(object, only(kinds, Source::input));
  const Term of_program = has_class_among(object, only(kinds, Source::allocated));
  const Term as_input = t_.both(t_.less(kZero, object), of_input);
  t_.add_fact(test,
              {t_.equal(test, t_.either(as_input, t_.both(t_.less(object, kZero), of_program)))});
  return test;
}

Term Objects::is_among(Value v, Kinds kinds) {
  const Kinds possible = without(v.kinds, only(v.kinds, Source::stored));
  const Kinds fitting = common(possible, kinds);
  return fitting == possible ? t_.no(is_null(v)) : is_among(v.term, fitting);
}

Term Objects::same_object(Value a, Value b) {
  return common(a.kinds, b.kinds) == Kinds{} ? kFalse : t_.equal(a.term, b.term);
}

Term Objects::is_born(Term object, Time loop) {
  const Term is_after = t_.no(is_older(object, loop));
  return t_.both(is_after, t_.at_most(t_.number(-loop * kGap), object));
}

Term Objects::is_older(Term object, Time loop) {
  return t_.at_most(t_.number(-(loop - 1) * kGap), object);
}

std::optional<Value> Objects::class_test(Term test) const {
  const auto at = tests_.find(test);
  return at == tests_.end() ? std::nullopt : std::optional(at->second);
}

}  // namespace heapsum::prover
