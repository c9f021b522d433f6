// SPDX-License-Identifier: Apache-2.0
// A program that is explored as `heapsum run` does, and inputs on both sides of its bounds. Lazy
// initialization says whether the bounds admit an input, and the concrete machine says what happens to it.
#pragma once

#include <random>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/task/desk.hpp>

#include "javalite_text.hpp"
#include "judge/judge.hpp"
#include "judge/judge_numbers.hpp"
#include "judge/represents.hpp"
#include "theorem.hpp"

namespace heapsum::testing::sampled_runs {

using semantics::Config;
using semantics::InputHeap;
using semantics::Location;
using semantics::ObjectIndex;
using syntax::ClassId;
using syntax::FieldSlot;

/// A holder and a slot, or null and the index of a parameter.
using Cell = std::pair<Location, std::size_t>;

struct Sample {
  InputHeap heap;
  std::optional<std::size_t> path{};  // none: the bounds do not admit the input
  std::optional<Config>
      ended{};  // the concrete run; none where a bound that it lacks cuts the path
  std::map<Location, Cell> found_at{};  // where the run first meets each input object
};

struct Exploration {
  Exploration(const programs::Target& target, const task::Settings& settings,
              std::uint64_t most_paths)
      : task(task::task_of(target, settings).value()) {
    constexpr std::uint64_t kMostSteps = 50'000;
    explore::Budget budget = desk.budget();
    budget.max_paths = most_paths;
    budget.max_steps = kMostSteps;
    const explore::Result result =
        desk.search(budget, {[&](std::uint64_t, const Config& c) { paths.push_back(c); }, {}}, {});
    is_whole = result.stop == explore::Stop::finished && result.unsure == 0;
  }

