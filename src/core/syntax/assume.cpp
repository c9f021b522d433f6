// SPDX-License-Identifier: Apache-2.0
// An invariant that is assumed before the entry: a method that asks for it and then is what the entry was.
// An instance method is asked of what is one of its class; a static one is given what fits its parameters.
#include <algorithm>
#include <array>
#include <iterator>
#include <numeric>
#include <optional>
#include <string_view>
#include <utility>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/standard.hpp>

#include "classes/declared.hpp"
#include "invariant_calls.hpp"

namespace heapsum::syntax {

namespace {

bool is_primitive(std::string_view type) {
  constexpr auto kAll = std::to_array<std::string_view>(
      {"bool", "byte", "short", "char", "int", "long", "float", "double"});
  return std::ranges::find(kAll, type) != kAll.end();
}

bool can_be_assumed(const Method& m) {
  return m.result.name == "bool" && m.parameters.empty() != (m.kind == Method::Kind::of_class);
}

/// Returns a hint that lists the methods which --assume-method accepts.
std::string assumable_methods(const Program& program) {
  constexpr std::size_t kMostCandidates = 8;
  std::vector<std::string> all;
  for (const Class& c : program.classes)
    for (const MethodId id : c.methods)
      if (const Method& m = program[id]; can_be_assumed(m) && m.role == Method::Role::ordinary)
        all.push_back(fmt::format("{}.{}", c.name, m.name));
  if (all.empty())
    return "no method can be assumed; write an instance method without parameters that returns "
           "bool";
  if (all.size() > kMostCandidates) {
    all.resize(kMostCandidates);
    all.emplace_back("...");
  }
  return fmt::format("these methods can be assumed: {}", fmt::join(all, ", "));
}

class Assumer {
 public:
  Assumer(Program& program, const std::string& invariant,
          const std::map<std::string, std::string>& outer_fields)
      : program_(program), outer_fields_(outer_fields) {
    const std::size_t dot = invariant.rfind('.');
    class_ = invariant.substr(0, dot);
    method_ = dot == std::string::npos ? std::string{} : invariant.substr(dot + 1);
  }

  /// The complaint, or nothing.
  std::optional<Refusal> run() {
    const Method* asked = find_method(class_, method_);
    const Method* entry = find_method(program_.entry_class, program_.entry_method);
    if (asked == nullptr)
      return Refusal{fmt::format("there is no method {}{}{} to assume", class_,
                                 method_.empty() ? "" : ".", method_),
                     assumable_methods(program_)};
    if (entry == nullptr) return {};  // check_types says so
    const bool is_static = asked->kind == Method::Kind::of_class;
    if (!can_be_assumed(*asked))
      return Refusal{fmt::format("{}.{} cannot be assumed", class_, method_),
                     "it must return a boolean; an instance method takes no parameters, and a "
                     "static one takes those that "
                     "it is about"};
    where_ = program_[entry->body].where;
    return is_static ? assume_static(*entry, *asked) : assume(*entry);
  }

  std::vector<ExprId> take() { return std::move(steps_); }

 private:
  [[nodiscard]] const Method* find_method(const std::string& in, const std::string& name) const {
    const auto found = declared_method(program_, in, name);
    return found ? &program_[*found] : nullptr;
  }

  [[nodiscard]] bool is_below(const std::string& name, const std::string& other) const {
    return syntax::is_below(program_, name, other);
  }

  ExprId add(Node node) {
    program_.exprs.push_back({std::move(node), where_});
    return ExprId(program_.exprs.size() - 1);
  }
  ExprId asked_of(const std::string& variable) {
    return add(Invoke{add(Variable{variable}), method_, {}});
  }

  /// Of the receiver and of each argument that is one of the class, unless it is null.
  std::optional<Refusal> assume(const Method& entry) {
    if (entry.kind != Method::Kind::of_class && is_below(program_.entry_class, class_))
      steps_.push_back(asked_of("this"));
    if (entry.kind != Method::Kind::of_class) assume_of_outer();
    for (const Parameter& p : entry.parameters) {
      if (!is_below(p.type.name, class_)) continue;
      const ExprId given = add(Variable{p.name});
      const ExprId none = add(Equal{given, add(Null{})});
      const ExprId holds = asked_of(p.name);
      steps_.push_back(add(Or{none, holds}));
    }
    if (!steps_.empty()) return {};
    return Refusal{
        fmt::format("no argument of {} is of class {}", shown_entry(), class_), {}, true};
  }

