// SPDX-License-Identifier: Apache-2.0
#include <heapsum/syntax/keeping.hpp>

#include <heapsum/base/check.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>

#include "classes/declared.hpp"
#include "invariant_calls.hpp"

namespace heapsum::syntax {
namespace {

std::pair<std::string, std::string> class_and_method(const std::string& invariant) {
  const std::size_t dot = invariant.rfind('.');
  return {invariant.substr(0, dot), dot == std::string::npos ? "" : invariant.substr(dot + 1)};
}

/// Builds `(var T result := (try call (finally assertions…)) in (begin assertions of the result… result))`.
class Keeper {
 public:
  Keeper(Program& program, MethodId entry, const Keeps& keeps)
      : program_(program),
        entry_(program[entry]),
        keeps_(keeps),
        where_(program.is_from_class_files() ? program[entry_.body].where : entry_.where) {}

  /// Returns whether the invariant is about some object.
  bool add_invariant(const std::string& invariant) {
    const auto [of, name] = class_and_method(invariant);
    const std::optional<MethodId> method = declared_method(program_, of, name);
    const auto conditions = conditions_on_operands(program_, invariant, keeps_.outer_fields);
    // Any other mistake is reported where the invariant is assumed.
    if (!method || (!conditions && !conditions.error().is_unfit)) return false;
    const std::size_t before = program_.keeping.assertions.size();
    if (conditions)
      for (const ExprId condition : conditions.value()) at_exit_.push_back(asserted(condition));
    add_for_result(of, program_[*method]);
    return program_.keeping.assertions.size() > before;
  }

  void finish() {
    if (program_.keeping.assertions.empty()) return;
    const bool throws = has([](const Throw&) { return true; });
    ExprId value = call_of_entry(program_);
    std::vector<ExprId> rest = at_exit_;
    if (!rest.empty() && (throws || keeps_.may_excuse_errors)) {
      value = add(Try{value, {}, add(Begin{std::exchange(rest, {})})});
      program_.keeping.attempt = value;
    }
    rest.insert(rest.end(), of_result_.begin(), of_result_.end());
    rest.push_back(result());
    wrap_entry(program_, "keeping",
               add(Let{entry_.result, kResultOfEntry, value, add(Begin{std::move(rest)})}));
  }

 private:
  ExprId add(Node node) {
    program_.exprs.push_back({std::move(node), where_});
    return ExprId(program_.exprs.size() - 1);
  }
  ExprId result() { return add(Variable{kResultOfEntry}); }
  ExprId asserted(ExprId condition) {
    return program_.keeping.assertions.emplace_back(add(Assert{condition, Duty::invariant}));
  }

  template <typename Test>
  [[nodiscard]] bool has(const Test& test) const {
    const auto passes = [&](const auto& node) {
      if constexpr (std::is_invocable_v<Test, decltype(node)>) return test(node);
      return false;
    };
    return std::ranges::any_of(program_.exprs,
                               [&](const Expr& e) { return std::visit(passes, e.node); });
  }

  /// A result of a supertype may be any stored element, which nothing was assumed of. It counts where the code allocates one.
  void add_for_result(const std::string& owner, const Method& invariant) {
    const bool is_static = invariant.kind == Method::Kind::of_class;
    if (is_static && invariant.parameters.size() != 1) return;
    const std::string of = is_static ? invariant.parameters[0].type.name : owner;
    const std::string& declared = entry_.result.name;
    if (declared_class(program_, of) == nullptr) return;
    ExprId object = result(), is_other = add(Equal{result(), add(Null{})});
    if (!is_below(program_, declared, of)) {
      if ((declared != "Object" && !is_below(program_, of, declared)) ||
          !has([&](const New& e) { return is_below(program_, e.class_name, of); }))
        return;
      object = add(Cast{of, object});
      is_other = add(Not{add(InstanceOf{result(), of})});
    }
    const ExprId holds = is_static ? add(Invoke{add(Variable{owner}), invariant.name, {object}})
                                   : add(Invoke{object, invariant.name, {}});
    of_result_.push_back(asserted(add(Or{is_other, holds})));
  }

  Program& program_;
  const Method entry_;
  const Keeps& keeps_;
  Span where_;
  std::vector<ExprId> at_exit_, of_result_;
};

std::set<ExprId> assumptions_outside_libraries(const Program& program) {
  std::set<ExprId> all;
  for (const Method& m : program.methods)
    if (!m.is_library && m.role != Method::Role::wrapper)
      for (const ExprId e : subexpressions(program, m.body))
        if (std::holds_alternative<Assume>(program[e].node)) all.insert(e);
  return all;
}

}  // namespace

std::vector<bool> keep_all(Program& program, const std::vector<std::string>& invariants,
                           const Keeps& keeps) {
  std::vector<bool> is_asserted(invariants.size());
  const auto entry = declared_method(program, program.entry_class, program.entry_method);
  if (!entry) return is_asserted;
  std::ranges::copy_if(invariants, std::back_inserter(program.keeping.invariants),
                       [](const std::string& invariant) { return !implied_by(invariant); });
  program.keeping.own_assumptions = assumptions_outside_libraries(program);
  Keeper keeper(program, *entry, keeps);
  for (std::size_t i = 0; i < invariants.size(); ++i)
    is_asserted[i] = keeper.add_invariant(invariants[i]);
  keeper.finish();
  return is_asserted;
}

const Invoke& invariant_call(const Program& program, ExprId check) {
  const auto* assumption = std::get_if<Assume>(&program[check].node);
  ExprId condition = assumption != nullptr ? assumption->condition
                                           : std::get<Assert>(program[check].node).condition;
  while (const auto* guarded = std::get_if<Or>(&program[condition].node))
    condition = guarded->right;
  return std::get<Invoke>(program[condition].node);
}

std::vector<MethodId> invariant_methods(const Program& program) {
  std::vector<MethodId> all;
  for (const std::string& invariant : program.keeping.invariants) {
    const auto [of, name] = class_and_method(invariant);
    if (const auto method = declared_method(program, of, name)) all.push_back(*method);
  }
  return all;
}

ExprId kept_call(const Program& program) {
  if (const auto attempt = program.keeping.attempt)
    return std::get<Try>(program[*attempt].node).body;
  // The wrapper is built after its assertions.
  for (std::size_t e = program.keeping.assertions.back().index(); e < program.exprs.size(); ++e)
    if (const auto* let = std::get_if<Let>(&program.exprs[e].node);
        let != nullptr && let->variable == kResultOfEntry)
      return let->value;
  HS_CHECK(false);
}

Program without_keeping(Program program) {
  for (const ExprId assertion : std::exchange(program.keeping.assertions, {}))
    program.exprs[assertion.index()].node = Boolean{true};
  return program;
}

}  // namespace heapsum::syntax
