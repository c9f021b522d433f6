// SPDX-License-Identifier: Apache-2.0
#include "marks.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/task/desk.hpp>
#include <heapsum/task/reasons.hpp>

#include "ownership/ownership.hpp"
#include "structure.hpp"
#include "variant.hpp"

namespace heapsum::check {

namespace {

constexpr task::Work kWorkOfMarks = 1'000'000;
constexpr std::uint64_t kStepsBeyondMarks = 200'000;

/// The code stores only constants in the flag, and clears it somewhere.
bool is_set_and_cleared(const syntax::Program& program, const std::vector<syntax::ExprId>& code,
                        const syntax::FieldOf& flag) {
  bool is_cleared = false;
  for (const syntax::ExprId e : code) {
    const auto* write = std::get_if<syntax::WriteField>(&program[e].node);
    if (write == nullptr || syntax::field_of(program, *write) != flag) continue;
    const auto* constant = std::get_if<syntax::Boolean>(&program[write->value].node);
    if (constant == nullptr) return false;
    is_cleared |= !constant->value;
  }
  return is_cleared;
}

/// What the checkers do with one flag, on the valid inputs that it has seen.
class FlagUse {
 public:
  FlagUse(const syntax::Program& checkers, std::set<syntax::ExprId> accesses,
          syntax::FieldSlot slot)
      : program_(checkers), accesses_(std::move(accesses)), slot_(slot) {}

  /// Returns false if the run does not end.
  bool add_run(const semantics::InputHeap& input, std::uint64_t most_steps) {
    std::map<semantics::Location, Cell> cells;
    bool has_ended = false;
    explore::follow_concretely(
        program_, input, most_steps,
        [&](const guard::Terms&, const semantics::Config& c) { see(c, cells); },
        [&](const guard::Terms&, const semantics::Config&) { has_ended = true; });
    for (const auto& [holder, cell] : cells) {
      reads_old_value_ |= cell.old.has_value();
      changes_ |= cell.written && cell.written != cell.old;
    }
    return has_ended;
  }

  // MARK
  //   either each valid run leaves all flags as it has found them, so the method starts in the caller's state
  //   or no valid run reads a flag that it has not written, so the checker accepts a state whatever its flags are
  [[nodiscard]] bool carries_value() const { return reads_old_value_ && changes_; }

 private:
  struct Cell {
    std::optional<bool> old{}, written{};  // `old` only if the run has read it
  };

  void see(const semantics::Config& c, std::map<semantics::Location, Cell>& cells) const {
    const auto* result = std::get_if<semantics::Return>(&c.control);
    if (result == nullptr || c.kont.empty()) return;
    if (const auto* read = std::get_if<semantics::ReadOf>(&c.kont.top());
        read != nullptr && accesses_.contains(read->at)) {
      const semantics::Location holder = object_in(result->value);
      if (!holder.is_null() && !cells[holder].written)
        cells[holder].old =
            std::get<guard::Formula>(c.heap[holder].fields[slot_.index()]).is_true();
    } else if (const auto* write = std::get_if<semantics::WriteOf>(&c.kont.top());
               write != nullptr && accesses_.contains(write->at)) {
      const auto& e = std::get<syntax::WriteField>(program_[write->at].node);
      const semantics::Location holder =
          e.of_class ? semantics::Location::input(program_.has_this() ? 1 : 0)
                     : object_in(c.env[e.object]);
      cells[holder].written = std::get<guard::Formula>(result->value).is_true();
    }
  }

  const syntax::Program& program_;
  const std::set<syntax::ExprId> accesses_;
  const syntax::FieldSlot slot_;
  bool reads_old_value_ = false, changes_ = false;
};

/// Makes the search branch at the read, so that one input of a path has the flags of all.
void branch_at(syntax::ExprId read, Variant& in) {
  const syntax::ExprId value = in.test(in.target.program[read].node);
  const syntax::If branch{value, in.test(syntax::Boolean{true}), in.test(syntax::Boolean{false})};
  in.target.program.exprs[read.index()].node = branch;
}

/// Notes whether a run changes one of the fields outside the initializers, in an object of the input or of an initializer.
class OldObjectWrites {
 public:
  OldObjectWrites(const syntax::Program& checkers, const syntax::Roles& roles,
                  const std::set<syntax::FieldOf>& fields)
      : program_(checkers), roles_(roles), fields_(fields) {}

  void see(const semantics::Config& c) {
    for (; made_ < c.heap.made_count(); ++made_)
      if (initializing_) old_.insert(semantics::Location::made(made_));
    if (initializing_ && c.kont.depth() < *initializing_) initializing_.reset();
    if (initializing_ || c.kont.empty()) return;
    if (const auto* call = std::get_if<semantics::PopTo>(&c.kont.top());
        call != nullptr && (roles_.initializers.contains(call->callee) ||
                            roles_.after_initializers.contains(call->callee)))
      initializing_ = c.kont.depth();
    const auto* eval = std::get_if<semantics::Eval>(&c.control);
    const auto f = eval != nullptr ? syntax::field_written_by(program_, eval->expr) : std::nullopt;
    if (initializing_ || !f || !fields_.contains(*f)) return;
    const syntax::Node& node = program_[eval->expr].node;
    const auto* write = std::get_if<syntax::WriteField>(&node);
    const semantics::Location holder = object_in(
        c.env[write != nullptr ? write->object : std::get<syntax::WriteElement>(node).array]);
    if (!holder.is_input() && !old_.contains(holder)) return;
    if (write == nullptr)
      writes_cell_ = true;
    else
      before_.try_emplace({holder, write->slot}, c.heap[holder].fields[write->slot.index()]);
  }

