// SPDX-License-Identifier: Apache-2.0
#include "refusals.hpp"

#include <algorithm>
#include <map>
#include <ranges>
#include <set>

#include <heapsum/blame/cause.hpp>
#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/loops.hpp>

#include "emptiness.hpp"

namespace heapsum::check {
namespace {

using semantics::InputHeap;
using syntax::ExprId;
using syntax::LocalSlot;
using syntax::Program;

/// The branches of one method, and the variables that hold something of the entry's arguments.
class MethodTests {
 public:
  MethodTests(const Program& program, const syntax::Roles& roles, syntax::MethodId m,
              std::set<LocalSlot> from_arguments)
      : program_(program),
        roles_(roles),
        code_(syntax::subexpressions(program, program[m].body)),
        from_arguments_(std::move(from_arguments)) {
    for (const ExprId e : code_)
      for (const ExprId part : syntax::children(program[e].node)) parents_[part] = e;
    for (std::size_t known = ~std::size_t{0};
         std::exchange(known, from_arguments_.size()) != from_arguments_.size();)
      for (const ExprId e : code_)
        if (const auto stored = stored_by(e); stored && reads_argument(stored->second))
          from_arguments_.insert(stored->first);
  }

  [[nodiscard]] bool reads_argument(ExprId whole) const {
    return std::ranges::any_of(syntax::subexpressions(program_, whole), [&](ExprId e) {
      const auto* variable = std::get_if<syntax::Variable>(&program_[e].node);
      if (variable == nullptr || is_class_name(e)) return false;
      const std::optional<ExprId> value =
          program_.temporaries.contains(variable->name) ? value_of_temporary(e) : std::nullopt;
      return value ? reads_argument(*value) : from_arguments_.contains(variable->slot);
    });
  }

  /// Returns the variables of the callee that get something of the entry's arguments.
  [[nodiscard]] std::set<LocalSlot> passed_by(ExprId at) const {
    std::set<LocalSlot> all;
    const auto* call = std::get_if<syntax::Invoke>(&program_[at].node);
    if (call == nullptr) return all;
    if (!call->of_class && reads_argument(call->object)) all.emplace(0U);
    for (std::size_t i = 0; i < call->arguments.size(); ++i)
      if (reads_argument(call->arguments[i])) all.emplace(i + 1);
    return all;
  }

  /// Adds the values of the variables that the expressions read. Returns whether a parameter is among those.
  bool add_sources(std::vector<ExprId>& values, std::size_t parameters) const {
    std::set<LocalSlot> read;
    for (std::size_t next = 0; next < values.size(); ++next)
      for (const ExprId e : syntax::subexpressions(program_, values[next])) {
        const auto* variable = std::get_if<syntax::Variable>(&program_[e].node);
        if (variable == nullptr || is_class_name(e)) continue;
        if (const auto value = program_.temporaries.contains(variable->name) ? value_of_temporary(e)
                                                                             : std::nullopt)
          values.push_back(*value);
        else if (read.insert(variable->slot).second)
          for (const ExprId store : code_)
            if (const auto stored = stored_by(store); stored && stored->first == variable->slot)
              values.push_back(stored->second);
      }
    return std::ranges::any_of(
        read, [&](LocalSlot s) { return s.index() >= 1 && s.index() <= parameters; });
  }

  /// One of the expressions reads a variable with several assignments, so other tests decide its value.
  [[nodiscard]] bool reads_reassigned(const std::vector<ExprId>& values) const {
    const auto is_reassigned = [&](ExprId e) {
      const auto* variable = std::get_if<syntax::Variable>(&program_[e].node);
      if (variable == nullptr || is_class_name(e) ||
          (program_.temporaries.contains(variable->name) && value_of_temporary(e)))
        return false;
      return std::ranges::count_if(code_, [&](ExprId store) {
               const auto* assign = std::get_if<syntax::Assign>(&program_[store].node);
               return assign != nullptr && assign->slot == variable->slot;
             }) > 1;
    };
    return std::ranges::any_of(values, [&](ExprId value) {
      return std::ranges::any_of(syntax::subexpressions(program_, value), is_reassigned);
    });
  }

