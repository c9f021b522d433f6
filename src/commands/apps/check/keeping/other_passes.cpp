// SPDX-License-Identifier: Apache-2.0
#include "other_passes.hpp"
#include "method.hpp"

#include <algorithm>

#include <fmt/format.h>
#include <fmt/ranges.h>

#include <heapsum/classfile/descriptor.hpp>
#include <heapsum/lower/origin.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/report/describe.hpp>
#include <heapsum/syntax/implied.hpp>
#include <heapsum/syntax/reach.hpp>
#include <heapsum/unfold/plan.hpp>

namespace heapsum::check {
namespace {

constexpr std::uint32_t kMostLevels = 3, kMostGivenLevels = 12;
constexpr Work kWorkOfOtherPasses = 2'000'000, kGrowthOfLevel = 20;

/// The methods return true at once, if they return a boolean or nothing.
syntax::Program without(const std::set<syntax::MethodId>& methods, syntax::Program program) {
  for (const syntax::MethodId m : methods)
    if (const syntax::Method& method = program[m];
        method.result.resolved.kind == syntax::Type::Kind::boolean &&
        method.kind != syntax::Method::Kind::abstract)
      program.exprs[method.body.index()].node = syntax::Boolean{true};
  return program;
}

/// The invariant is false once it has come to a doomed method, so that may end it. It would else run its other passes on cycles.
syntax::Program with_early_ends(syntax::Program program, const unfold::Plan& plan) {
  const syntax::Program alone = without(plan.invariants, program);
  const std::set<syntax::MethodId> of_method =
      syntax::CallGraph(alone).reached(program[program.entry].body);
  for (const syntax::MethodId m : plan.roles.doomed) {
    if (of_method.contains(m) || program[m].kind == syntax::Method::Kind::abstract) continue;
    const syntax::ExprId body = program[m].body, no(program.exprs.size());
    program.exprs.push_back(
        {syntax::Boolean{false}, program[body].where, {syntax::Type::Kind::boolean}});
    program.exprs[body.index()].node = syntax::Assert{no};
  }
  return program;
}

/// The folded passes still admit the inputs, but the machine runs the named invariants whole, before and after the method.
task::Unfolded with_whole_invariants(const task::Task& task) {
  task::Unfolded whole = *task.unfolded;
  const syntax::Program& program = task.program();
  for (const syntax::ExprId assumption : program.assumptions)
    if (std::ranges::none_of(syntax::subexpressions(program, assumption), [&](syntax::ExprId e) {
          const auto* call = std::get_if<syntax::Invoke>(&program[e].node);
          return call != nullptr && syntax::implied_by(program[call->target]);
        }))
      whole.body.exprs[assumption.index()] = program[assumption];
  for (syntax::Method& m : whole.body.methods) m.is_folded &= syntax::implied_by(m).has_value();
  whole.body = with_early_ends(std::move(whole.body), *whole.plan);
  return whole;
}

class SmallSearches {
 public:
  SmallSearches(const task::Task& task, const Java& java, Beyond beyond, task::Reporter& reporter,
                CheckedMethod& checked)
      : task_(task),
        plan_(*task.unfolded->plan),
        java_(java),
        beyond_(std::move(beyond)),
        reporter_(reporter),
        checked_(checked),
        target_(task.target),
        whole_(std::make_shared<const task::Unfolded>(with_whole_invariants(task))) {
    target_.program = with_early_ends(std::move(target_.program), plan_);
    beyond_.takes_turns = false;
    beyond_.most.reset();
    std::vector<std::string> names;
    names.reserve(plan_.other_passes.size());
    for (const syntax::MethodId m : plan_.other_passes)
      names.push_back(task.target.front_end()->method_name(m));
    passes_ = fmt::format("{}", fmt::join(names, " and "));
    premise_.sentence =
        fmt::format("{} cannot be folded, and no search with it came to its end", passes_);
  }