  /// A model may store a number again, to make it a literal.
  [[nodiscard]] bool has_changed(const semantics::Heap& end) const {
    return writes_cell_ || std::ranges::any_of(before_, [&](const auto& field) {
             const auto& [holder, slot] = field.first;
             const auto* was = std::get_if<guard::NumberTerm>(&field.second);
             const auto* is = std::get_if<guard::NumberTerm>(&end[holder].fields[slot.index()]);
             return was == nullptr || is == nullptr || was->value() != is->value();
           });
  }

 private:
  const syntax::Program& program_;
  const syntax::Roles& roles_;
  const std::set<syntax::FieldOf>& fields_;
  std::set<semantics::Location> old_;
  std::optional<std::size_t> initializing_;  // the depth of the continuation at the start
  std::size_t made_ = 0;
  std::map<std::pair<semantics::Location, syntax::FieldSlot>, semantics::Value> before_;
  bool writes_cell_ = false;
};

enum class Tested : std::uint8_t { not_shown, within_bounds, as_far_as_asked };

/// Tests one input of each path on which the checkers of `alone` hold.
Tested on_valid_inputs(
    const task::Task& task, const programs::Target& alone, const task::BoundKinds& accepted,
    const std::function<bool(const semantics::InputHeap&, std::uint64_t)>& test) {
  task::Task lazy = lazily(task, alone);
  lazy.settings.budget.max_work = lazy.settings.budget.work_share =
      std::min(kWorkOfMarks, task.settings.budget.max_work.value_or(kWorkOfMarks));
  task::Desk desk(lazy);
  bool holds = true;
  explore::Hooks hooks;
  hooks.on_path = [&](std::uint64_t, const semantics::Config& path) {
    if (!holds || path.outcome().kind != semantics::OutcomeKind::returned) return;
    const auto input = desk.any_input_of(path);
    holds = input && test(*input, path.steps + kStepsBeyondMarks);
  };
  hooks.is_enough = [&](const explore::Result&) { return !holds; };
  const explore::Result result = desk.search(desk.budget(), hooks, {});
  if (result.stop != explore::Stop::finished || !holds) return Tested::not_shown;
  return std::ranges::all_of(task::gaps_of_search(lazy, result, accepted),
                             &report::Gap::is_accepted)
             ? Tested::as_far_as_asked
             : Tested::within_bounds;
}

}  // namespace

std::optional<bool> writes_if_valid(const task::Task& task, const syntax::Roles& roles,
                                    const std::set<syntax::FieldOf>& fields,
                                    const task::BoundKinds& accepted) {
  Variant alone(task.target);
  alone.target.program = syntax::assumptions_alone(task.program());
  bool has_write = false;
  const auto has_none = [&](const semantics::InputHeap& input, std::uint64_t most_steps) {
    OldObjectWrites writes(alone.target.program, roles, fields);
    bool has_ended = false;
    explore::follow_concretely(
        alone.target.program, input, most_steps,
        [&](const guard::Terms&, const semantics::Config& c) { writes.see(c); },
        [&](const guard::Terms&, const semantics::Config& end) {
          has_ended = true;
          has_write = writes.has_changed(end.heap);
        });
    return has_ended && !has_write;
  };
  const Tested tested = on_valid_inputs(task, alone.target, accepted, has_none);
  return has_write || tested == Tested::as_far_as_asked ? std::optional(has_write) : std::nullopt;
}

bool is_mark(const task::Task& task, const std::vector<syntax::ExprId>& code,
             const syntax::FieldOf& flag) {
  if (!is_set_and_cleared(task.program(), code, flag)) return false;
  const syntax::Program checkers = syntax::assumptions_alone(task.program());
  Variant branching(task.target);
  branching.target.program = checkers;
  std::set<syntax::ExprId> accesses;
  for (const syntax::ExprId e : code) {
    const bool reads = syntax::field_read_by(checkers, e) == flag;
    if ((reads || syntax::field_written_by(checkers, e) == flag) && accesses.insert(e).second &&
        reads)
      branch_at(e, branching);
  }
  FlagUse use(checkers, std::move(accesses), flag.second);
  const auto carries_nothing = [&](const semantics::InputHeap& input, std::uint64_t most_steps) {
    return use.add_run(input, most_steps) && !use.carries_value();
  };
  return on_valid_inputs(task, branching.target, {}, carries_nothing) != Tested::not_shown;
}

}  // namespace heapsum::check
