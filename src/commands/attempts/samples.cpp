// SPDX-License-Identifier: Apache-2.0
#include <heapsum/attempts/samples.hpp>

#include <algorithm>
#include <set>

#include <heapsum/explore/concrete.hpp>
#include <heapsum/explore/witness.hpp>
#include <heapsum/java/resolve.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/semantics/unbound.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/task/desk.hpp>

#include "variation.hpp"

namespace heapsum::task {

namespace {

using semantics::Config;
using semantics::InputHeap;
using semantics::OutcomeKind;

constexpr std::size_t kSamplesOfProof = 16, kSamplesOfOpen = 64;
constexpr Work kWorkOfShapes = 50'000;
constexpr std::uint64_t kStepsOfSample = 200'000, kStepsOfSamples = 2'000'000;

bool is_math_function(const std::string& owner, const std::string& method) {
  return (owner == "java/lang/Math" || owner == "java/lang/StrictMath") && method != "random";
}

Task briefly(Task task) {
  task.settings.merge = explore::Merge::none;
  task.settings.budget.work_share = kWorkOfShapes;
  task.settings.sets = Sets::listed;  // each state has a model at hand
  task.searched_for = nullptr;
  task.unfolded = nullptr;
  task.effort = kBriefEffort;
  return task;
}

class Sampler {
 public:
  Sampler(const Task& task, const SampleWish& wish)
      : task_(briefly(task)),
        wish_(wish),
        desk_(task_),
        invariants_(task.unfolded || task.bounds.counts_levels
                        ? std::optional(syntax::assumptions_alone(task.program()))
                        : std::nullopt),
        most_(wish.claim == Claim::open ? kSamplesOfOpen : kSamplesOfProof) {}

  std::vector<Sample> all() && {
    const std::vector<InputHeap> shapes = of_random_paths();
    const Limits& limits = task_.settings.limits;
    // A varied input takes another path, which these limits may leave out.
    if (shapes.empty() || !limits.symbolic_null || limits.call_depth || limits.branch_bound ||
        limits.max_pc)
      return std::move(samples_);
    Variation variation(task_);
    for (std::size_t n = 0; n < 4 * most_ && samples_.size() < most_; ++n)
      add(variation.of(shapes[n % shapes.size()]), Source::variation);
    return std::move(samples_);
  }

 private:
  enum class Source : std::uint8_t { path, variation };
  using Arrays = std::set<std::pair<syntax::ClassId, std::size_t>>;  // with their lengths

  /// A path that the work does not suffice for gives the input that leads so far.
  std::vector<InputHeap> of_random_paths() {
    constexpr std::uint64_t kStride = 64;
    std::vector<InputHeap> shapes;
    std::vector<Config> pending = desk_.start(), forks;
    std::mt19937_64 random;
    std::uint64_t steps = 0;
    while (!pending.empty() && shapes.size() < most_ / 2 && desk_.work(steps) < kWorkOfShapes) {
      std::swap(pending[random() % pending.size()], pending.back());
      Config c = std::move(pending.back());
      pending.pop_back();
      std::optional<Config> known;  // the last state with a model
      for (; !c.ended() && c.path.model() && desk_.work(steps) < kWorkOfShapes; forks.clear()) {
        known = c;
        desk_.machine().follow(c, forks, kStride);
        steps += 1 + c.steps - known->steps;
        if (const std::size_t n = random() % (forks.size() + 1);
            n < forks.size() && !is_dropped(forks[n]))
          std::swap(c, forks[n]);
        std::erase_if(forks, is_dropped);
        std::ranges::move(forks, std::back_inserter(pending));
      }
      if (c.path.model()) known = c;
      if (!known || semantics::is_unbound(*known) || is_dropped(c)) continue;
      shapes.push_back(
          explore::witness(task_.program(), desk_.terms(), *known, known->path.model()));
      if (known->ended() && is_complete(known->outcome().kind)) add(shapes.back(), Source::path);
    }
    return shapes;
  }

  static bool is_dropped(const Config& c) {
    return c.ended() && !is_complete(c.outcome().kind) &&
           (c.outcome().kind != OutcomeKind::cut || c.outcome().bound == semantics::Bound::inputs);
  }

  /// Under an unfolding, an error in the invariant makes the input invalid, and is no failure.
  [[nodiscard]] bool is_valid(const InputHeap& input) const {
    bool returns = false;
    explore::run_concretely(*invariants_, input, kStepsOfSamples / most_, [&](const Config& end) {
      returns = end.outcome().kind == OutcomeKind::returned;
    });
    return returns;
  }

