// SPDX-License-Identifier: Apache-2.0
#include "endless.hpp"

#include <algorithm>
#include <bit>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include <heapsum/semantics/operators.hpp>

#include <heapsum/blame/cause.hpp>

namespace heapsum::check {

namespace {

using semantics::Config;
using syntax::ExprId;

// The loop settles, then its code is collected, then its states are compared.
constexpr std::uint64_t kStepsOfPhase = 8000;
constexpr std::size_t kMostValues = 4000;  // of one state

/// Names a variable or a field; empty for other expressions.
std::string name_read(const syntax::Node& node) {
  if (const auto* variable = std::get_if<syntax::Variable>(&node)) return variable->name;
  if (const auto* field = std::get_if<syntax::ReadField>(&node)) return "." + field->field;
  return {};
}

/// Adds the reads of numbers that only flow into the value of the expression, and cannot make it fail.
void add_summands(const syntax::Program& program, ExprId value, std::vector<ExprId>& into) {
  for (std::vector<ExprId> pending{value}; !pending.empty();) {
    const ExprId at = pending.back();
    pending.pop_back();
    const syntax::Node& node = program[at].node;
    if (!program[at].type.is_number()) continue;
    if (!name_read(node).empty()) into.push_back(at);
    if (const auto* wider = std::get_if<syntax::Convert>(&node)) pending.push_back(wider->operand);
    if (const auto* sum = std::get_if<syntax::Arithmetic>(&node)) {
      pending.push_back(sum->left);
      if (!semantics::divides(sum->op)) pending.push_back(sum->right);
    }
  }
}

/// Returns the variables and fields that can influence what these expressions do.
std::set<std::string> relevant_names(const syntax::Program& program, const std::set<ExprId>& code) {
  std::map<std::string, std::vector<ExprId>> summands;  // by what is assigned
  for (const ExprId at : code) {
    if (const auto* assign = std::get_if<syntax::Assign>(&program[at].node))
      add_summands(program, assign->value, summands[assign->variable]);
    if (const auto* write = std::get_if<syntax::WriteField>(&program[at].node))
      add_summands(program, write->value, summands["." + write->field]);
    // A parameter of a recursion may only count, too.
    if (const auto* call = std::get_if<syntax::Invoke>(&program[at].node);
        call != nullptr && code.contains(program[call->target].body) &&
        !program[call->target].overridden)
      for (std::size_t i = 0; i < call->arguments.size(); ++i)
        add_summands(program, call->arguments[i],
                     summands[program[call->target].parameters[i].name]);
  }
  std::set<ExprId> used = code;
  for (const auto& [name, reads] : summands)
    for (const ExprId read : reads) used.erase(read);
  std::set<std::string> names;
  for (std::vector<ExprId> pending(used.begin(), used.end()); !pending.empty();) {
    const std::string name = name_read(program[pending.back()].node);
    pending.pop_back();
    if (names.insert(name).second)
      pending.insert(pending.end(), summands[name].begin(), summands[name].end());
  }
  return names;
}

/// A cell of the state: its kind, and a number. Objects are numbered in the order in which they are reached.
using Cell = std::variant<std::monostate, guard::Formula, guard::NumberTerm, std::size_t>;

/// Reads that part of a state which can influence some code.
class RelevantState {
 public:
  RelevantState(const syntax::Program& program, const std::set<ExprId>& code)
      : program_(program), relevant_(relevant_names(program, code)) {}

  [[nodiscard]] std::vector<Cell> state_of(const Config& c, const syntax::Method& in) const {
    std::vector<Cell> cells(1);
    std::vector<semantics::Location> objects;
    const auto add = [&](const semantics::Value& value) {
      cells.push_back(cell_of(value, objects));
    };
    for (std::size_t i = 0; i < in.local_names.size() && i < c.env.size(); ++i)
      if (relevant_.contains(in.local_names[i])) add(c.env[syntax::LocalSlot(i)]);
    if (program_.statics) add(c.roots->back());
    for (std::size_t n = 0; n < objects.size() && cells.size() <= kMostValues; ++n) {
      const semantics::Object& object = c.heap[objects[n]];
      cells.emplace_back(object.of.index());
      for (std::size_t f = 0; f < object.fields.size(); ++f)
        if (is_relevant(object.of, f)) add(object.fields[f]);
    }
    return cells;
  }