  task::Task task;
  task::Desk desk{task};
  std::vector<Config> paths;
  bool is_whole = false;
};

inline semantics::InputValue random_value(const syntax::Program& program, syntax::Type type,
                                          InputHeap& heap, std::mt19937& bits) {
  if (type.is_floating())
    return float_of(type.kind, Domain{}.floats[bits() % Domain{}.floats.size()]);
  if (type.is_number()) return fitted(std::uint64_t{bits() % 5} - 1, type.kind);
  if (!type.is_reference()) return bits() % 2 == 0;
  std::vector<semantics::InputValue> known{semantics::NullValue{}};
  for (std::size_t i = 0; i < heap.objects.size(); ++i)
    if (heap.objects[i].of != program.statics && is_subclass(program, heap.objects[i].of, type.of))
      known.emplace_back(ObjectIndex(i));
  constexpr std::size_t kMostObjects = 9;
  std::vector<ClassId> classes;
  for (ClassId of; of.index() < program.classes.size(); ++of.value)
    if ((program[of].kind == syntax::Class::Kind::concrete || is_array(program, of)) &&
        is_subclass(program, of, type.of))
      classes.push_back(of);
  if (classes.empty() || heap.objects.size() >= kMostObjects || bits() % 5 < 3)
    return known[bits() % known.size()];
  auto& [of, fields] = heap.objects.emplace_back(
      semantics::default_object(program, classes[bits() % classes.size()]));
  const std::size_t length = bits() % 4;
  if (has_length(program, of)) fields[0] = static_cast<std::int64_t>(length);
  if (is_array(program, of))
    fields.resize(length + 1, semantics::default_input(program[of].fields[1].type.resolved));
  return ObjectIndex(heap.objects.size() - 1);
}

/// Changes about one value in `rarity`.
inline InputHeap mutated(const syntax::Program& program, InputHeap heap, unsigned rarity,
                         std::mt19937& bits) {
  for (std::size_t i = 0; i < heap.arguments.size(); ++i)
    if (bits() % rarity == 0)
      heap.arguments[i] =
          random_value(program, program[program.entry].parameters[i].type.resolved, heap, bits);
  for (std::size_t i = 0; i < heap.objects.size(); ++i) {
    const ClassId of = heap.objects[i].of;
    for (std::size_t f = has_length(program, of) ? 1 : 0; f < heap.objects[i].fields.size(); ++f) {
      const syntax::Field& declared = field(program, of, FieldSlot(f));
      if (!has_slot(program, of, FieldSlot(f)) || declared.is_ghost || bits() % rarity != 0)
        continue;
      const auto value = random_value(program, declared.type.resolved, heap, bits);
      heap.objects[i].fields[f] = value;
    }
  }
  return heap;
}

inline std::map<Location, Cell> discoveries(const syntax::Program& program, const Config& lazy,
                                            const guard::Model& model, const InputHeap& heap) {
  std::map<Location, Location> objects{{Location::null(), Location::null()}};
  for (std::size_t i = 0; i < semantics::given_inputs(program); ++i)
    objects[Location::input(i)] = Location::input(i);
  std::map<Location, Cell> all;
  for (std::size_t i = 0; i < lazy.inputs.references.size(); ++i) {
    const semantics::InputReference& r = lazy.inputs.references[i];
    const Location l = (*r.targets)[model.pick(r.choice)], holder = objects.at(r.holder);
    if (objects.contains(l)) continue;
    const std::size_t slot = holder.is_null() ? r.parameter.index() - 1 : r.field.index();
    const auto& values = holder.is_null() ? heap.arguments : heap.objects[holder.index()].fields;
    objects[l] = Location::input(std::get<ObjectIndex>(values[slot]).index());
    all[objects[l]] = {holder, slot};
  }
  return all;
}

inline Config concrete_end(const syntax::Program& program, const semantics::Bounds& bounds,
                           const InputHeap& heap) {
  guard::Terms terms;
  const auto unused = solver::make_chain(terms, {});
  semantics::Machine machine(program, semantics::PolicyName::concrete,
                             {.unwind = bounds.unwind, .scope = {}}, terms, *unused);
  Config c = machine.start(heap);
  for (std::vector<Config> forks; !c.ended();) machine.step(c, forks);
  return c;
}

inline bool has_no_input(const Config& path) {
  return path.outcome().bound == semantics::Bound::inputs;
}

inline Sample judged(const Exploration& summary, const Exploration& lazy, InputHeap heap) {
  const syntax::Program& program = summary.task.program();
  Sample sample{std::move(heap)};
  for (const Config& c : lazy.paths) {
    const auto model = has_no_input(c) ? nullptr : model_of(lazy.desk.terms(), c, sample.heap);
    if (!model) continue;
    sample.found_at = discoveries(program, c, *model, sample.heap);
    if (c.outcome().bound != semantics::Bound::lengths)
      sample.ended = concrete_end(program, summary.task.bounds, sample.heap);
    const Config& run = sample.ended ? *sample.ended : c;
    const std::string decided = decisions(run);
    for (std::size_t i = 0; i < summary.paths.size(); ++i)
      if (const semantics::Outcome& o = summary.paths[i].outcome();
          o.kind == run.outcome().kind && o.bound == run.outcome().bound &&
          o.where == run.outcome().where && decisions(summary.paths[i]) == decided)
        sample.path = i;
    if (!sample.path)
      throw std::runtime_error("no path has the run of " + shown(program, sample.heap));
    break;
  }
  return sample;
}

/// Throws std::runtime_error with what is wrong.
using Law = std::function<void(Exploration&, const std::vector<Sample>&, Tally&)>;

struct Trial {
  Law law;
  task::Sets sets = task::Sets::deferred;
  unsigned mutations = 0;  // of the witness of each path
  bool has_regions = false;
};

/// Puts about half of the reference fields and parameters into two regions, by their names.
inline void add_regions(syntax::Program& program) {
  program.regions = {"a", "b"};
  const auto label = [&](auto& declared) {
    std::size_t sum = program.classes.size();
    for (const char c : declared.name) sum += static_cast<unsigned char>(c);
    if (declared.type.resolved.is_reference() && sum % 4 < 3)
      declared.regions.objects = static_cast<std::uint32_t>(sum % 4);
  };
  for (syntax::Class& c : program.classes)
    if (c.kind != syntax::Class::Kind::array) std::ranges::for_each(c.fields, label);
  std::ranges::for_each(program.methods[program.entry.index()].parameters, label);
}

inline void expect_of_program(const Trial& trial, const std::string& source,
                              const task::Limits& limits, Tally& tally) {
  constexpr std::uint64_t kMostPaths = 40, kMostLazyPaths = 1000,
                          kMostWork = 200 * task::kWorkOfEffort;
  programs::Target target{.program = loaded(source)};
  if (trial.has_regions) add_regions(target.program);
  task::Settings settings{.limits = limits,
                          .budget = {.timeout_seconds = 0, .max_work = kMostWork},
                          .shares_choices = true,
                          .sets = trial.sets};
  ++tally["programs"];
  Exploration summary(target, settings, kMostPaths);
  if (!summary.is_whole) return void(++tally[kSkipped]);
  settings.mode = {semantics::PolicyName::lazy, "lazy"};
  const Exploration lazy(target, settings, kMostLazyPaths);
  if (!lazy.is_whole) return void(++tally[kSkipped]);
  tally["with regions"] += target.program.regions.empty() ? 0U : 1U;
  try {
    std::mt19937 bits(source.size());
    std::vector<Sample> samples;
    for (const Config& path : summary.paths) {
      ++tally[path.is_deferred() ? "deferred paths" : "listed paths"];
      if (has_no_input(path)) continue;
      const auto witness = summary.desk.input_of(path);
      if (!witness) throw std::runtime_error("a path has no witness");
      samples.push_back(judged(summary, lazy, *witness));
      for (unsigned i = 0; i < trial.mutations; ++i)
        samples.push_back(
            judged(summary, lazy, mutated(target.program, *witness, 1 + i % 4, bits)));
    }
    trial.law(summary, samples, tally);
  } catch (const std::runtime_error& wrong) {
    ADD_FAILURE() << fmt::format(
        "{}\n--k {} --unwind {} --max-array-length {}{}{}{}\n{}", wrong.what(),
        summary.task.bounds.k, summary.task.bounds.unwind, limits.max_array_length,
        limits.scope.empty() ? "" : fmt::format(" --scope {}", limits.scope.begin()->second),
        limits.symbolic_null ? "" : " --no-symbolic-null",
        limits.symbolic_alias ? "" : " --no-symbolic-alias", source);
  }
}

}  // namespace heapsum::testing::sampled_runs