  /// Returns the variable of which the expression is a plain copy, if the method assigns that nowhere.
  [[nodiscard]] std::optional<LocalSlot> copied_by(ExprId e) const {
    const syntax::Node& node = program_[e].node;
    if (const auto* cast = std::get_if<syntax::Cast>(&node)) return copied_by(cast->object);
    if (const ExprId passed = syntax::without_passing(program_, roles_, e); passed != e)
      return copied_by(passed);
    const auto* variable = std::get_if<syntax::Variable>(&node);
    if (variable == nullptr) return std::nullopt;
    if (const auto value =
            program_.temporaries.contains(variable->name) ? value_of_temporary(e) : std::nullopt)
      return copied_by(*value);
    std::vector<ExprId> values;
    for (const ExprId other : code_)
      if (const auto* assign = std::get_if<syntax::Assign>(&program_[other].node);
          assign != nullptr && assign->slot == variable->slot && assign->value < e)
        values.push_back(assign->value);
    const auto assigns = [&](ExprId other) {
      const auto* assign = std::get_if<syntax::Assign>(&program_[other].node);
      return assign != nullptr && assign->slot == variable->slot;
    };
    if (std::ranges::count_if(code_, assigns) != std::ssize(values) || values.size() > 1)
      return std::nullopt;
    return values.empty() ? variable->slot : copied_by(values[0]);
  }

  /// Returns the conditions of the statement that leads to the expression.
  [[nodiscard]] std::vector<ExprId> tests_before(ExprId at) const {
    for (ExprId e = at; parents_.contains(e); e = parents_.at(e)) {
      const syntax::Node& parent = program_[parents_.at(e)].node;
      if (const auto* blocks = std::get_if<syntax::Blocks>(&parent))
        return tests_of_block(parents_.at(e), *blocks, e);
      const bool is_branch = std::holds_alternative<syntax::If>(parent) ||
                             std::holds_alternative<syntax::And>(parent) ||
                             std::holds_alternative<syntax::Or>(parent);
      if (is_branch && syntax::children(parent).front() != e)
        return {syntax::children(parent).front()};
    }
    return {};
  }

 private:
  [[nodiscard]] std::optional<std::pair<LocalSlot, ExprId>> stored_by(ExprId e) const {
    if (const auto* assign = std::get_if<syntax::Assign>(&program_[e].node))
      return {{assign->slot, assign->value}};
    if (const auto* let = std::get_if<syntax::Let>(&program_[e].node))
      return {{let->slot, let->value}};
    return std::nullopt;
  }

  [[nodiscard]] bool is_class_name(ExprId e) const {
    const syntax::Node* parent = parents_.contains(e) ? &program_[parents_.at(e)].node : nullptr;
    const auto* call = std::get_if<syntax::Invoke>(parent);
    const auto* read = std::get_if<syntax::ReadField>(parent);
    return (call != nullptr && call->of_class && call->object == e) ||
           (read != nullptr && read->of_class);
  }

  /// Returns the value of the last assignment before the use, in a sequence around it.
  [[nodiscard]] std::optional<ExprId> value_of_temporary(ExprId use) const {
    const LocalSlot slot = std::get<syntax::Variable>(program_[use].node).slot;
    for (ExprId e = use; parents_.contains(e); e = parents_.at(e))
      if (const auto* steps = std::get_if<syntax::Begin>(&program_[parents_.at(e)].node))
        for (auto step = std::ranges::find(steps->body, e); step != steps->body.begin();)
          if (const auto stored = stored_by(*--step); stored && stored->first == slot)
            return stored->second;
    return std::nullopt;
  }

  struct Edge {
    std::size_t from, to;
    std::optional<ExprId> test;
  };

