// SPDX-License-Identifier: Apache-2.0
// The cells and edges of expressions. A name that is not declared gives no value: check_types
// reports it later.
#include <algorithm>
#include <utility>
#include <variant>

#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/standard.hpp>

#include <heapsum/syntax/each_child.hpp>
#include "check/scope.hpp"
#include "inference.hpp"

namespace heapsum::syntax {

class Constraints {
 public:
  explicit Constraints(Inference& inference)
      : in_(inference), program_(inference.program_), graph_(inference.graph_) {}

  void run() {
    for (std::size_t i = 0; i < program_.classes.size(); ++i) {
      for (const MethodId m : program_.classes[i].methods) method(ClassId(i), m);
      start(ClassId(i));
      for (const Clause& clause : program_.classes[i].invariants) operand(clause.condition);
    }
  }

 private:
  using Taker = std::optional<CellId>;  // nothing: the value is dropped
  using Access = Inference::Access;

  void start(ClassId owner) {
    scope_ = Scope{};
    locals_.clear();
    bind("this", constant(Values::only(Sort::reference, owner)));
  }

  void method(ClassId owner, MethodId id) {
    const Method& m = program_[id];
    const Inference::Signature& signature = in_.signatures_[id.index()];
    start(owner);
    for (std::size_t i = 0; i < m.parameters.size(); ++i)
      bind(m.parameters[i].name, signature.parameters[i]);
    if (m.kind != Method::Kind::abstract) walk(m.body, signature.result);
    for (const Clause& clause : m.contract.clauses) {
      const bool is_thrown = clause.kind == Clause::Kind::exceptional;
      if (is_thrown) bind(clause.variable, constant(in_.values_of(clause.thrown.name)));
      const bool has_result = clause.kind == Clause::Kind::postcondition;
      if (has_result) bind("result", signature.result);
      operand(clause.condition);
      if (is_thrown || has_result) scope_.leave();
    }
    for (const Modified& part : m.contract.modifies.value_or(std::vector<Modified>{})) {
      operand(part.object);
      if (part.part == HeapPart::element) operand(part.index);
    }
  }

  void bind(std::string_view name, CellId cell) {
    scope_.enter(name, {});
    locals_.push_back(cell);
  }
  [[nodiscard]] std::optional<CellId> local(std::string_view name) const {
    const Scope::Local* found = scope_.find(name);
    return found == nullptr ? std::nullopt : std::optional(locals_[found->slot.index()]);
  }
  [[nodiscard]] std::optional<ClassId> class_named(const std::string& name) const {
    return local(name) || name == kUnit ? std::nullopt : in_.table_.find_class(name);
  }
  [[nodiscard]] std::optional<ClassId> class_named(ExprId id) const {
    const auto* v = std::get_if<Variable>(&program_[id].node);
    return v == nullptr ? std::nullopt : class_named(v->name);
  }

  CellId constant(Values values) { return graph_.add({values}); }
  CellId taken(ExprId id, Cell cell) {
    const CellId taker = graph_.add(cell);
    walk(id, taker);
    return taker;
  }
  CellId operand(ExprId id) { return taken(id, {.uses = {.as_value = true}}); }
  CellId condition(ExprId id) {
    return taken(id, {.uses = {.as_condition = true}, .fixed = Sort::boolean});
  }
  static Cell receiver() { return {.uses = {.as_object = true}, .fixed = Sort::reference}; }

  void deliver(Inference::Delivery delivery) {
    graph_.flow(delivery.from, delivery.to);
    in_.deliveries_.push_back(delivery);
  }
  void give(ExprId id, Values values, Taker to) {
    if (to) deliver({id, constant(values), *to});
  }
  void give_declared(ExprId id, std::optional<CellId> from, Taker to) {
    if (to && from) deliver({.expr = id, .from = *from, .to = *to, .is_declared = true});
  }

  void walk(ExprId id, Taker to) {
    std::visit([&](auto& e) { add(e, id, to); }, program_.exprs[id.index()].node);
  }

  std::optional<CellId> used_local(ExprId id, const std::string& name) {
    if (!local(name) && std::ranges::find(scope_.slots(), name) != scope_.slots().end())
      in_.out_of_scope_.emplace(id, name);
    return local(name);
  }

  void add(const Variable& e, ExprId id, Taker to) {
    if (e.name != kUnit || local(e.name)) return give_declared(id, used_local(id, e.name), to);
    in_.units_.push_back(id);
    give(id, Values::only(Sort::unit), to);
  }
  void add(const Null& /*e*/, ExprId id, Taker to) { give(id, Values::only(Sort::reference), to); }
  void add(const Text& /*e*/, ExprId id, Taker to) { give(id, in_.values_of(kString), to); }
  void add(const OneOf<New, CallByContract> auto& e, ExprId id, Taker to) {
    give(id, in_.values_of(e.class_name), to);
  }
  void add(const NewArray& e, ExprId id, Taker to) {
    operand(e.length);
    give(id, in_.values_of(e.type.name), to);
  }
  void add(const OneOf<Integer, Decimal, Arithmetic, Unary, Convert> auto& /*e*/, ExprId id,
           Taker to) {
    for (const ExprId child : children(program_[id].node)) operand(child);
    give(id, Values::only(Sort::number), to);
  }
  void add(
      const OneOf<Boolean, Compare, Not, And, Or, Assert, Assume, Fresh, Unchanged> auto& /*e*/,
      ExprId id, Taker to) {
    for (const ExprId child : children(program_[id].node)) operand(child);
    give(id, Values::only(Sort::boolean), to);
  }
  void add(const OneOf<BreakLoop, ContinueLoop, Goto, Throw, Unsupported> auto& /*e*/, ExprId id,
           Taker /*to*/) {
    for (const ExprId child : children(program_[id].node)) operand(child);
  }