  /// Returns the field in which objects of the class have their outer object, or null.
  [[nodiscard]] const Field* outer_field(const std::string& of) const {
    for (const Class* c : above(program_, of))
      if (const auto name = outer_fields_.find(c->name); name != outer_fields_.end())
        if (const auto f = std::ranges::find(c->fields, name->second, &Field::name);
            f != c->fields.end())
          return &*f;
    return nullptr;
  }

  void assume_of_outer() {
    std::vector<const Field*> path;
    for (const Field* f = outer_field(program_.entry_class);
         f != nullptr && std::ranges::count(path, f) == 0; f = outer_field(f->type.name)) {
      path.push_back(f);
      if (!is_below(f->type.name, class_)) continue;
      const auto outer = [&] {
        ExprId object = add(Variable{"this"});
        for (const Field* step : path) object = add(ReadField{object, step->name});
        return object;
      };
      ExprId holds = add(Invoke{outer(), method_, {}});
      for (; !path.empty(); path.pop_back())
        holds = add(Or{add(Equal{outer(), add(Null{})}), holds});
      return steps_.push_back(holds);
    }
  }

  [[nodiscard]] std::string shown_entry() const {
    return fmt::format("{}.{}", program_.entry_class, program_.entry_method);
  }

  [[nodiscard]] bool fits(const std::string& given, const std::string& wanted) const {
    return given == wanted || is_below(given, wanted) ||
           (wanted == kObject && !is_primitive(given));
  }

  /// Of a static method: each parameter takes the receiver or an argument of the entry, which no other one does.
  std::optional<Refusal> assume_static(const Method& entry, const Method& asked) {
    std::vector<Parameter> given = entry.parameters;
    if (entry.kind == Method::Kind::instance)
      given.insert(given.begin(), {{program_.entry_class, {}}, "this", {}});
    std::vector<ExprId> arguments;
    for (const Parameter& p : asked.parameters) {
      std::vector<std::string> fitting = fitting_for(p, given);
      if (fitting.size() != 1) return unclear(p, fitting);
      std::erase_if(given, [&](const Parameter& g) { return g.name == fitting[0]; });
      arguments.push_back(add(Variable{std::move(fitting[0])}));
    }
    const ExprId on = add(Variable{class_});
    steps_.push_back(add(Invoke{on, method_, std::move(arguments)}));
    return {};
  }

  /// The one that has the parameter's name, else all that fit; of several those of just its type, where there are any.
  [[nodiscard]] std::vector<std::string> fitting_for(const Parameter& p,
                                                     const std::vector<Parameter>& given) const {
    std::vector<std::string> all, of_type;
    for (const Parameter& g : given) {
      if (!fits(g.type.name, p.type.name)) continue;
      if (shown(g.name) == p.name) return {g.name};
      all.push_back(g.name);
      if (g.type.name == p.type.name) of_type.push_back(g.name);
    }
    return all.size() > 1 && !of_type.empty() ? of_type : all;
  }

  /// What a parameter is called that takes it.
  static std::string shown(const std::string& name) { return name == "this" ? "self" : name; }

  [[nodiscard]] Refusal unclear(const Parameter& p, const std::vector<std::string>& fitting) const {
    const std::string asks =
        fmt::format("{}.{} asks for [{} {}]", class_, method_, p.type.name, p.name);
    if (fitting.empty())
      return {fmt::format("{}, but neither the receiver nor a remaining argument of {} fits", asks,
                          shown_entry()),
              "each parameter must have the type of the receiver or of an argument, or a supertype",
              true};
    std::vector<std::string> names;
    for (const std::string& name : fitting) names.push_back(shown(name));
    return {
        fmt::format("{}, which may be {} of {}", asks, fmt::join(fitting, " or "), shown_entry()),
        fmt::format("call the parameter {}", fmt::join(names, " or "))};
  }