  [[nodiscard]] std::vector<Edge> edges_of(const syntax::Blocks& all) const {
    std::vector<Edge> edges;
    for (std::size_t i = 0; i < all.blocks.size(); ++i)
      for (const ExprId e : syntax::subexpressions(program_, all.blocks[i].body))
        if (const auto* jump = std::get_if<syntax::Goto>(&program_[e].node)) {
          const auto* branch = std::get_if<syntax::If>(&program_[parents_.at(e)].node);
          edges.push_back({i, jump->target,
                           branch != nullptr ? std::optional(branch->condition) : std::nullopt});
        }
    return edges;
  }

  [[nodiscard]] std::uint32_t line_of(ExprId e) const {
    return program_.source.place(program_[e].where.begin).line;
  }

  /// Returns nothing unless the edge leads back to the head of a loop.
  [[nodiscard]] std::vector<ExprId> tests_of_loop(ExprId owner, const Edge& back,
                                                  const std::vector<Edge>& edges) const {
    std::vector<ExprId> tests;
    for (const syntax::Loop& loop : syntax::loops_in(program_, syntax::CallGraph(program_), owner))
      if (loop.head == syntax::Label{owner, static_cast<std::uint32_t>(back.to)} &&
          loop.blocks.contains(static_cast<std::uint32_t>(back.from)))
        for (const Edge& inner : edges)
          if (inner.test && loop.code.contains(*inner.test)) tests.push_back(*inner.test);
    return tests;
  }

  /// Bytecode has a block for each operand of `&&`, and those of one statement share their line. A throw behind a loop follows all
  /// tests of the loop, as where a search has found nothing.
  [[nodiscard]] std::vector<ExprId> tests_of_block(ExprId owner, const syntax::Blocks& all,
                                                   ExprId body) const {
    const std::vector<Edge> edges = edges_of(all);
    std::vector<ExprId> tests;
    std::vector<std::size_t> blocks{static_cast<std::size_t>(
        std::ranges::find(all.blocks, body, &syntax::Block::body) - all.blocks.begin())};
    const auto add = [&](const Edge& edge) {
      if (edge.test && std::ranges::count(tests, *edge.test) == 0) tests.push_back(*edge.test);
      if (std::ranges::count(blocks, edge.from) == 0) blocks.push_back(edge.from);
    };
    // Both sides of an earlier operand lead to a later one, or to where a later one leads.
    const auto is_within = [&](std::size_t block) {
      return std::ranges::any_of(edges, [&](const Edge& e) {
        return (e.from == block || e.to == block) && e.test &&
               std::ranges::count(tests, *e.test) > 0;
      });
    };
    const auto is_of_same_statement = [&](ExprId test) {
      return std::ranges::any_of(tests,
                                 [&](ExprId known) { return line_of(known) == line_of(test); }) &&
             std::ranges::all_of(edges,
                                 [&](const Edge& e) { return e.test != test || is_within(e.to); });
    };
    const auto add_tests_before = [&](std::size_t block) {
      const bool is_first = tests.empty();
      for (const Edge& edge : edges) {
        if (edge.to != block) continue;
        if (is_first || (edge.test && is_of_same_statement(*edge.test))) add(edge);
        for (const ExprId test : tests_of_loop(owner, edge, edges))
          if (!std::ranges::contains(tests, test)) tests.push_back(test);
      }
    };
    for (std::size_t known = 0; std::exchange(known, blocks.size()) != blocks.size();)
      for (std::size_t next = 0; next < blocks.size();) add_tests_before(blocks[next++]);
    return tests;
  }

