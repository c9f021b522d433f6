// SPDX-License-Identifier: Apache-2.0
#include "termination.hpp"

#include <algorithm>
#include <map>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/syntax/children.hpp>
#include <heapsum/syntax/keeping.hpp>
#include <heapsum/syntax/reach.hpp>

#include "counted_loops.hpp"

namespace heapsum::prover {
namespace {

using syntax::ExprId;
using syntax::MethodId;
using syntax::Program;

/// The code on which the loops and recursions of an invariant depend.
///
/// A method is *decisive* if the invariant is false as soon as the method is. It has returned true on the input, so a test in it
/// that leads straight to false was passed there, and can only end the run early now. Such a test is left out, and so is the code
/// behind the last loop. All else counts.
class LoopSlice {
 public:
  LoopSlice(const Program& program, ExprId assertion, bool has_measures) : program_(program) {
    for (const MethodId m : graph_.reached(assertion)) {
      if (program[m].is_library) continue;
      repeating_.merge(uncounted_loops(program, program[m].body));
      if (!has_measures && graph_.is_recursive(m)) repeating_.insert(program[m].body);
    }
  }

  [[nodiscard]] bool has_repetition() const { return !repeating_.empty(); }

  std::vector<ExprId> of(const syntax::Invoke& call) && {
    for (const MethodId m : syntax::targets_of(program_, call)) add_decisive(m);
    return std::move(slice_);
  }

 private:
  template <typename Node>
  [[nodiscard]] const Node* as(ExprId e) const {
    return std::get_if<Node>(&program_[e].node);
  }

  bool repeats(ExprId e) {
    const auto [known, is_new] = repeats_.try_emplace(e);
    if (is_new)
      known->second = std::ranges::any_of(graph_.code(e),
                                          [&](ExprId part) { return repeating_.contains(part); });
    return known->second;
  }

  [[nodiscard]] bool rejects(ExprId e) const {
    return as<syntax::Throw>(e) != nullptr ||
           (as<syntax::Boolean>(e) != nullptr && !as<syntax::Boolean>(e)->value);
  }

  void add_whole(ExprId e) {
    std::ranges::copy(graph_.code(e), std::back_inserter(slice_));
    for (const ExprId part : syntax::subexpressions(program_, e))
      if (const auto* variable = as<syntax::Variable>(part)) variables_.insert(variable->slot);
  }

  void add_decisive(MethodId m) {
    if (!decisive_.insert(m).second) return;
    std::set<syntax::LocalSlot> outer = std::exchange(variables_, {});
    add_tail(program_[m].body);
    std::set<ExprId> stores;
    for (bool has_grown = true; std::exchange(has_grown, false);)
      for (const ExprId e : syntax::subexpressions(program_, program_[m].body)) {
        const auto* assign = as<syntax::Assign>(e);
        const auto* let = as<syntax::Let>(e);
        if ((assign == nullptr && let == nullptr) ||
            !variables_.contains(assign != nullptr ? assign->slot : let->slot) ||
            !stores.insert(e).second)
          continue;
        add_whole(assign != nullptr ? assign->value : let->value);
        has_grown = true;
      }
    variables_ = std::move(outer);
  }

  /// The value of the expression is not used but to reject the input.
  void add_test(ExprId e) {
    const auto assigns = [&](ExprId part) { return as<syntax::Assign>(part) != nullptr; };
    if (repeats(e) || std::ranges::any_of(syntax::subexpressions(program_, e), assigns))
      add_whole(e);
  }

  void add_step(ExprId e) {
    const auto* assign = as<syntax::Assign>(e);
    add_test(assign != nullptr ? assign->value : e);
  }

