// SPDX-License-Identifier: Apache-2.0
#include "counted_loops.hpp"

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/reach.hpp>

namespace heapsum::prover {
namespace {

using syntax::CompareOp;
using syntax::ExprId;
using syntax::Program;

/// A loop goes on only while its test has this result. Each iteration that goes on runs one of the sequences to its end.
struct CountedLoop {
  ExprId test;
  bool goes_on_if;
  std::vector<ExprId> code, sequences;
  std::vector<ExprId> first_step{};  // the code that each iteration begins with
};

std::vector<ExprId> steps_of(const Program& program, ExprId sequence) {
  const auto* steps = std::get_if<syntax::Begin>(&program[sequence].node);
  return steps != nullptr ? steps->body : std::vector{sequence};
}

class Counter {
 public:
  Counter(const Program& program, const CountedLoop& loop) : program_(program), loop_(loop) {}

  [[nodiscard]] bool ends() const {
    if (const auto* call = as<syntax::Invoke>(loop_.test))
      return loop_.goes_on_if && iterates(*call);
    const auto* order = as<syntax::Compare>(loop_.test);
    if (order == nullptr) return false;
    const bool is_less = order->op == CompareOp::less || order->op == CompareOp::less_equal;
    const bool is_strict =
        (order->op == CompareOp::less || order->op == CompareOp::greater) == loop_.goes_on_if;
    const std::int64_t direction = is_less == loop_.goes_on_if ? 1 : -1;
    return counts(order->left, order->right, direction, is_strict) ||
           counts(order->right, order->left, -direction, is_strict);
  }

 private:
  template <typename Node>
  [[nodiscard]] const Node* as(ExprId e) const {
    return std::get_if<Node>(&program_[e].node);
  }

  [[nodiscard]] bool is_variable(ExprId e, syntax::LocalSlot slot) const {
    return as<syntax::Variable>(e) != nullptr && as<syntax::Variable>(e)->slot == slot;
  }

  [[nodiscard]] std::vector<ExprId> assignments_of(syntax::LocalSlot slot) const {
    std::vector<ExprId> all = loop_.code;
    std::erase_if(all, [&](ExprId e) {
      return (as<syntax::Assign>(e) == nullptr || as<syntax::Assign>(e)->slot != slot) &&
             (as<syntax::Let>(e) == nullptr || as<syntax::Let>(e)->slot != slot);
    });
    return all;
  }

  [[nodiscard]] std::optional<std::int64_t> step_of(ExprId assignment) const {
    const auto* assign = as<syntax::Assign>(assignment);
    const auto* sum = assign != nullptr ? as<syntax::Arithmetic>(assign->value) : nullptr;
    const auto* step = sum != nullptr ? as<syntax::Integer>(sum->right) : nullptr;
    if (step == nullptr || !is_variable(sum->left, assign->slot)) return std::nullopt;
    if (sum->op == syntax::ArithmeticOp::add) return step->value;
    return sum->op == syntax::ArithmeticOp::subtract ? std::optional(-step->value) : std::nullopt;
  }

  /// A step of 1 under a strict test cannot wrap. Any other needs a bound that is far from the ends of int.
  [[nodiscard]] bool counts(ExprId counter, ExprId bound, std::int64_t direction,
                            bool is_strict) const {
    constexpr std::int64_t kFar = std::numeric_limits<std::int32_t>::max() / 4;
    const auto* variable = as<syntax::Variable>(counter);
    const std::vector<ExprId> stores =
        variable != nullptr ? assignments_of(variable->slot) : std::vector<ExprId>{};
    const auto step = stores.size() == 1 ? step_of(stores[0]) : std::nullopt;
    const auto has_it = [&](ExprId sequence) {
      return std::ranges::count(steps_of(program_, sequence), stores[0]) > 0;
    };
    if (!step || *step * direction <= 0 || !std::ranges::all_of(loop_.sequences, has_it))
      return false;
    if (const auto* number = as<syntax::Integer>(bound);
        number != nullptr && std::abs(number->value) < kFar)
      return std::abs(*step) < kFar;
    return is_strict && std::abs(*step) == 1 && is_unchanged(bound);
  }

  [[nodiscard]] bool is_unchanged(ExprId bound) const {
    for (const ExprId e : syntax::subexpressions(program_, bound))
      if (as<syntax::Variable>(e) != nullptr &&
          !assignments_of(as<syntax::Variable>(e)->slot).empty())
        return false;
    std::vector<ExprId> run = loop_.code;
    for (const ExprId e : loop_.code)
      if (as<syntax::Invoke>(e) != nullptr)
        std::ranges::copy(syntax::reached_code(program_, e), std::back_inserter(run));
    const std::set<std::string> written = syntax::field_use(program_, run).writes;
    return std::ranges::none_of(
        lower::declared_field_use(program_, syntax::reached_code(program_, bound)).reads,
        [&](const std::string& field) { return written.contains(field); });
  }

