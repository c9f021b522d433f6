// SPDX-License-Identifier: Apache-2.0
#include "writing_checker.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/folding.hpp>

#include "marks.hpp"
#include "ownership/value_flow.hpp"

namespace heapsum::check {

namespace {

/// Finds the fields that the checkers write in objects which they have not made themselves.
class CheckerWrites final : ValueFlow {
 public:
  CheckerWrites(const programs::Target& target, const syntax::Roles& roles)
      : ValueFlow(target, roles) {}

  std::set<syntax::FieldOf> all() && {
    for (const syntax::MethodId m : syntax::invariant_methods(program_)) {
      std::vector operands{typed(kInput, {syntax::Type::Kind::object, program_[m].owner})};
      for (const syntax::Parameter& p : program_[m].parameters)
        operands.push_back(typed(kInput, p.type.resolved));
      try {
        run(m, operands);
      } catch (const GaveUp&) {
        continue;  // neither a search nor a proof has seen the rest
      }
    }
    return std::move(found_);
  }

 private:
  static constexpr AbstractObject kInput{AbstractObject::Kind::foreign};

  AbstractObjects loaded(const AbstractObject& /*holder*/, const syntax::FieldOf& /*f*/,
                         syntax::Type type) override {
    return typed(kInput, type);
  }
  AbstractObjects loaded_static(const syntax::FieldOf& /*f*/, syntax::Type type) override {
    return typed(kInput, type);
  }
  /// A collection of the JDK stores its views in itself.
  [[nodiscard]] bool holds_view(const syntax::FieldOf& f) const {
    const syntax::Type type = syntax::field(program_, f).type.resolved;
    return roles_.library.contains(f.first) && type.is_reference() &&
           !roles_.element_types.contains(type.of);
  }
  void stored(syntax::ExprId /*at*/, const AbstractObject* holder, const syntax::FieldOf& f,
              const AbstractObjects& /*value*/) override {
    if (f == syntax::kElements ? holder != nullptr && syntax::is_array(program_, holder->type)
                               : !holds_view(f))
      found_.insert(f);
  }
  void given_away(syntax::ExprId /*at*/, const AbstractObjects& /*objects*/) override {}

  std::set<syntax::FieldOf> found_;
};

/// A method may run the checker itself, as in an assertion. What that reads does not count.
std::set<syntax::FieldOf> reads_of_method(const syntax::Program& program,
                                          const syntax::Roles& roles) {
  const std::vector<syntax::MethodId> checkers = syntax::invariant_methods(program);
  const syntax::CallGraph code(program, {[&](syntax::ExprId e) { return roles.starts.contains(e); },
                                         [&](const syntax::Invoke&, syntax::MethodId m) {
                                           return roles.passing.contains(m) ||
                                                  roles.facts.contains(m) ||
                                                  std::ranges::contains(checkers, m);
                                         }});
  return code.effects(syntax::kept_call(program)).reads;
}

/// Adds the expression, and the terms of which it is a sum or a difference.
void add_summands(const syntax::Program& program, const syntax::Roles& roles, syntax::ExprId sum,
                  std::set<syntax::ExprId>& to) {
  const syntax::ExprId e = syntax::without_passing(program, roles, sum);
  if (const auto* both = std::get_if<syntax::Arithmetic>(&program[e].node);
      both != nullptr &&
      (both->op == syntax::ArithmeticOp::add || both->op == syntax::ArithmeticOp::subtract)) {
    add_summands(program, roles, both->left, to);
    add_summands(program, roles, both->right, to);
  }
  to.insert(e);
}

/// The code reads the field only in statements such as `f = f + 1`, so its value decides nothing.
bool is_counter(const syntax::Program& program, const syntax::Roles& roles,
                const std::vector<syntax::ExprId>& code, const syntax::FieldOf& f) {
  std::set<syntax::ExprId> summands;
  for (const syntax::ExprId e : code) {
    const auto* steps = std::get_if<syntax::Begin>(&program[e].node);
    // The last step is the value of the sequence.
    for (std::size_t n = 0; steps != nullptr && n + 1 < steps->body.size(); ++n)
      if (const auto* write = std::get_if<syntax::WriteField>(&program[steps->body[n]].node);
          write != nullptr && syntax::field_of(program, *write) == f)
        add_summands(program, roles, write->value, summands);
  }
  return std::ranges::all_of(code, [&](syntax::ExprId e) {
    return syntax::field_read_by(program, e) != f || summands.contains(e);
  });
}

/// An invariant that unfolds as a whole writes only on its way to false, as a logger does.
bool leaves_valid_inputs_alone(const programs::Target& target) {
  const auto plan = task::plan_of(target);
  return plan && plan.value().other_passes.empty();
}

}  // namespace

std::optional<verdict::Premise> premise_of_writing_checker(const task::Task& task,
                                                           const task::BoundKinds& accepted) {
  const programs::Target& target = task.target;
  const syntax::Program& program = target.program;
  if (!syntax::keeps_invariants(program)) return {};
  const auto source = target.front_end();
  const syntax::Roles roles = source->roles();
  const syntax::CallGraph written = syntax::written_code(program, roles);
  std::vector<syntax::ExprId> all, own;
  for (const syntax::ExprId assumption : program.assumptions)
    for (const syntax::MethodId m : written.reached(assumption)) {
      all.append_range(written.parts(program[m].body));
      if (!program[m].is_library) own.append_range(written.parts(program[m].body));
    }
  const std::set writes = syntax::field_use(program, all).writes;
  const syntax::FieldUse of_checker = syntax::field_use(program, own);
  const std::set of_method = reads_of_method(program, roles);
  const auto premise_on = [](const std::string& written_part) {
    return verdict::Premise{
        .sentence = fmt::format(
            "the invariant writes {}, which is read afterwards; let it use a local variable",
            written_part),
        .is_of_inputs = true};
  };
  std::set<syntax::FieldOf> of_jdk;
  for (const syntax::FieldOf& f : CheckerWrites(target, roles).all()) {
    const bool is_cell = f == syntax::kElements;
    if (!writes.contains(f) || (!is_cell && program[f.first].is_stream)) continue;
    if (is_cell ? !of_checker.writes.contains(f) : roles.library.contains(f.first)) {
      of_jdk.insert(f);
      continue;
    }
    // The asserted checker sees the write too.
    const bool is_read_again = of_checker.writes.contains(f) && of_checker.reads.contains(f) &&
                               !is_counter(program, roles, own, f);
    if ((!of_method.contains(f) && !is_read_again) || leaves_valid_inputs_alone(target)) continue;
    if (of_method.contains(f) || !is_mark(task, own, f))
      return premise_on(is_cell ? "an array" : source->field_name(f.first, f.second));
  }
  const bool is_read_by_method =
      std::ranges::any_of(of_jdk, [&](const syntax::FieldOf& f) { return of_method.contains(f); });
  // The JDK's code has many writes that a call does not reach, and reads each of its fields.
  if (!of_jdk.empty() && !leaves_valid_inputs_alone(target) &&
      writes_if_valid(task, roles, of_jdk, accepted).value_or(is_read_by_method))
    return premise_on("an array or an object of the JDK");
  return {};
}

}  // namespace heapsum::check
