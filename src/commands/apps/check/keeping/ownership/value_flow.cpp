// SPDX-License-Identifier: Apache-2.0
#include "value_flow.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include <heapsum/projects/targets.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/keeping.hpp>

namespace heapsum::check {

using syntax::ExprId;
using syntax::FieldOf;
using syntax::MethodId;

namespace {

constexpr std::size_t kMostFlowSteps = 2'000'000, kMostFlowDepth = 1500;

void join_locals(std::vector<AbstractObjects>& into, const std::vector<AbstractObjects>& more) {
  into.resize(std::max(into.size(), more.size()));
  for (auto [known, other] : std::views::zip(into, more)) known.insert_range(other);
}

}  // namespace

ValueFlow::ValueFlow(const programs::Target& target, const syntax::Roles& roles)
    : program_(target.program), roles_(roles), target_(target) {}

AbstractObjects ValueFlow::run(MethodId m, const std::vector<AbstractObjects>& operands) {
  AbstractObjects result;
  for (has_grown_ = true; std::exchange(has_grown_, false);) {
    ++pass_;
    result = call(m, program_[m].body, operands);
  }
  return result;
}

const std::vector<syntax::ClassId>& ValueFlow::subtypes(syntax::ClassId of) {
  const auto [known, is_new] = subtypes_.try_emplace(of);
  for (std::size_t c = 0; is_new && c < program_.classes.size(); ++c)
    if (syntax::is_subclass(program_, syntax::ClassId(c), of)) known->second.emplace_back(c);
  return known->second;
}

AbstractObjects ValueFlow::typed(AbstractObject object, syntax::Type type) {
  if (type.kind != syntax::Type::Kind::object || roles_.values.contains(type.of)) return {};
  object.type = type.of;
  return {object};
}

AbstractObjects ValueFlow::narrowed(const AbstractObjects& objects, syntax::ClassId to) {
  AbstractObjects all;
  const auto fits = [&](syntax::ClassId c) { return syntax::is_subclass(program_, c, to); };
  // An element is an object of the JDK only if the input may have one there, so a lawful key is no StringBuilder.
  const auto classes_of = [&](syntax::ClassId type) -> const std::vector<syntax::ClassId>& {
    return roles_.element_types.contains(type) && roles_.library.contains(to)
               ? program_[type].concrete
               : subtypes(type);
  };
  for (const AbstractObject& o : objects)
    if (fits(o.type))
      all.insert(o);
    else if (o.kind != AbstractObject::Kind::allocated &&
             std::ranges::any_of(classes_of(o.type), fits))
      all.insert_range(typed(o, {syntax::Type::Kind::object, to}));
  return all;
}

void ValueFlow::grow(AbstractObjects& known, const AbstractObjects& more) {
  const std::size_t before = known.size();
  known.insert_range(more);
  has_grown_ |= known.size() > before;
}

void ValueFlow::jump(Locals& at_label, Locals& locals) {
  has_grown_ |= at_label.size() < locals.size();
  at_label.resize(std::max(at_label.size(), locals.size()));
  for (auto [known, more] : std::views::zip(at_label, locals)) grow(known, more);
  locals.clear();
}

void ValueFlow::assign(syntax::LocalSlot slot, const AbstractObjects& value, Activation& in,
                       Locals& locals) {
  if (locals.empty()) return;
  locals[slot.index()] = value;
  grow(in.ever[slot.index()], value);
}

AbstractObjects ValueFlow::load(const AbstractObjects& holders, const FieldOf& f,
                                syntax::Type type) {
  AbstractObjects all;
  if (f != syntax::kElements && syntax::field(program_, f).is_ghost) return all;
  for (const AbstractObject& holder : holders)
    all.insert_range(holder.kind == AbstractObject::Kind::allocated ? heap_[holder.number][f]
                                                                    : loaded(holder, f, type));
  return type.kind == syntax::Type::Kind::object ? narrowed(all, type.of) : AbstractObjects{};
}

void ValueFlow::store(ExprId at, const AbstractObjects& holders, const FieldOf& f,
                      const AbstractObjects& value) {
  if (f != syntax::kElements && syntax::field(program_, f).is_ghost) return;
  for (const AbstractObject& holder : holders)
    if (holder.kind == AbstractObject::Kind::allocated)
      grow(heap_[holder.number][f], value);
    else
      stored(at, &holder, f, value);
}

/// A method of the JDK that no path has needed may put its operands into the first, and may return any of them or an element.
AbstractObjects ValueFlow::call_without_body(MethodId m, ExprId origin, const Locals& operands) {
  const syntax::Method& method = program_[m];
  AbstractObjects all = operands | std::views::join | std::ranges::to<AbstractObjects>();
  if (roles_.unknown.contains(method.owner)) {
    given_away(origin, all);
    return typed({AbstractObject::Kind::foreign}, method.result.resolved);
  }
  if (!roles_.foreign.contains(m)) throw GaveUp{origin, method.body};
  const std::size_t subject = method.kind == syntax::Method::Kind::of_class ? 1 : 0;
  if (!program_.object || subject > method.parameters.size()) return {};
  const syntax::Type any{syntax::Type::Kind::object, *program_.object};
  for (const AbstractObjects& other : operands | std::views::drop(subject + 1))
    store(origin, operands[subject], syntax::kElements, other);
  all.insert_range(load(all, syntax::kElements, any));
  const syntax::Type result = method.result.resolved;
  return result.kind == syntax::Type::Kind::object ? narrowed(all, result.of) : AbstractObjects{};
}

AbstractObjects ValueFlow::call(MethodId m, ExprId origin, Locals operands) {
  const syntax::Method& method = program_[m];
  if (method.kind == syntax::Method::Kind::abstract) return {};
  if (roles_.unknown.contains(method.owner) || deferred_in(target_).contains(method.body))
    return call_without_body(m, origin, operands);
  operands.resize(std::max<std::size_t>(method.locals, operands.size()));
  Activation& in =
      activations_.try_emplace({m, origin, operands}, Activation{m, origin, {}, operands})
          .first->second;
  if (std::exchange(in.pass, pass_) != pass_) grow(in.result, eval(method.body, in, operands));
  return in.result;
}

AbstractObjects ValueFlow::dispatch(const syntax::Invoke& e, ExprId origin, Locals operands) {
  if (roles_.passing.contains(e.target)) return operands[0];
  if (roles_.facts.contains(e.target)) return {};
  if (e.of_class) operands.emplace(operands.begin());
  const AbstractObjects receivers = operands[0];
  const syntax::Type result = program_[e.target].result.resolved;
  const bool is_about_nothing = typed({AbstractObject::Kind::foreign}, result).empty() &&
                                std::ranges::all_of(operands, std::ranges::empty);
  AbstractObjects all;
  for (const MethodId m : syntax::targets_of(program_, e)) {
    if (is_about_nothing && roles_.foreign.contains(m)) continue;
    operands[0] = narrowed(receivers, program_[m].owner);
    std::erase_if(operands[0], [&](const AbstractObject& o) {
      return o.kind == AbstractObject::Kind::allocated && program_[e.target].overridden &&
             syntax::implementation(program_, o.type, e.target) != m;
    });
    if (receivers.empty() || !operands[0].empty() || roles_.values.contains(program_[m].owner))
      all.insert_range(call(m, origin, operands));
  }
  return all;
}

/// A jump may run a `finally` on its way, so a method with one is analysed without the order of its assignments.
AbstractObjects ValueFlow::eval_try(const syntax::Try& e, Activation& in, Locals& locals) {
  if (e.finally) has_grown_ |= !std::exchange(in.has_finally, true);
  AbstractObjects all = eval(e.body, in, locals);
  for (const syntax::Catch& handler : e.handlers) {
    Locals caught = in.ever;
    assign(handler.slot, narrowed(thrown_, handler.of), in, caught);
    all.insert_range(eval(handler.body, in, caught));
    join_locals(locals, caught);
  }
  if (Locals any = in.ever; e.finally) eval(*e.finally, in, any);
  return all;
}

AbstractObjects ValueFlow::eval_control(ExprId at, Activation& in, Locals& locals) {
  const syntax::Node& node = program_[at].node;
  const std::vector<ExprId> parts = syntax::children(node);
  AbstractObjects all;
  if (std::holds_alternative<syntax::While>(node)) {
    jump(in.at_label[{at, 0}], locals);
    locals = in.at_label[{at, 0}];
    eval(parts[0], in, locals);
    Locals left = locals;
    jump(in.at_label[{at, 1}], left);
    eval(parts[1], in, locals);
    jump(in.at_label[{at, 0}], locals);
    locals = in.at_label[{at, 1}];
  } else if (std::holds_alternative<syntax::Blocks>(node)) {
    jump(in.at_label[{at, 0}], locals);
    for (std::uint32_t i = 0; i < parts.size(); ++i) {
      Locals inside = in.at_label[{at, i}];
      all.insert_range(eval(parts[i], in, inside));
      join_locals(locals, inside);
    }
  } else {
    eval(parts[0], in, locals);
    Locals first = locals;
    all = eval(parts[1], in, first);
    if (parts.size() > 2) all.insert_range(eval(parts[2], in, locals));
    join_locals(locals, first);
  }
  return all;
}

AbstractObjects ValueFlow::apply(ExprId at, Activation& in, Locals& locals, Locals operands) {
  using namespace syntax;
  const Expr& expr = program_[at];
  const Node& node = expr.node;
  const ExprId origin = roles_.foreign.contains(in.method) ? in.origin : at;
  const Locals& variables = in.has_finally ? in.ever : locals;
  if (const auto* e = std::get_if<Variable>(&node)) return variables[e->slot.index()];
  if (const auto* e = std::get_if<Invoke>(&node)) return dispatch(*e, origin, std::move(operands));
  if (const auto* e = std::get_if<Cast>(&node)) return narrowed(operands[0], e->of);
  if (const auto* e = std::get_if<ReadField>(&node); e != nullptr && e->of_class)
    return roles_.writers.contains(field_of(program_, *e))
               ? loaded_static(field_of(program_, *e), expr.type)
               : AbstractObjects{};
  if (const auto f = field_read_by(program_, at)) return load(operands[0], *f, expr.type);
  if (std::holds_alternative<New>(node) || std::holds_alternative<NewArray>(node)) {
    const auto number = static_cast<std::uint32_t>(allocations_.size());
    return typed({AbstractObject::Kind::allocated,
                  allocations_.try_emplace({at, in.origin}, number).first->second},
                 expr.type);
  }
  if (std::holds_alternative<CallByContract>(node))
    return typed({AbstractObject::Kind::foreign}, expr.type);
  if (const auto* e = std::get_if<Assign>(&node)) assign(e->slot, operands[0], in, locals);
  if (const auto* e = std::get_if<WriteElement>(&node))
    store(origin, variables[e->array.index()], kElements, operands[1]);
  if (const auto* e = std::get_if<WriteField>(&node)) {
    const FieldOf f = field_of(program_, *e);
    if (!e->of_class)
      store(origin, variables[e->object.index()], f, operands[0]);
    else if (roles_.writers.contains(f) && program_[in.method].role != Method::Role::wrapper)
      stored(origin, nullptr, f, operands[0]);
  }
  if (const auto to = target_of(node)) jump(in.at_label[*to], locals);
  if (std::holds_alternative<Throw>(node)) grow(thrown_, operands[0]);
  if (std::holds_alternative<Throw>(node) || std::holds_alternative<Unsupported>(node))
    locals.clear();
  return operands.empty() || !expr.type.is_reference() ? AbstractObjects{} : operands.back();
}

AbstractObjects ValueFlow::eval(ExprId at, Activation& in, Locals& locals) {
  using namespace syntax;
  const Node& node = program_[at].node;
  if (locals.empty() || roles_.starts.contains(at) || is_kept(program_, at) ||
      std::ranges::contains(program_.assumptions, at))
    return {};
  if (++steps_ > kMostFlowSteps || ++depth_ > kMostFlowDepth) throw GaveUp{in.origin};
  AbstractObjects value;
  if (const auto* let = std::get_if<Let>(&node)) {
    assign(let->slot, eval(let->value, in, locals), in, locals);
    value = eval(let->body, in, locals);
  } else if (const auto* attempt = std::get_if<Try>(&node)) {
    value = eval_try(*attempt, in, locals);
  } else if (std::holds_alternative<If>(node) || std::holds_alternative<And>(node) ||
             std::holds_alternative<Or>(node) || std::holds_alternative<While>(node) ||
             std::holds_alternative<Blocks>(node)) {
    value = eval_control(at, in, locals);
  } else {
    Locals operands;
    for (const ExprId part : children(node)) operands.push_back(eval(part, in, locals));
    if (!locals.empty()) value = apply(at, in, locals, std::move(operands));
  }
  --depth_;
  return value;
}

}  // namespace heapsum::check
