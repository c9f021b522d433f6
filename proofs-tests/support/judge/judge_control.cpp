// SPDX-License-Identifier: Apache-2.0
// Calls, exceptions, loops and jumps.
#include <algorithm>

#include <heapsum/syntax/children.hpp>

#include "judge_run.hpp"

namespace heapsum::testing {

using namespace syntax;

namespace {

/// Counts an activation as long as it lives.
class Active {
 public:
  explicit Active(std::uint32_t& count) : count_(++count) {}
  ~Active() { --count_; }
  Active(const Active&) = delete;
  Active& operator=(const Active&) = delete;

 private:
  std::uint32_t& count_;
};

std::vector<ExprId> all_in(const Program& program, ExprId root) {
  std::vector<ExprId> all{root};
  for (std::size_t i = 0; i < all.size(); ++i)
    for (const ExprId child : children(program[all[i]].node)) all.push_back(child);
  return all;
}

/// An int literal, the variable, or arithmetic on these.
bool is_counted_from(const Program& program, ExprId at, LocalSlot counter) {
  const Node& node = program[at].node;
  if (const auto* variable = std::get_if<Variable>(&node)) return variable->slot == counter;
  const auto* sum = std::get_if<Arithmetic>(&node);
  if (sum == nullptr) return std::holds_alternative<Integer>(node);
  return sum->op == ArithmeticOp::add && is_counted_from(program, sum->left, counter) &&
         is_counted_from(program, sum->right, counter);
}

/// The condition compares only literals and one variable that never holds anything from elsewhere.
bool is_decided_by_counter(const Program& program, ExprId condition) {
  const auto* order = std::get_if<Compare>(&program[condition].node);
  if (order == nullptr) return false;
  return std::ranges::any_of(program.exprs, [&](const Expr& e) {
    const auto* let = std::get_if<Let>(&e.node);
    if (let == nullptr || !std::holds_alternative<Integer>(program[let->value].node)) return false;
    const auto counts = [&](ExprId at) { return is_counted_from(program, at, let->slot); };
    const auto keeps_counting = [&](ExprId at) {
      const auto* write = std::get_if<Assign>(&program[at].node);
      return write == nullptr || write->slot != let->slot || counts(write->value);
    };
    const std::vector<ExprId> scope = all_in(program, let->body);
    return std::ranges::count(scope, condition) > 0 && counts(order->left) &&
           counts(order->right) && std::ranges::all_of(scope, keeps_counting);
  });
}

}  // namespace

InputValue Interpreter::call(const Invoke& e, Locals& x) {
  std::vector<InputValue> values{e.of_class ? NullValue{} : eval(e.object, x)};
  for (const ExprId a : e.arguments) values.push_back(eval(a, x));
  const MethodId runs = e.of_class ? e.target : lookup(heap_.class_of(target(values[0])), e.target);
  if (active_[runs] >= unwind_) throw Over{OutcomeKind::cut};
  const Active here(active_[runs]);
  values.resize(program_[runs].locals, NullValue{});
  return eval(program_[runs].body, values);
}

InputValue Interpreter::raise(const Throw& e, Locals& x) {
  const InputValue thrown = eval(e.value, x);
  target(thrown);
  throw Raised{OutcomeKind::exception, thrown};
}

InputValue Interpreter::attempt(const Try& e, Locals& x) {
  if (!e.finally) return attempt_body(e, x);
  const auto last = [&] { eval(*e.finally, x); };
  InputValue v = NullValue{};
  try {
    v = attempt_body(e, x);
  } catch (const Raised&) {
    last();
    throw;
  } catch (const Broke&) {
    last();
    throw;
  } catch (const Continued&) {
    last();
    throw;
  } catch (const Went&) {
    last();
    throw;
  }
  last();
  return v;
}

InputValue Interpreter::attempt_body(const Try& e, Locals& x) {
  try {
    return eval(e.body, x);
  } catch (const Raised& raised) {
    const bool is_error = raised.kind != OutcomeKind::exception;
    const ClassId of = is_error ? classes_.error_class(raised.kind) : class_of(raised.object);
    for (const Catch& handler : e.handlers) {
      const bool catches = classes_.below(of, handler.of);
      if (!is_error) decisions_ += catches ? 'C' : 'c';
      if (!catches) continue;
      x[handler.slot.index()] = is_error ? error(of, raised) : raised.object;
      return eval(handler.body, x);
    }
    throw;
  }
}

std::string Interpreter::uncaught(const Raised& raised) {
  const ClassId of = class_of(raised.object);
  decisions_ += "X" + std::to_string(of.index());
  return program_[of].name;
}

MethodId Interpreter::lookup(ClassId of, MethodId declared) {
  const MethodId runs = classes_.lookup(of, declared);
  if (classes_.is_decision(declared)) decisions_ += '@' + std::to_string(runs.index()) + ' ';
  return runs;
}

void Interpreter::bound_iterations(ExprId at, std::uint32_t done, ExprId test) {
  if (done < unwind_) return;
  if (done >= independent_iterations_) throw Over{OutcomeKind::cut};
  if (is_decided_by_counter(program_, test)) return;
  if (passed_cuts_.size() == cuts_to_pass_) {
    chosen_cut_.emplace(at, decisions_);
    throw Over{OutcomeKind::cut};
  }
  passed_cuts_.emplace_back(at, decisions_);
}

InputValue Interpreter::loop(ExprId at, const While& e, Locals& x) {
  for (std::uint32_t done = 0; decide(truth(eval(e.condition, x))); ++done) {
    bound_iterations(at, done, e.condition);
    try {
      eval(e.body, x);
    } catch (const Continued&) {
    } catch (const Broke&) {
      break;
    }
  }
  return false;
}

InputValue Interpreter::blocks(const Blocks& e, Locals& x) {
  std::map<std::string, std::uint32_t> back_edges;
  for (auto now = e.blocks.begin();;) {
    try {
      return eval(now->body, x);
    } catch (const Went& went) {
      const auto next = std::find_if(e.blocks.begin(), e.blocks.end(),
                                     [&](const Block& b) { return b.label == went.label; });
      if (next == e.blocks.end()) throw;
      const auto* choice = std::get_if<If>(&program_[next->body].node);
      if (next <= now)
        bound_iterations(went.at, back_edges[went.label]++,
                         choice != nullptr ? choice->condition : went.at);
      for (auto later = next + 1; next <= now && later != e.blocks.end(); ++later)
        back_edges.erase(later->label);
      now = next;
    }
  }
}

InputValue Interpreter::sequence(const Begin& e, Locals& x) {
  InputValue last = NullValue{};
  for (const ExprId part : e.body) last = eval(part, x);
  return last;
}

InputValue Interpreter::check(ExprId condition, OutcomeKind failure, Locals& x) {
  if (!decide(truth(eval(condition, x)))) throw Over{failure};
  return true;
}

}  // namespace heapsum::testing