 private:
  /// A static field is named "C.f".
  [[nodiscard]] bool is_relevant(syntax::ClassId of, std::size_t slot) const {
    if (syntax::is_array(program_, of)) return true;
    const std::string& name = program_[of].fields[slot].name;
    return !name.empty() && relevant_.contains("." + name.substr(name.rfind('.') + 1));
  }

  static Cell cell_of(const semantics::Value& value, std::vector<semantics::Location>& objects) {
    if (const auto* truth = std::get_if<guard::Formula>(&value)) return *truth;
    if (const auto* number = std::get_if<guard::NumberTerm>(&value)) return *number;
    const auto* reference = std::get_if<semantics::Reference>(&value);
    if (reference == nullptr || !reference->location().is_object()) return {};
    const auto index = static_cast<std::size_t>(std::ranges::find(objects, reference->location()) -
                                                objects.begin());
    if (index == objects.size()) objects.push_back(reference->location());
    return index;
  }

  const syntax::Program& program_;
  std::set<std::string> relevant_;
};

class LoopWatch {
 public:
  LoopWatch(const syntax::Program& program, std::uint64_t begin)
      : program_(program), begin_(begin) {}

  void see(const Config& c) {
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (eval == nullptr || c.steps < begin_ || is_over_) return;
    if (c.steps < begin_ + kStepsOfPhase) return collect(c, eval->expr);
    is_over_ = !jump_ || !code_.contains(eval->expr);
    if (!is_over_ && eval->expr == *jump_ && c.kont.depth() == depth_) compare(c);
  }

  std::vector<explore::Active> take() { return std::move(found_); }

 private:
  /// The outermost loop that still iterates is the one that does not end.
  void collect(const Config& c, ExprId at) {
    code_.insert(at);
    const auto* jump = std::get_if<syntax::Goto>(&program_[at].node);
    if (jump == nullptr || !jump->back || (jump_ && c.kont.depth() >= depth_)) return;
    jump_ = at;
    depth_ = c.kont.depth();
  }

  void compare(const Config& c) {
    if (!relevant_) relevant_.emplace(program_, code_);
    const auto& jump = std::get<syntax::Goto>(program_[*jump_].node);
    const ExprId head =
        std::get<syntax::Blocks>(program_[jump.blocks].node).blocks[jump.target].body;
    std::vector<explore::Active> stack = blame::active_methods(program_, c, head);
    std::vector<Cell> state = relevant_->state_of(c, program_[stack[0].in]);
    const bool repeats = state == saved_;
    is_over_ = repeats || state.size() > kMostValues;
    if (repeats) found_ = std::move(stack);
    // Brent's algorithm: the saved state moves on at each power of two.
    if (std::has_single_bit(++iterations_)) saved_ = std::move(state);
  }

