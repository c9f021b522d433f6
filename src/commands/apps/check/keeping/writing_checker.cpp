// SPDX-License-Identifier: Apache-2.0
#include "writing_checker.hpp"

#include <algorithm>

#include <fmt/format.h>

#include <heapsum/syntax/keeping.hpp>
#include <heapsum/task/folding.hpp>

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
  /// What a static field leads to, such as a logger, is not a part of the object.
  AbstractObjects loaded_static(const syntax::FieldOf& /*f*/, syntax::Type /*type*/) override {
    return {};
  }
  /// A collection of the JDK stores its views in itself.
  void stored(syntax::ExprId /*at*/, const AbstractObject* holder, const syntax::FieldOf& f,
              const AbstractObjects& /*value*/) override {
    if (f == syntax::kElements ? holder != nullptr && syntax::is_array(program_, holder->type)
                               : !roles_.library.contains(f.first) ||
                                     !syntax::field(program_, f).type.resolved.is_reference())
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

/// The code stores only constants in the flag, and clears it somewhere, as a walk does with the nodes that it has visited.
bool is_mark(const syntax::Program& program, const std::vector<syntax::ExprId>& code,
             const syntax::FieldOf& f) {
  bool is_cleared = false;
  for (const syntax::ExprId e : code) {
    const auto* write = std::get_if<syntax::WriteField>(&program[e].node);
    if (write == nullptr || syntax::field_of(program, *write) != f) continue;
    const auto* constant = std::get_if<syntax::Boolean>(&program[write->value].node);
    if (constant == nullptr) return false;
    is_cleared |= !constant->value;
  }
  return is_cleared;
}

/// An invariant that unfolds as a whole writes only on its way to false, as a logger does.
bool leaves_valid_inputs_alone(const programs::Target& target) {
  const auto plan = task::plan_of(target);
  return plan && plan.value().other_passes.empty();
}

}  // namespace

std::optional<verdict::Premise> premise_of_writing_checker(const programs::Target& target) {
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
  for (const syntax::FieldOf& f : CheckerWrites(target, roles).all()) {
    const bool is_cell = f == syntax::kElements;
    if (!writes.contains(f) || (!is_cell && program[f.first].is_stream)) continue;
    // The asserted checker sees the write too.
    const bool is_read_again =
        of_checker.writes.contains(f) && of_checker.reads.contains(f) && !is_mark(program, own, f);
    if ((of_method.contains(f) || is_read_again) && !leaves_valid_inputs_alone(target))
      return verdict::Premise{
          .sentence = fmt::format("the invariant writes {}, which is read afterwards; let it use a "
                                  "local variable",
                                  is_cell ? "an array" : source->field_name(f.first, f.second))};
  }
  return {};
}

}  // namespace heapsum::check