  void add(const Equal& e, ExprId id, Taker to) {
    const auto* right = std::get_if<Boolean>(&program_[e.right].node);
    if (right != nullptr && right->value)
      condition(e.left);
    else
      in_.equalities_.push_back({id, operand(e.left), operand(e.right)});
    give(id, Values::only(Sort::boolean), to);
  }

  void add(const OneOf<Cast, InstanceOf> auto& e, ExprId id, Taker to) {
    // A test that was generated for an access treats its operand as the access does.
    Cell cell = receiver();
    cell.uses.as_value = !program_.written.contains(id);
    const std::size_t before = in_.deliveries_.size();
    const CellId object = taken(e.object, cell);
    for (std::size_t i = before; cell.uses.as_value && i < in_.deliveries_.size(); ++i)
      if (in_.deliveries_[i].to == object) in_.deliveries_[i].is_tested = true;
    const bool is_cast = std::holds_alternative<Cast>(program_[id].node);
    give(id, is_cast ? in_.values_of(e.class_name) : Values::only(Sort::boolean), to);
  }

  void add(const If& e, ExprId /*id*/, Taker to) {
    condition(e.condition);
    walk(e.then_branch, to);
    walk(e.else_branch, to);
  }
  void add(const While& e, ExprId id, Taker to) {
    operand(e.condition);
    walk(e.body, {});
    give(id, Values::only(Sort::boolean), to);
  }
  void add(const Begin& e, ExprId id, Taker to) {
    if (e.body.empty()) give(id, Values::only(Sort::unit), to);
    for (const ExprId one : e.body) walk(one, one == e.body.back() ? to : Taker{});
  }
  void add(const Blocks& e, ExprId /*id*/, Taker to) {
    for (const Block& block : e.blocks) walk(block.body, to);
  }
  void add(const Old& e, ExprId /*id*/, Taker to) { walk(e.value, to); }
  void add(const Try& e, ExprId /*id*/, Taker to) {
    walk(e.body, to);
    for (const Catch& handler : e.handlers) {
      bind(handler.variable, constant(in_.values_of(handler.class_name)));
      walk(handler.body, to);
      scope_.leave();
    }
    if (e.finally) walk(*e.finally, {});
  }

  void add(Let& e, ExprId id, Taker to) {
    const CellId cell = in_.declare(Inference::Declaration::Kind::variable, e.type,
                                    program_.written.contains(id) ? "" : e.variable);
    walk(e.value, cell);
    bind(e.variable, cell);
    walk(e.body, to);
    scope_.leave();
  }
  void add(const Assign& e, ExprId id, Taker to) {
    const auto cell = e.variable == "this" ? std::nullopt : used_local(id, e.variable);
    walk(e.value, cell);
    give_declared(id, cell, to);
  }

  /// `on` is the class of a static member.
  void access(Access made, std::optional<ClassId> on, Taker to) {
    made.result = graph_.add({});
    give_declared(made.expr, made.result, to);
    if (!on) return in_.accesses_.push_back(std::move(made));
    if (made.is_call) {
      if (const auto m = in_.table_.find_method(*on, made.member)) in_.link_call(made, *m);
    } else if (const auto slot = in_.table_.find_static(*on, made.member);
               slot && in_.resolved_.statics) {
      in_.link_field(made, in_.field_cell(*in_.resolved_.statics, *slot));
    }
  }
  CellId object_of(ExprId id) { return class_named(id) ? CellId{} : taken(id, receiver()); }
  Access on_variable(ExprId id, const std::string& name) {
    Access made{
        .expr = id, .object = graph_.add(receiver()), .result = {}, .variable = local(name)};
    if (made.variable) graph_.flow(*made.variable, made.object);
    return made;
  }

  void add(const ReadField& e, ExprId id, Taker to) {
    access({id, object_of(e.object), {}, {}, e.field}, class_named(e.object), to);
  }
  void add(const Invoke& e, ExprId id, Taker to) {
    Access made{id, object_of(e.object), {}, {}, e.method, true};
    for (const ExprId argument : e.arguments) made.operands.push_back(taken(argument, {}));
    access(std::move(made), class_named(e.object), to);
  }
  void add(const WriteField& e, ExprId id, Taker to) {
    Access made = on_variable(id, e.variable);
    made.operands = {taken(e.value, {})};
    made.member = e.field;
    access(std::move(made), class_named(e.variable), to);
  }
  void add(const ReadElement& e, ExprId id, Taker to) {
    const CellId array = operand(e.array);
    operand(e.index);
    access({id, array, {}}, {}, to);
  }
  void add(const WriteElement& e, ExprId id, Taker to) {
    operand(e.index);
    operand(e.value);
    access(on_variable(id, e.variable), {}, to);
  }

  Inference& in_;
  Program& program_;
  ValueGraph& graph_;
  Scope scope_;
  std::vector<CellId> locals_;  // by slot
};

void add_constraints(Inference& inference) { Constraints(inference).run(); }

}  // namespace heapsum::syntax