  const syntax::Program& program_;
  const std::uint64_t begin_;
  std::set<ExprId> code_{};
  std::optional<RelevantState> relevant_{};
  std::optional<ExprId> jump_{};
  std::size_t depth_ = 0, iterations_ = 0;
  std::vector<Cell> saved_{};
  std::vector<explore::Active> found_{};
  bool is_over_ = false;
};

std::vector<explore::Active> endless_loop(const syntax::Program& program,
                                          const semantics::InputHeap& input, std::uint64_t after) {
  const std::uint64_t most = after + 4 * kStepsOfPhase;
  bool ends = false;
  explore::run_concretely(program, input, most, [&](const Config&) { ends = true; });
  if (ends) return {};
  LoopWatch watch(program, after + kStepsOfPhase);
  explore::follow_concretely(
      program, input, most, [&](const guard::Terms&, const Config& c) { watch.see(c); },
      [](const guard::Terms&, const Config&) {});
  return watch.take();
}

/// Returns the expressions at which the code begins a call or an iteration.
std::set<ExprId> heads_in(const syntax::Program& program, const std::set<ExprId>& code) {
  std::set<ExprId> heads;
  for (const syntax::Method& m : program.methods)
    if (code.contains(m.body) && !m.is_library) heads.insert(m.body);
  for (const ExprId at : code)
    if (const auto* jump = std::get_if<syntax::Goto>(&program[at].node);
        jump != nullptr && jump->back)
      heads.insert(std::get<syntax::Blocks>(program[jump->blocks].node).blocks[jump->target].body);
  for (const syntax::Expr& e : program.exprs)
    if (const auto* loop = std::get_if<syntax::While>(&e.node)) heads.insert(loop->condition);
  return heads;
}

}  // namespace

/// The steps between two such states use no older frame, and no value in which the states differ. So they repeat for ever.
std::optional<ExprId> repeated_state(const syntax::Program& program,
                                     const semantics::InputHeap& input, std::uint64_t after) {
  const auto watch = [&](const std::function<void(const Config&)>& see) {
    const auto in_window = [&](const guard::Terms&, const Config& c) {
      if (c.steps >= after + kStepsOfPhase && c.steps < after + 3 * kStepsOfPhase) see(c);
    };
    explore::follow_concretely(program, input, after + 3 * kStepsOfPhase, in_window,
                               [](const guard::Terms&, const Config&) {});
  };
  std::set<ExprId> code;
  watch([&](const Config& c) {
    if (const auto* eval = std::get_if<semantics::Eval>(&c.control)) code.insert(eval->expr);
  });
  const std::set<ExprId> heads = heads_in(program, code);
  const RelevantState relevant(program, code);
  struct Visit {
    std::size_t depth;
    std::pair<ExprId, std::vector<Cell>> state;
  };
  std::vector<Visit> visits;
  std::optional<ExprId> found;
  watch([&](const Config& c) {
    while (!visits.empty() && visits.back().depth > c.kont.depth()) visits.pop_back();
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    if (found || eval == nullptr || !heads.contains(eval->expr)) return;
    const auto* call = std::get_if<semantics::PopTo>(c.kont.newest_where(
        [](const semantics::Frame& k) { return std::holds_alternative<semantics::PopTo>(k); }));
    Visit now{c.kont.depth(),
              {eval->expr,
               relevant.state_of(c, program[call != nullptr ? call->callee : program.entry])}};
    if (now.state.second.size() > kMostValues) return;
    if (std::ranges::count(visits, now.state, &Visit::state) > 0) found = eval->expr;
    visits.push_back(std::move(now));
  });
  return found;
}

EndlessRun endless_run(const syntax::Program& program, const semantics::InputHeap& input,
                       std::uint64_t after) {
  EndlessRun run{input, endless_loop(program, input, after)};
  const auto& parameters = program[program.entry].parameters;
  for (std::size_t i = 0; !run.stack.empty() && i < input.arguments.size(); ++i) {
    const auto* number = std::get_if<std::int64_t>(&input.arguments[i]);
    const bool is_int = parameters[i].type.resolved.kind == syntax::Type::Kind::integer;
    if (!is_int || number == nullptr || (*number >= -1 && *number <= 1)) continue;
    semantics::InputHeap simpler = run.input;
    simpler.arguments[i] = std::int64_t{*number < 0 ? -1 : 1};
    auto stack = endless_loop(program, simpler, after);
    if (!stack.empty() && stack.front().at == run.stack.front().at)
      run = {std::move(simpler), std::move(stack)};
  }
  return run;
}

}  // namespace heapsum::check
