// SPDX-License-Identifier: Apache-2.0
#include "invariant/skipping.hpp"

#include <algorithm>

#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "invariant/recursions.hpp"

namespace heapsum::unfold {
namespace {

using syntax::ExprId;
using syntax::MethodId;

class Skips {
 public:
  Skips(Logic& logic, Plan& plan, Shapes& shapes)
      : logic_(logic), plan_(plan), program_(logic.program), shapes_(shapes) {}

  void classify() {
    see(std::nullopt);
    for (RecursionId id = 0; id < plan_.recursions.size(); ++id) see(id);
    std::erase_if(plan_.roles.skipped, [&](MethodId m) {
      return !is_doomed_.contains(m) && !syntax::implied_by(program_[m]);
    });
    for (const auto& [m, is_doomed] : is_doomed_) {
      if (has_effect(m, is_doomed) || (!is_doomed && !syntax::keeps_invariants(program_)))
        throw Unskippable{m};
      if (is_doomed) plan_.roles.doomed.insert(m);
      if (!is_doomed) plan_.other_passes.push_back(m);
    }
  }

 private:
  struct Skip {
    MethodId method;
    Exprs arguments;
    Expr result, guard;
  };

  /// Evaluates a level in which the skipped methods return anything, and equal calls the same.
  void see(std::optional<RecursionId> id) {
    std::vector<Skip> skips;
    const auto change = [&](Hooks& hooks) {
      hooks.skip = [&](MethodId m, const Exprs& arguments, const Expr& guard) {
        const auto earlier = std::ranges::find_if(skips, [&](const Skip& s) {
          return s.method == m && std::ranges::equal(s.arguments, arguments, ByIdentity());
        });
        const Expr result =
            earlier != skips.end() ? earlier->result : logic_.fresh(logic_.yes.get_sort());
        skips.push_back({m, arguments, result, guard});
        return program_[m].result.resolved.is_reference() ? std::nullopt : std::optional(result);
      };
    };
    const Level level = id ? shapes_.level(*id, change) : shapes_.top(change);
    const Expr types = id ? level.types(logic_, *id) : shapes_.types_of_top(level);
    const Expr is_good = logic_.both(level.ends_normally(logic_),
                                     id ? is_valid(logic_, *id, level.results) : logic_.yes);
    for (const Skip& skip : skips) {
      is_doomed_.try_emplace(skip.method, true).first->second &=
          shapes_.shows(logic_.negated(skip.guard), logic_.both(types, is_good));
      Rewriter changed(logic_);
      changed.put(skip.result, logic_.yes);
      Exprs kept{logic_.implies(is_good, changed(is_good))};
      // A recursion must not depend on the result at all, and nor must the arguments of one.
      for (const Expr& result : level.results) kept.push_back(logic_.same(result, changed(result)));
      if (id) kept.push_back(logic_.implies(changed(is_good), is_good));
      for (const Level::Call& call : level.calls) {
        kept.push_back(logic_.implies(logic_.both(is_good, changed(call.guard)), call.guard));
        for (const Expr& argument : call.arguments)
          kept.push_back(logic_.same(argument, changed(argument)));
      }
      if (!shapes_.shows(logic_.all(kept), types)) throw Unskippable{skip.method};
    }
  }

  /// The fields that the folded invariant reads, and with `of_method` those that the user's code of the method reads.
  [[nodiscard]] std::set<syntax::FieldOf> fields_read(bool of_method) const {
    std::set<syntax::FieldOf> all;
    for (const auto& [owner, slot] : plan_.fields)
      if (const syntax::FieldOf f{syntax::ClassId(owner), syntax::FieldSlot(slot)};
          !syntax::field(program_, f.first, f.second).is_ghost &&
          (f.first != program_.statics || !plan_.roles.constants.contains(f.second)))
        all.insert(f);
    for (const MethodId m :
         of_method ? methods_of_entry(program_, plan_.roles) : std::set<MethodId>{})
      for (const ExprId e : folded_code(program_, plan_.roles).parts(program_[m].body))
        if (const auto* read = std::get_if<syntax::ReadField>(&program_[e].node);
            read != nullptr && !plan_.roles.foreign.contains(m) &&
            (!read->of_class || !plan_.roles.initialized.contains(read->slot) ||
             plan_.roles.changing.contains(read->slot)))
          all.insert(syntax::field_of(program_, *read));
    return all;
  }

  /// A constructor writes a new object. Unsupported code of the user may do anything, which matters only if a valid input runs it.
  [[nodiscard]] bool has_effect(MethodId skipped, bool is_doomed) const {
    const std::set<syntax::FieldOf> of_invariant = fields_read(false), of_all = fields_read(true);
    std::set<MethodId> methods{skipped};
    for (std::size_t i = 0; program_[skipped].overridden && i < program_.methods.size(); ++i)
      if (program_.methods[i].selector == program_[skipped].selector) methods.emplace(i);
    for (const MethodId m : std::set(methods))
      methods.merge(syntax::CallGraph(program_).reached(program_[m].body));
    return std::ranges::any_of(methods, [&](MethodId m) {
      const bool is_own = !plan_.roles.foreign.contains(m);
      return std::ranges::any_of(syntax::subexpressions(program_, program_[m].body), [&](ExprId e) {
        if (std::holds_alternative<syntax::Unsupported>(program_[e].node))
          return is_own && !is_doomed && e == program_[m].body;
        const auto* write = std::get_if<syntax::WriteField>(&program_[e].node);
        return write != nullptr &&
               (program_[m].role != syntax::Method::Role::constructor || write->of_class ||
                write->object.index() != 0) &&
               !plan_.roles.after_initializers.contains(m) &&
               (is_own ? of_all : of_invariant).contains(syntax::field_of(program_, *write));
      });
    });
  }

  Logic& logic_;
  Plan& plan_;
  const syntax::Program& program_;
  Shapes& shapes_;
  std::map<MethodId, bool> is_doomed_;
};

}  // namespace

void classify_skipped(Logic& logic, Plan& plan, Shapes& shapes) {
  Skips(logic, plan, shapes).classify();
}

}  // namespace heapsum::unfold