  /// The invariant is false if the expression is.
  void add_tail(ExprId e) {
    if (!repeats(e)) return;
    if (const auto* both = as<syntax::And>(e)) {
      add_conjunct(both->left);
      add_conjunct(both->right);
    } else if (const auto* branch = as<syntax::If>(e)) {
      rejects(branch->then_branch) || rejects(branch->else_branch) ? add_test(branch->condition)
                                                                   : add_whole(branch->condition);
      add_conjunct(branch->then_branch);
      add_conjunct(branch->else_branch);
    } else if (const auto* either = as<syntax::Or>(e)) {
      add_whole(either->left);
      add_conjunct(either->right);
    } else if (const auto* let = as<syntax::Let>(e)) {
      add_test(let->value);
      add_conjunct(let->body);
    } else if (const auto* steps = as<syntax::Begin>(e)) {
      for (const ExprId step : steps->body)
        step == steps->body.back() ? add_conjunct(step) : add_step(step);
    } else if (const auto* call = as<syntax::Invoke>(e)) {
      for (const ExprId operand : syntax::children(program_[e].node)) add_whole(operand);
      for (const MethodId m : syntax::targets_of(program_, *call)) add_decisive(m);
    } else if (const auto* blocks = as<syntax::Blocks>(e)) {
      add_blocks(e, blocks->blocks);
    } else if (as<syntax::Equal>(e) != nullptr || as<syntax::Compare>(e) != nullptr) {
      for (const ExprId operand : syntax::children(program_[e].node)) add_test(operand);
    } else {
      add_whole(e);
    }
  }

  /// Later conjuncts may use what this one assigns.
  void add_conjunct(ExprId e) { repeats(e) ? add_tail(e) : add_test(e); }

  void add_blocks(ExprId owner, const std::vector<syntax::Block>& blocks) {
    const auto target_of = [&](ExprId e) {
      const auto* jump = as<syntax::Goto>(e);
      return jump != nullptr && jump->blocks == owner ? std::optional(blocks[jump->target].body)
                                                      : std::nullopt;
    };
    std::set<ExprId> before_loop;
    for (bool has_grown = true; std::exchange(has_grown, false);)
      for (const syntax::Block& block : blocks) {
        const auto leads_on = [&](ExprId e) {
          return target_of(e) && before_loop.contains(*target_of(e));
        };
        if (repeats(block.body) ||
            std::ranges::any_of(syntax::subexpressions(program_, block.body), leads_on))
          has_grown |= before_loop.insert(block.body).second;
      }
    for (const ExprId body : before_loop) {
      const auto* sequence = as<syntax::Begin>(body);
      for (const ExprId step : sequence != nullptr ? sequence->body : std::vector{body}) {
        const auto* branch = as<syntax::If>(step);
        if (branch != nullptr && target_of(branch->then_branch) && target_of(branch->else_branch))
          rejects(*target_of(branch->then_branch)) || rejects(*target_of(branch->else_branch))
              ? add_test(branch->condition)
              : add_whole(branch->condition);
        else if (as<syntax::Assign>(step) != nullptr)
          add_step(step);
        else
          add_whole(step);
      }
    }
  }

  const Program& program_;
  const syntax::CallGraph graph_{program_};
  std::set<ExprId> repeating_;  // the loops that are not counted, and the bodies of recursions
  std::map<ExprId, bool> repeats_;
  std::set<MethodId> decisive_;
  std::set<syntax::LocalSlot> variables_;  // of the current method, on which its loops depend
  std::vector<ExprId> slice_;
};

bool is_of_result(const Program& program, ExprId assertion) {
  return std::ranges::any_of(syntax::subexpressions(program, assertion), [&](ExprId e) {
    const auto* variable = std::get_if<syntax::Variable>(&program[e].node);
    return variable != nullptr && variable->name == syntax::kResultOfEntry;
  });
}

}  // namespace

bool must_return(const Program& program, ExprId assertion, bool has_measures) {
  LoopSlice slice(program, assertion, has_measures);
  if (!slice.has_repetition()) return true;
  if (is_of_result(program, assertion)) return false;
  const syntax::CallGraph graph(program);
  const syntax::FieldUse whole = lower::declared_field_use(program, graph.code(assertion));
  // Values that the invariant stores in objects are not followed. Its first run may have changed them, too.
  const std::set<syntax::FieldOf> needed =
      std::ranges::find_first_of(whole.writes, whole.reads) != whole.writes.end()
          ? whole.reads
          : lower::declared_field_use(
                program, std::move(slice).of(syntax::invariant_call(program, assertion)))
                .reads;
  std::set<syntax::FieldOf> written = graph.effects(syntax::kept_call(program)).writes;
  for (const MethodId m : graph.reached(assertion))
    if (!program[m].is_library)
      written.merge(syntax::field_use(program, graph.parts(program[m].body)).writes);
  return std::ranges::find_first_of(needed, written) == needed.end();
}

}  // namespace heapsum::prover