  [[nodiscard]] bool is_library_call(const syntax::Invoke& call, std::string_view name) const {
    return program_.is_from_class_files() && !call.of_class &&
           lower::may_be_lowered_as(name, call.method) &&
           std::ranges::all_of(syntax::targets_of(program_, call), [&](syntax::MethodId m) {
             return program_[m].is_library || program_[m].kind == syntax::Method::Kind::abstract;
           });
  }

  /// The loop is javac's `for (x : collection)`, whose iterator nothing else can name.
  [[nodiscard]] bool iterates(const syntax::Invoke& test) const {
    const auto* iterator = as<syntax::Variable>(test.object);
    if (iterator == nullptr || !is_library_call(test, "hasNext") ||
        !assignments_of(iterator->slot).empty())
      return false;
    const auto uses =
        std::ranges::count_if(loop_.code, [&](ExprId e) { return is_variable(e, iterator->slot); });
    return uses == 2 && std::ranges::any_of(loop_.first_step, [&](ExprId e) {
             const auto* call = as<syntax::Invoke>(e);
             return call != nullptr && is_variable(call->object, iterator->slot) &&
                    is_library_call(*call, "next");
           });
  }

  const Program& program_;
  const CountedLoop& loop_;
};

bool is_counted(const Program& program, ExprId at, const syntax::While& e) {
  CountedLoop loop{e.condition, true, syntax::subexpressions(program, at), {e.body}};
  while (const auto* both = std::get_if<syntax::And>(&program[loop.test].node))
    loop.test = both->left;
  const auto continues = [&](ExprId part) {
    return std::holds_alternative<syntax::ContinueLoop>(program[part].node);
  };
  return std::ranges::none_of(loop.code, continues) && Counter(program, loop).ends();
}

/// The loop has the blocks from its head to the last one that jumps back to it.
bool is_counted(const Program& program, const syntax::Goto& back) {
  const auto& blocks = std::get<syntax::Blocks>(program[back.blocks].node).blocks;
  const auto jumps_of = [&](std::size_t block) {
    std::vector<const syntax::Goto*> all;
    for (const ExprId e : syntax::subexpressions(program, blocks[block].body))
      if (const auto* jump = std::get_if<syntax::Goto>(&program[e].node);
          jump != nullptr && jump->blocks == back.blocks)
        all.push_back(jump);
    return all;
  };
  CountedLoop loop{};
  std::size_t last = back.target;
  for (std::size_t i = back.target; i < blocks.size(); ++i)
    if (std::ranges::count(jumps_of(i), back.target, &syntax::Goto::target) > 0) {
      loop.sequences.push_back(blocks[i].body);
      last = i;
    }
  // No other loop may lead from a later block back into this one.
  for (std::size_t i = last + 1; i < blocks.size(); ++i)
    for (const syntax::Goto* jump : jumps_of(i))
      if (jump->target >= back.target && jump->target <= last) return false;
  for (std::size_t i = back.target; i <= last; ++i)
    std::ranges::copy(syntax::subexpressions(program, blocks[i].body),
                      std::back_inserter(loop.code));
  const auto* branch =
      std::get_if<syntax::If>(&program[steps_of(program, blocks[back.target].body).back()].node);
  const auto* yes =
      branch != nullptr ? std::get_if<syntax::Goto>(&program[branch->then_branch].node) : nullptr;
  const auto* no =
      branch != nullptr ? std::get_if<syntax::Goto>(&program[branch->else_branch].node) : nullptr;
  const auto stays = [&](const syntax::Goto* jump) {
    return jump->target >= back.target && jump->target <= last;
  };
  if (yes == nullptr || no == nullptr || stays(yes) == stays(no)) return false;
  loop.test = branch->condition;
  loop.goes_on_if = stays(yes);
  loop.first_step = syntax::subexpressions(
      program, steps_of(program, blocks[(stays(yes) ? yes : no)->target].body).front());
  return Counter(program, loop).ends();
}

}  // namespace

std::set<ExprId> uncounted_loops(const Program& program, ExprId whole) {
  std::set<ExprId> all;
  for (const ExprId e : syntax::subexpressions(program, whole)) {
    const auto* loop = std::get_if<syntax::While>(&program[e].node);
    const auto* jump = std::get_if<syntax::Goto>(&program[e].node);
    if ((loop != nullptr && !is_counted(program, e, *loop)) ||
        (jump != nullptr && jump->back && !is_counted(program, *jump)))
      all.insert(e);
  }
  return all;
}

}  // namespace heapsum::prover