  void run() {
    Work left =
        std::min(task_.settings.budget.max_work.value_or(kWorkOfOtherPasses), kWorkOfOtherPasses);
    const std::uint32_t most =
        std::clamp(task_.bounds.k, 1U, given_k() > 0 ? kMostGivenLevels : kMostLevels);
    for (std::uint32_t k = 1; k <= most && left > 0 && !checked_.is_cut_short(); ++k) {
      const CheckedMethod found = searched(k, left);
      left -= std::min(left, found.work);
      checked_.is_late |= found.is_late;
      checked_.needs_code |= found.needs_code;
      checked_.unsupported.insert(found.unsupported.begin(), found.unsupported.end());
      const bool are_known = take_defects(found);
      if (found.has_unexplored && are_known) break;
      judge(k, found, are_known);
      if (!are_known || found.work * kGrowthOfLevel > left) break;
    }
    checked_.table.add(std::move(premise_));
  }

  CheckedMethod searched(std::uint32_t k, Work most) {
    task::Task small{target_, task_.settings, task_.bounds, task_.deadline};
    small.unfolded = whole_;
    small.settings.budget.bookmark = nullptr;
    small.settings.budget.max_paths.reset();
    small.settings.budget.work_share = most;
    small.settings.limits.k = small.bounds.k = k;
    small.settings.limits.unwind = small.bounds.unwind = iterations_for(k);
    return check_method(small, {.libraries = java_.libraries}, beyond_, reporter_);
  }

 private:
  /// A loop over all nodes of a binary tree of so many levels ends, also after an insertion. So does what --unwind admits.
  [[nodiscard]] std::uint32_t iterations_for(std::uint32_t levels) const {
    const std::uint32_t given = task_.settings.limits.unwind.value_or(0);
    return std::max((1U << levels) + 1, task_.settings.is_strategy_free ? 0 : given);
  }

  /// Returns 0 unless the user has given a number.
  [[nodiscard]] std::uint32_t given_k() const {
    const std::uint32_t k = task_.settings.limits.k.value_or(0);
    return task_.settings.is_strategy_free || k == semantics::kUnbounded ? 0 : k;
  }

  /// Runs each counterexample on the real program. Returns false if one does not fail there.
  bool take_defects(const CheckedMethod& found) {
    bool are_real = found.table.unconfirmed().empty();
    for (const verdict::Confirmed& failure : found.table.confirmed()) {
      const auto is_same = [&](const verdict::Confirmed& known) {
        return known.expression && known.expression == failure.expression;
      };
      if (std::ranges::any_of(checked_.table.confirmed(), is_same)) continue;
      const auto input = report::resolve(task_.program(), *failure.defect.input);
      are_real &= static_cast<bool>(input);
      if (!input) continue;
      const task::Task one{task_.target,
                           {.mode = {semantics::PolicyName::concrete, "concrete"}},
                           {},
                           task_.deadline,
                           input.value()};
      CheckedMethod real = check_method(one, java_, {.ignored = beyond_.ignored}, reporter_);
      are_real &= real.has_defect();
      for (report::Defect* d : real.table.defects()) {
        d->condition = {"the input is this counterexample"};
        d->kept.refusal = failure.defect.kept.refusal;
      }
      checked_.table.inherit(std::move(real.table), verdict::Table::Inherited::new_defects);
    }
    return are_real;
  }

  [[nodiscard]] bool reads_arrays() const {
    const syntax::Program& program = target_.program;
    const syntax::CallGraph code(program);
    const auto is_of_array = [&](const syntax::FieldOf& f) {
      return f == syntax::kElements || is_array(program, f.first);
    };
    return std::ranges::any_of(plan_.other_passes, [&](syntax::MethodId pass) {
      std::set<syntax::MethodId> methods = code.reached(program[pass].body);
      methods.insert(pass);
      return std::ranges::any_of(methods, [&](syntax::MethodId m) {
        return !plan_.roles.foreign.contains(m) &&
               std::ranges::any_of(syntax::field_use(program, code.parts(program[m].body)).reads,
                                   is_of_array);
      });
    });
  }