  Program& program_;
  const std::map<std::string, std::string>& outer_fields_;
  std::string class_, method_;
  Span where_{};
  std::vector<ExprId> steps_{};
};

ExprId add_at_entry(Program& program, Node node) {
  const MethodId entry = *declared_method(program, program.entry_class, program.entry_method);
  program.exprs.push_back({std::move(node), program[program[entry].body].where});
  return ExprId(program.exprs.size() - 1);
}

std::optional<Refusal> assume_one(Program& program, const std::string& invariant,
                                  const std::map<std::string, std::string>& outer_fields) {
  const auto conditions = conditions_on_operands(program, invariant, outer_fields);
  if (!conditions) return conditions.error();
  if (conditions.value().empty()) return {};  // there is no entry, and check_types says so
  std::vector<ExprId> steps;
  for (const ExprId condition : conditions.value())
    steps.push_back(add_at_entry(program, Assume{condition}));
  std::ranges::copy(steps, std::back_inserter(program.assumptions));
  steps.push_back(call_of_entry(program));
  if (!program.after_assuming) program.after_assuming = steps.back();
  wrap_entry(program, "where-" + invariant.substr(invariant.rfind('.') + 1),
             add_at_entry(program, Begin{std::move(steps)}));
  return {};
}

}  // namespace

Result<std::vector<ExprId>, Refusal> conditions_on_operands(
    Program& program, const std::string& invariant,
    const std::map<std::string, std::string>& outer_fields) {
  Assumer assumer(program, invariant, outer_fields);
  if (auto refusal = assumer.run()) return Failure{*std::move(refusal)};
  return assumer.take();
}

ExprId call_of_entry(Program& program) {
  const Method& entry =
      program[*declared_method(program, program.entry_class, program.entry_method)];
  const bool is_static = entry.kind == Method::Kind::of_class;
  const ExprId on = add_at_entry(program, Variable{is_static ? program.entry_class : "this"});
  std::vector<ExprId> arguments;
  for (const Parameter& p : entry.parameters)
    arguments.push_back(add_at_entry(program, Variable{p.name}));
  return add_at_entry(program, Invoke{on, program.entry_method, arguments});
}

void wrap_entry(Program& program, const std::string& purpose, ExprId body) {
  Method made = program[*declared_method(program, program.entry_class, program.entry_method)];
  made.contract = {};
  made.kind = made.kind == Method::Kind::of_class ? made.kind : Method::Kind::instance;
  made.name = free_method_name(program, fmt::format("{}-{}", program.entry_method, purpose));
  made.body = body;
  made.role = Method::Role::wrapper;
  if (program.entry_called.empty()) program.entry_called = program.entry_method;
  program.entry_method = made.name;
  program.methods.push_back(std::move(made));
  const auto in = std::ranges::find(program.classes, program.entry_class, &Class::name);
  in->methods.emplace_back(program.methods.size() - 1);
}

std::optional<Refusal> assume_before_entry(Program& program, const std::string& invariant) {
  return assume_one(program, invariant, {});
}

std::optional<Refusal> assume_all(Program& program, const std::vector<std::string>& invariants,
                                  Unfit unfit, const std::optional<Keeps>& keeps) {
  const std::vector<bool> is_asserted =
      keeps ? keep_all(program, invariants, *keeps) : std::vector<bool>(invariants.size());
  // The last wrapper runs first. The shape and the sentinel prune inputs, and the keys are best read in a valid structure.
  std::vector<std::size_t> order(invariants.size());
  std::iota(order.begin(), order.end(), 0);
  std::ranges::stable_partition(order, [&](std::size_t i) {
    const std::optional<Implied> kind = implied_by(invariants[i]);
    return kind == Implied::keys || kind == Implied::elements;
  });
  for (const std::size_t i : order) {
    auto wrong = assume_one(program, invariants[i], keeps.value_or(Keeps{}).outer_fields);
    if (!wrong || (wrong->is_unfit && (is_asserted[i] || implied_by(invariants[i])))) continue;
    if (!wrong->is_unfit || unfit == Unfit::wrong) return wrong;
    program.unfit.push_back(i);
  }
  return {};
}

}  // namespace heapsum::syntax