  const Program& program_;
  const syntax::Roles& roles_;
  std::vector<ExprId> code_;
  std::map<ExprId, ExprId> parents_;
  std::set<LocalSlot> from_arguments_;
};

using Stack = std::vector<explore::Active>;

Stack without_wrappers(const Program& program, Stack stack) {
  std::erase_if(stack, [&](const explore::Active& a) {
    return program[a.in].role == syntax::Method::Role::wrapper;
  });
  return stack;
}

Stack stack_at_throw(const Program& program, const InputHeap& input, std::uint64_t most_steps) {
  return without_wrappers(program, explore::calls_at_error(program, input, most_steps));
}

/// Looks through a `finally` or a handler that throws a null dereference again.
Stack stack_at_dereference(const Program& program, const InputHeap& input,
                           std::uint64_t most_steps) {
  Stack last = stack_at_throw(program, input, most_steps);
  if (last.empty() || !blame::throws_variable(program, last.front().at)) return last;
  const auto first = blame::first_raised(program, input, most_steps);
  return first && first->kind == semantics::OutcomeKind::null_dereference
             ? without_wrappers(program, first->stack)
             : Stack{};
}

struct Guard {
  bool reads_argument = false;
  std::set<syntax::FieldOf> fields{};
  bool is_reassigned = false;  // it may depend on more than those fields
  bool is_of_caller = false;   // another call of the method with the throw may have another test
};

/// A helper may only throw, so the test is that of the innermost method which has one.
Guard guard_of(const Program& program, const syntax::Roles& roles, const Stack& stack) {
  Guard guard;
  if (stack.empty()) return guard;
  std::set<LocalSlot> from_arguments;
  for (std::size_t i = 1; i <= program[stack.back().in].parameters.size(); ++i)
    from_arguments.emplace(i);
  const syntax::CallGraph code = syntax::written_code(program, roles);
  Guard passed;  // what the arguments of the current method depend on
  for (const explore::Active& active : stack | std::views::reverse) {
    const MethodTests method(program, roles, active.in, from_arguments);
    const auto behind = [&](std::vector<ExprId> values) {
      Guard all;
      if (method.add_sources(values, program[active.in].parameters.size())) all = passed;
      for (const ExprId value : values) all.fields.merge(code.effects(value).reads);
      all.is_reassigned |= method.reads_reassigned(values);
      return all;
    };
    guard.is_of_caller = true;
    if (const std::vector<ExprId> own = method.tests_before(active.at); !own.empty()) {
      guard = behind(own);
      guard.reads_argument =
          std::ranges::any_of(own, [&](ExprId e) { return method.reads_argument(e); });
    }
    from_arguments = method.passed_by(active.at);
    if (const auto* call = std::get_if<syntax::Invoke>(&program[active.at].node)) {
      passed = behind(call->arguments);
      passed.is_of_caller = true;
    }
  }
  return guard;
}

std::string sentence_of(callers::Refused what) {
  using enum callers::Refused;
  return what == argument ? "its test reads an argument"
         : what == empty_structure
             ? kOnlyWhenEmpty
             : "it occurs on a new object, and its test reads only flags and enums";
}

/// Some method on the way to the throw has another call, apart from its own.
bool has_other_callers(const Program& program, const Stack& stack) {
  std::set<syntax::MethodId> methods =
      syntax::CallGraph(program).reached(program[stack.back().in].body);
  methods.insert(stack.back().in);
  std::map<syntax::MethodId, std::size_t> calls{{stack.back().in, 1}};
  for (const syntax::MethodId caller : methods)
    for (const ExprId e : syntax::subexpressions(program, program[caller].body))
      if (const auto* call = std::get_if<syntax::Invoke>(&program[e].node))
        for (const syntax::MethodId callee : syntax::targets_of(program, *call))
          if (callee != caller) ++calls[callee];
  return std::ranges::any_of(stack, [&](const explore::Active& a) { return calls[a.in] > 1; });
}

/// Returns the argument of the entry that the stack dereferences, if it stands for an element and is null.
std::optional<std::size_t> null_element_in(const Program& program, const syntax::Roles& roles,
                                           const Stack& stack, const InputHeap& input) {
  std::optional<LocalSlot> slot;
  for (const explore::Active& active : stack) {
    const syntax::Node& node = program[active.at].node;
    const auto* call = std::get_if<syntax::Invoke>(&node);
    const std::vector<ExprId> operands = syntax::children(node);
    const std::size_t place =
        slot ? slot->index() - (call != nullptr && call->of_class ? 1 : 0) : 0;
    if ((call == nullptr && !std::holds_alternative<syntax::ReadField>(node)) ||
        place >= operands.size())
      return {};
    slot = MethodTests(program, roles, active.in, {}).copied_by(operands[place]);
    if (!slot) return {};
  }
  const std::vector<syntax::Parameter>& parameters = program[program.entry].parameters;
  if (!slot || slot->index() == 0 || slot->index() > parameters.size()) return {};
  const std::size_t argument = slot->index() - 1;
  const syntax::Type type = parameters[argument].type.resolved;
  if (type.kind != syntax::Type::Kind::object || !roles.element_types.contains(type.of) ||
      !std::holds_alternative<semantics::NullValue>(input.arguments[argument]))
    return {};
  return argument;
}

}  // namespace

Refusal refusal_in(const task::Task& task, const syntax::Roles& roles, ExprId at,
                   const InputHeap& input, std::uint64_t most_steps, const AllInputs& all) {
  const Program& program = task.program();
  const Stack stack = stack_at_throw(program, input, most_steps);
  if (stack.empty()) return {};
  const auto tests_argument = [&](const InputHeap& one) {
    return guard_of(program, roles, stack_at_throw(program, one, most_steps)).reads_argument;
  };
  Guard guard = guard_of(program, roles, stack);
  if (guard.reads_argument) {
    const std::string reason =
        sentence_of(*callers::refusal_of(callers::ThrowInValidState{.tests_argument = true}));
    if (!has_other_callers(program, stack)) return {reason};
    const auto inputs = all();
    if (!inputs) return {};
    const auto other = std::ranges::find_if_not(*inputs, tests_argument);
    if (other == inputs->end()) return {reason, true};
    guard = guard_of(program, roles, stack_at_throw(program, *other, most_steps));
  }
  if (roles.foreign.contains(stack.front().in)) return {};
  const bool is_whole =
      !guard.is_reassigned && (!guard.is_of_caller || !has_other_callers(program, stack));
  Emptiness found = emptiness_at(
      task, roles, {at, stack.back().in, std::move(guard.fields), is_whole, tests_argument});
  const auto ground = callers::refusal_of(found.facts);
  return {ground ? sentence_of(*ground) : "", found.has_other_excuse, ground && found.is_open,
          std::move(found.other_input), std::move(found.deferred)};
}

std::vector<std::size_t> null_elements_at(const Program& program, const syntax::Roles& roles,
                                          ExprId at, const InputHeap& input,
                                          std::uint64_t most_steps, const AllInputs& all) {
  if (roles.is_entry_equality) return {};
  const Stack stack = stack_at_dereference(program, input, most_steps);
  const auto first = null_element_in(program, roles, stack, input);
  if (!first) return {};
  if (stack.front().at == at && !has_other_callers(program, stack)) return {*first};
  const auto inputs = all();
  if (!inputs) return {};
  std::set found{*first};
  for (const InputHeap& one : *inputs) {
    const auto argument =
        null_element_in(program, roles, stack_at_dereference(program, one, most_steps), one);
    if (!argument) return {};
    found.insert(*argument);
  }
  return {std::from_range, found};
}

bool is_error_class(const Program& program, syntax::ClassId thrown) {
  return std::ranges::any_of(program[thrown].is_a,
                             [&](syntax::ClassId of) { return program[of].name == "Error"; });
}

std::size_t nodes_in(const Program& program, const InputHeap& input) {
  const auto is_node = [&](const InputHeap::Object& o) {
    return !program[o.of].is_made() && syntax::is_linked_class(program, o.of);
  };
  return static_cast<std::size_t>(std::ranges::count_if(input.objects, is_node));
}

bool is_valid_input(const Program& program, const InputHeap& input) {
  constexpr std::uint64_t kSteps = 200'000;
  if (!syntax::has_assumptions(program)) return true;
  bool returns = false;
  explore::run_concretely(syntax::assumptions_alone(program), input, kSteps,
                          [&](const semantics::Config& end) {
                            returns = end.outcome().kind == semantics::OutcomeKind::returned;
                          });
  return returns;
}

}  // namespace heapsum::check