  /// The gaps of the program, and those of the method's own arrays, are in the main table.
  void judge(std::uint32_t k, const CheckedMethod& found, bool are_known) {
    using enum report::Gap::Kind;
    const std::vector<report::Gap>& gaps = found.table.search()->gaps;
    std::string open = are_known ? "" : ": a failure there is unconfirmed";
    for (const report::Gap& gap : gaps)
      if (!gap.is_accepted && (gap.is_of_search() || gap.kind == unexplored) &&
          (gap.kind != arrays || reads_arrays()))
        open += (open.empty() ? ": " : "; ") + gap.sentence;
    if (open.empty() && k < given_k()) open = fmt::format(", which is less than --k {}", given_k());
    const std::string why =
        fmt::format("{} cannot be folded, and was checked only with k {}, unwind {}{}", passes_, k,
                    iterations_for(k), open);
    premise_ =
        open.empty() ? verdict::Premise::within_bounds(why) : verdict::Premise{.sentence = why};
  }

  const task::Task& task_;
  const unfold::Plan& plan_;
  const Java& java_;
  Beyond beyond_;
  task::Reporter& reporter_;
  CheckedMethod& checked_;
  programs::Target target_;
  std::shared_ptr<const task::Unfolded> whole_;
  std::string passes_;
  verdict::Premise premise_;
};

}  // namespace

std::vector<std::string> statics_of_doomed(const task::Task& task) {
  if (!task.unfolded || !java_of(task.target) || task.unfolded->plan->roles.doomed.empty())
    return {};
  const auto statics_read = [](const syntax::Program& program) {
    std::set<syntax::FieldSlot> all;
    for (const syntax::ExprId e : syntax::CallGraph(program).code(program[program.entry].body))
      if (const auto* read = std::get_if<syntax::ReadField>(&program[e].node);
          read != nullptr && read->of_class)
        all.insert(read->slot);
    return all;
  };
  const syntax::Program& program = task.program();
  std::set<syntax::FieldSlot> needed =
      statics_read(without(task.unfolded->plan->roles.doomed, program));
  needed.merge(statics_read(without(task.unfolded->plan->invariants, program)));
  std::vector<std::string> names;
  for (const syntax::FieldSlot slot : statics_read(program))
    if (const lower::FieldOrigin java =
            lower::origin_of(program, *java_of(task.target), *program.statics, slot);
        !needed.contains(slot) && !java.owner.empty())
      names.push_back(fmt::format("{}.{}", classfile::java_name(java.owner), java.name));
  return names;
}

std::set<syntax::ExprId> code_for_other_passes(const task::Task& task, const Java& java,
                                               Beyond beyond, task::Reporter& reporter) {
  constexpr Work kWork = 200'000;
  if (!task.unfolded || beyond.opinion_on) return {};
  const syntax::Program& program = task.program();
  const auto is_deferred = [&](syntax::ExprId e) { return deferred_in(task.target).contains(e); };
  if (std::ranges::none_of(task.unfolded->plan->other_passes, [&](syntax::MethodId pass) {
        return std::ranges::any_of(syntax::CallGraph(program).code(program[pass].body),
                                   is_deferred);
      }))
    return {};
  CheckedMethod unused;
  CheckedMethod found =
      SmallSearches(task, java, std::move(beyond), reporter, unused).searched(2, kWork);
  return found.needs_code ? std::move(found.unsupported) : std::set<syntax::ExprId>{};
}

void search_other_passes(const task::Task& task, const Java& java, Beyond beyond,
                         task::Reporter& reporter, CheckedMethod& checked) {
  if (!task.unfolded || task.unfolded->plan->other_passes.empty() || beyond.opinion_on) return;
  if (checked.is_replaced()) return;
  SmallSearches(task, java, std::move(beyond), reporter, checked).run();
}

}  // namespace heapsum::check
