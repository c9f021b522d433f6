// SPDX-License-Identifier: Apache-2.0
#include "counted_loops.hpp"

#include <algorithm>
#include <limits>
#include <optional>
#include <vector>

#include <heapsum/lower/bookkeeping.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/syntax/loops.hpp>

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
    const syntax::CallGraph graph(program_);
    std::set<syntax::FieldOf> written = syntax::field_use(program_, loop_.code).writes;
    for (const ExprId e : loop_.code)
      if (as<syntax::Invoke>(e) != nullptr) written.merge(graph.effects(e).writes);
    return std::ranges::none_of(lower::declared_field_use(program_, graph.code(bound)).reads,
                                [&](const syntax::FieldOf& f) { return written.contains(f); });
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

bool is_counted(const Program& program, const syntax::Loop& found, const syntax::While& e) {
  CountedLoop loop{e.condition, true, {std::from_range, found.code}, {e.body}};
  while (const auto* both = std::get_if<syntax::And>(&program[loop.test].node))
    loop.test = both->left;
  return found.back_edges.empty() && Counter(program, loop).ends();
}

bool is_counted(const Program& program, const syntax::Loop& found, const syntax::Blocks& e) {
  CountedLoop loop{
      .test = {}, .goes_on_if = {}, .code = {std::from_range, found.code}, .sequences = {}};
  for (const ExprId body : found.bodies)
    if (const std::vector<ExprId> parts = syntax::subexpressions(program, body);
        std::ranges::find_first_of(parts, found.back_edges) != parts.end())
      loop.sequences.push_back(body);
  const ExprId last = steps_of(program, e.blocks[found.head.index].body).back();
  const auto* branch = std::get_if<syntax::If>(&program[last].node);
  if (!found.has_one_entry || branch == nullptr) return false;
  const auto yes = syntax::target_of(program[branch->then_branch].node),
             no = syntax::target_of(program[branch->else_branch].node);
  const auto stays = [&](syntax::Label to) {
    return to.owner == found.head.owner && found.blocks.contains(to.index);
  };
  if (!yes || !no || stays(*yes) == stays(*no)) return false;
  loop.test = branch->condition;
  loop.goes_on_if = stays(*yes);
  loop.first_step = syntax::subexpressions(
      program, steps_of(program, e.blocks[(loop.goes_on_if ? yes : no)->index].body).front());
  return Counter(program, loop).ends();
}

}  // namespace

std::set<ExprId> uncounted_loops(const Program& program, ExprId whole) {
  std::set<ExprId> all;
  for (const syntax::Loop& loop : syntax::loops_in(program, syntax::CallGraph(program), whole)) {
    const syntax::Node& owner = program[loop.head.owner].node;
    if (const auto* e = std::get_if<syntax::While>(&owner)) {
      if (!is_counted(program, loop, *e)) all.insert(loop.head.owner);
    } else if (!is_counted(program, loop, std::get<syntax::Blocks>(owner))) {
      all.insert_range(loop.back_edges);
    }
  }
  return all;
}

}  // namespace heapsum::prover