  void add(InputHeap input, Source source) {
    if (steps_ > kStepsOfSamples || std::ranges::count(tried_, input) > 0) return;
    tried_.push_back(input);
    if (invariants_ && !is_valid(input)) return;
    const auto end = outcome_of(task_.program(), input, source);
    const auto other =
        end && wish_.other != nullptr ? outcome_of(*wish_.other, input, source) : end;
    if (!other) return;
    const bool is_whole = has_only_values(input);
    const auto& unknown = java_of(task_.target)->unknown;
    const auto functions = std::ranges::count_if(
        unknown, [](const auto& u) { return is_math_function(u.owner, u.method); });
    const bool ends =
        end->kind != OutcomeKind::unsupported && other->kind != OutcomeKind::unsupported;
    if (ends && functions == 0)
      samples_.push_back({std::move(input), end, is_whole});
    else if (is_whole && task_.target.assumed.empty() && task_.settings.limits.symbolic_null &&
             functions == std::ssize(unknown))
      samples_.push_back({std::move(input), {}, true});
  }

  /// Returns nothing for an input that is left out, or whose run is long.
  std::optional<semantics::Outcome> outcome_of(const syntax::Program& program,
                                               const InputHeap& input, Source source) {
    const bool is_bounded = source == Source::variation && wish_.claim != Claim::proved;
    semantics::Bounds bounds;
    bounds.stack = task_.bounds.stack;
    if (is_bounded && (wish_.accepted.rounds || task_.settings.limits.unwind))
      bounds.unwind = task_.bounds.unwind;
    semantics::Machine machine(program, semantics::PolicyName::concrete, bounds, desk_.terms(),
                               desk_.solver());
    machine.remember([](const semantics::Event&) { return false; });
    std::optional<semantics::Outcome> outcome;
    explore::Hooks hooks;
    hooks.on_path = [&](std::uint64_t, const Config& c) {
      const Arrays arrays = long_arrays(c);
      // A length that is a constant on one path may come from the input on another, and must not refute a proof within bounds.
      if (source == Source::path && wish_.claim == Claim::open)
        admitted_.insert(arrays.begin(), arrays.end());
      if (is_bounded && wish_.accepted.arrays && !std::ranges::includes(admitted_, arrays)) return;
      if (is_complete(c.outcome().kind)) outcome = c.outcome();
    };
    explore::Budget budget = task_.budget();
    budget.max_steps = kStepsOfSample;
    steps_ += explore::explore(machine, {machine.start(input)}, budget, hooks).steps;
    return outcome;
  }

  [[nodiscard]] Arrays long_arrays(const Config& c) const {
    Arrays all;
    for (std::size_t n = 0; n < c.heap.made_count(); ++n)
      if (const semantics::Object& o = c.heap[semantics::Location::made(n)];
          syntax::is_array(task_.program(), o.of) &&
          o.fields.size() - 1 > task_.bounds.longest(task_.program(), o.of))
        all.emplace(o.of, o.fields.size() - 1);
    return all;
  }

  [[nodiscard]] bool has_only_values(const InputHeap& input) const {
    const lower::JavaNames& names = *java_of(task_.target);
    const auto type = classfile::parse_method_descriptor(names.entry_descriptor);
    if (!names.left_by_earlier_calls.empty() || type->parameters.size() != input.arguments.size())
      return false;
    // The constructor of an inner class always gets its outer object.
    if (names.entry_method == "<init>" && names.entry_owner.contains('$')) return false;
    const java::JavaView view(task_.program(), names);
    return std::ranges::all_of(input.objects, [&](const InputHeap::Object& o) {
      const java::Layout* layout = view.layout(o.of);
      return task_.program()[o.of].is_made() || view.is_result_list(o.of) ||
             (layout != nullptr && (layout->kind == java::Layout::Kind::string ||
                                    layout->kind == java::Layout::Kind::box));
    });
  }

  const Task task_;
  const SampleWish& wish_;
  Desk desk_;
  std::optional<syntax::Program> invariants_;  // alone, if the task unfolds them
  std::size_t most_;
  Arrays admitted_{};  // the long ones that a path within the bounds allocates
  std::uint64_t steps_ = 0;
  std::vector<InputHeap> tried_{};
  std::vector<Sample> samples_{};
};

}  // namespace

std::vector<Sample> samples_of(const Task& task, const SampleWish& wish) {
  return Sampler(task, wish).all();
}

java::Scenario scenario_of(const java::JavaView& view, const Sample& sample) {
  java::Scenario scenario = java::scenario_of(view, sample.input);
  for (java::GivenResults& given : scenario.given)
    if (is_math_function(given.method.owner, given.method.name)) given.values.clear();
  return scenario;
}

}  // namespace heapsum::task
