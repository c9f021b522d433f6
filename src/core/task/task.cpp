// SPDX-License-Identifier: Apache-2.0
#include <heapsum/task/task.hpp>

#include <algorithm>

#include <heapsum/programs/deadline.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/keeping.hpp>

#include "strategy.hpp"
#include "unfolding.hpp"

namespace heapsum::task {

namespace {

std::optional<std::uint32_t> bounded(std::uint32_t n) {
  return n == semantics::kUnbounded ? std::nullopt : std::optional(n);
}

bool has_arrays(const syntax::Program& program) {
  return std::ranges::any_of(
      program.classes, [](const syntax::Class& c) { return c.kind == syntax::Class::Kind::array; });
}

/// True if regions or unshared fields keep references apart. An invariant cannot tell whether the characters of a Java string are shared.
bool limits_aliases(const syntax::Program& program) {
  const auto is_unshared = [&](const syntax::Field& f) {
    if (!f.is_sole) return false;
    const syntax::ClassId of = f.type.resolved.of;
    return !program.is_from_class_files() || !f.is_part || !syntax::is_array(program, of) ||
           syntax::element_type(program, of).kind != syntax::Type::Kind::character;
  };
  return !program.regions.empty() ||
         std::ranges::any_of(program.classes, [&](const syntax::Class& c) {
           return std::ranges::any_of(c.fields, is_unshared);
         });
}

Task with_strategy(Task task, Invariant strategy) {
  task.settings.invariant = strategy;
  if (strategy == Invariant::search && syntax::has_assumptions(task.program()))
    task.searched_for = std::make_shared<const SearchedFor>(SearchedFor{
        syntax::without_assumptions(task.program()), syntax::assumptions_alone(task.program())});
  return task;
}

Task with_cheaper_strategy(const Task& task) {
  if (task.settings.merge != explore::Merge::none || !task.program().by_contract.empty())
    return with_strategy(task, Invariant::run);
  const Invariant usual = best_invariant(task.settings.mode.policy);
  const Task favourite = with_strategy(task, usual),
             rival =
                 with_strategy(task, usual == Invariant::run ? Invariant::search : Invariant::run);
  return syntax::has_assumptions(task.program()) && is_cheaper(rival, favourite) ? rival
                                                                                 : favourite;
}

}  // namespace

Result<Task, std::string> task_of(const programs::Target& target, const Settings& settings) {
  auto bounds = bounds_of(settings, target.program);
  if (!bounds) return Failure{bounds.error()};
  semantics::Bounds all = std::move(bounds).value();
  all.forces_closed_rounds = target.purpose == programs::Purpose::judge;
  Task task{target, settings, std::move(all),
            deadline_of(settings.budget.timeout_seconds, Clock::now() - target.took)};
  // The names of a translated input need one field for each choice.
  if (target.origin.language != nullptr) task.settings.shares_choices = false;
  if (settings.invariant == Invariant::run || settings.invariant == Invariant::guard) return task;
  if (settings.invariant == Invariant::unfold) return with_unfolding(std::move(task));
  // The search lets all references alias.
  if (limits_aliases(target.program)) return with_strategy(task, Invariant::run);
  return settings.invariant == Invariant::search ? with_strategy(task, Invariant::search)
                                                 : with_cheaper_strategy(task);
}

report::Options shown_options(const Task& task) {
  const Limits& limits = task.settings.limits;
  report::Options shown;
  shown.mode = task.settings.mode.name;
  if (task.settings.merge != explore::Merge::none) shown.merge = word(task.settings.merge);
  if (!task.target.assumed.empty() && task.settings.invariant != Invariant::run)
    shown.invariant = word(task.settings.invariant);
  shown.why_not_unfolded = task.why_not_unfolded;
  shown.keeps_invariants = syntax::keeps_invariants(task.program());
  for (const syntax::MethodId m : syntax::implied_invariants(task.program()))
    shown.implied.push_back(syntax::meaning_of(task.program(), m));
  shown.k = bounded(task.bounds.k);
  shown.unwind = bounded(task.bounds.unwind);
  shown.scope = limits.scope;
  shown.call_depth = limits.call_depth;
  shown.branch_bound = limits.branch_bound;
  shown.branches_in_a_row = limits.branches_in_a_row;
  shown.max_pc = limits.max_pc;
  if (task.settings.mode.policy != semantics::PolicyName::concrete && has_arrays(task.program()))
    shown.max_array_length = limits.max_array_length;
  shown.assumed = task.target.assumed;
  shown.max_string_length = limits.max_string_length;
  shown.by_contract = task.program().by_contract;
  shown.regions = task.program().regions;
  if (task.settings.mode.policy != semantics::PolicyName::concrete) {
    const auto source = task.target.front_end();
    shown.implementations = source->implementations();
    shown.has_lawful_elements = source->has_lawful_elements();
  }
  shown.symbolic_null = limits.symbolic_null;
  shown.symbolic_alias = limits.symbolic_alias;
  shown.max_paths = task.settings.budget.max_paths;
  shown.max_work = task.settings.budget.max_work;
  shown.max_memory_bytes = task.settings.budget.max_memory_bytes;
  if (task.deadline) shown.timeout_seconds = task.settings.budget.timeout_seconds;
  return shown;
}

Deadline deadline_of(double seconds, Clock::time_point begin) {
  return programs::deadline_after(seconds, begin);
}

std::uint64_t memory_of(const Budget& budget) {
  constexpr std::uint64_t kMegabyte = std::uint64_t{1} << 20;
  return budget.max_memory_bytes.value_or(available_memory() / 4 * 3 / kMegabyte * kMegabyte);
}

const char* tool_version() { return HEAPSUM_VERSION; }
const char* solver_version() { return "Z3 " HEAPSUM_Z3_VERSION; }

}  // namespace heapsum::task
