// SPDX-License-Identifier: Apache-2.0
// Compares the engine with the rules that are extracted from Coq, on one program: the decisions and the outcome of every path,
// and whether k left heaps out of it. For a sample of input heaps it also compares the concrete run and the paths that admit each
// heap, with the returned value and the final heap.
#pragma once

#include <algorithm>
#include <array>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <random>
#include <set>

#include <fmt/format.h>
#include <unistd.h>

#include "exactness.hpp"
#include "judge/represents.hpp"
#include "model_text.hpp"
#include "result_text.hpp"

namespace heapsum::testing::coq_tie_test {

using semantics::Config;
using semantics::InputHeap;
using semantics::PolicyName;
using Lines = std::multiset<std::string>;

inline constexpr int kRandomHeaps = 8;
inline constexpr std::array<std::int64_t, 10> kIntegers{0,  1,  -1, 2,         7,
                                                        -7, 31, 33, INT32_MIN, INT32_MAX};

/// The tally counts the programs that use these rules.
inline constexpr std::array<std::string_view, 18> kCountedRules{
    "ceks/check-holds",   "ceks/check-fails", "ceks/not",        "ceks/loop-again",
    "ceks/loop-cut",      "ceks/loop-exit",   "ceks/arithmetic", "ceks/compare",
    "ceks/negate",        "ceks/complement",  "ceks/divide",     "ceks/divide-zero",
    "ceks/instance",      "ceks/cast",        "ceks/cast-fails", "ceks/dispatch",
    "ceks/invoke-static", "ceks/read-static"};

/// And these, of arrays, jumps and exceptions.
inline constexpr auto kArrayAndExceptionRules =
    std::to_array<std::string_view>({"ceks/new-array",
                                     "ceks/new-array-negative",
                                     "ceks/new-array-cut",
                                     "ceks/element-null",
                                     "ceks/element-out-of-bounds",
                                     "certain/choose-element",
                                     "certain/read-element",
                                     "certain/write-element",
                                     "ceks/break",
                                     "ceks/continue",
                                     "ceks/jump-on",
                                     "ceks/throw",
                                     "ceks/throw-null",
                                     "ceks/throw-on",
                                     "ceks/throw-pop",
                                     "ceks/catch",
                                     "ceks/catch-not",
                                     "ceks/try-end",
                                     "ceks/finally-end",
                                     "ceks/uncaught"});

/// The default limits are those of a random program.
struct Plan {
  Effort effort{.most_paths = 300, .most_steps = 20'000, .most_work = 10'000'000};
  std::uint64_t model_work = 400'000;
  std::size_t most_witnesses = 300;  // of each policy
  std::vector<InputHeap> heaps{};    // beside the sample
};

inline Explorer explorer(const std::string& policy) {
  if (policy == "lazy") return PolicyName::lazy;
  return policy == "listed" ? kListed : kDeferred;
}

inline std::string decision_text(const semantics::Event& e) {
  using Kind = semantics::Event::Kind;
  static const std::map<Kind, char> kLetters{{Kind::equality, 'e'},   {Kind::branch, 'b'},
                                             {Kind::null_check, 'n'}, {Kind::zero_check, 'z'},
                                             {Kind::class_test, 'c'}, {Kind::bounds, 'r'},
                                             {Kind::handler, 'h'}};
  if (e.kind == Kind::dispatch) return fmt::format("d{}", e.target);
  if (e.kind == Kind::uncaught) return fmt::format("u{}", e.target);
  return {kLetters.at(e.kind), e.result ? '1' : '0'};
}

inline std::string path_text(const Config& c) {
  std::string text;
  for (const semantics::Event& e : c.history.events())
    if (semantics::is_decision(e)) text += decision_text(e);
  const semantics::Outcome& outcome = c.outcome();
  text += fmt::format("/{}", semantics::word(outcome.kind));
  if (outcome.kind == semantics::OutcomeKind::exception)
    text += fmt::format(" {}", outcome.of.index());
  return text;
}

/// The engine allocates an array beyond the bound if it knows the length. The model cuts the path there.
inline bool has_long_array(const syntax::Program& program, const semantics::Bounds& bounds,
                           const Config& c) {
  for (std::size_t i = 0; i < c.heap.made_count(); ++i) {
    const semantics::Object& made = c.heap[semantics::Location::made(i)];
    if (syntax::is_array(program, made.of) && made.fields.size() > bounds.array_length + 1)
      return true;
  }
  return false;
}

/// A heap with `this` and two more objects of each concrete class and array type. It may be beyond the bound k.
inline InputHeap random_heap(const syntax::Program& program, std::uint32_t longest,
                             std::mt19937& random) {
  InputHeap heap = semantics::default_input_heap(program);
  for (std::size_t i = 0; i < 2 * program.classes.size(); ++i)
    if (program.classes[i / 2].kind == syntax::Class::Kind::concrete ||
        syntax::is_array(program, syntax::ClassId(i / 2)))
      heap.objects.push_back(semantics::default_object(program, syntax::ClassId(i / 2)));
  const auto fill = [&](const auto& declared, std::vector<semantics::InputValue>& values) {
    for (std::size_t f = 0; f < values.size(); ++f) {
      if (declared[f].name.empty()) continue;
      const syntax::Type type = declared[f].type.resolved;
      std::vector<semantics::InputValue> possible{semantics::default_input(type)};
      if (type.kind == syntax::Type::Kind::boolean) possible.emplace_back(true);
      if (type.is_number()) possible.assign(kIntegers.begin(), kIntegers.end());
      for (std::size_t i = 0; type.kind == syntax::Type::Kind::object && i < heap.objects.size();
           ++i)
        if (syntax::is_subclass(program, heap.objects[i].of, type.of))
          possible.emplace_back(semantics::ObjectIndex(i));
      values[f] = possible[random() % possible.size()];
    }
  };
  fill(program[program.entry].parameters, heap.arguments);
  for (InputHeap::Object& object : heap.objects) {
    if (!syntax::is_array(program, object.of)) {
      fill(program[object.of].fields, object.fields);
      continue;
    }
    object.fields.resize(random() % (longest + 1));
    const auto length = std::ssize(object.fields);
    fill(std::vector(longest, syntax::field(program, object.of, syntax::element_slot(0))),
         object.fields);
    object.fields.emplace(object.fields.begin(), std::int64_t{length});
  }
  return heap;
}

/// Returns the plan's heaps, witnesses of evenly spaced paths of each run, and some random heaps.
inline std::vector<InputHeap> sample(const syntax::Program& program,
                                     const semantics::Bounds& bounds, const Plan& plan,
                                     const std::map<std::string, Explored>& runs) {
  std::vector<InputHeap> heaps = plan.heaps;
  for (const auto& run : runs) {
    const Explored& e = run.second;
    const std::size_t count = std::min(e.ended.size(), plan.most_witnesses);
    for (std::size_t i = 0; i < count; ++i) {
      const std::optional<InputHeap> heap =
          witness_of(program, e, e.ended[i * e.ended.size() / count]);
      if (!heap) throw std::logic_error("a path has no witness: " + run.first);
      if (std::ranges::find(heaps, *heap) == heaps.end()) heaps.push_back(*heap);
    }
  }
  std::mt19937 random(heaps.size());
  std::generate_n(std::back_inserter(heaps), kRandomHeaps,
                  [&] { return random_heap(program, bounds.array_length, random); });
  return heaps;
}

inline std::string heap_line(std::size_t heap, const std::string& policy, const Config& c,
                             const std::string& result) {
  return fmt::format("heap {} {} {}: {}", heap, policy, path_text(c), result);
}

inline Lines policy_lines(const syntax::Program& program, const std::string& policy,
                          const Explored& e, const std::vector<InputHeap>& heaps) {
  Lines lines;
  for (const Config& c : e.ended) {
    lines.insert(fmt::format("{} {}{}", policy, path_text(c),
                             c.heaps_left_out.is_false() ? "" : ", heaps left out"));
    for (std::size_t i = 0; i < heaps.size(); ++i)
      if (const auto on = instance_of(program, e, c, heaps[i]))
        lines.insert(heap_line(i, policy, c, ResultText(*e.terms, *on, heaps[i]).text(program)));
  }
  return lines;
}

/// A run that allocates an array beyond the bound has no line. Its heap is in `too_long` instead.
struct ConcreteRuns {
  Lines lines;
  std::vector<std::size_t> too_long;
};

inline ConcreteRuns concrete_runs(const syntax::Program& program, const semantics::Bounds& bounds,
                                  const Explored& lazy, const std::vector<InputHeap>& heaps) {
  ConcreteRuns runs;
  semantics::Machine concrete(program, PolicyName::concrete, bounds, *lazy.terms, *lazy.solver);
  for (std::size_t i = 0; i < heaps.size(); ++i) {
    const auto ran = [&](std::uint64_t, const Config& c) {
      if (has_long_array(program, bounds, c)) return runs.too_long.push_back(i);
      Instance on{c, std::make_shared<const guard::Model>(), {}};
      for (std::size_t n = 0; n < c.heap.input_count(); ++n)
        on.objects.emplace(semantics::Location::input(n), semantics::ObjectIndex(n));
      runs.lines.insert(
          heap_line(i, "concrete", c, ResultText(*lazy.terms, on, heaps[i]).text(program)));
    };
    explore::explore(concrete, {concrete.start(heaps[i])}, {}, {ran, {}});
  }
  return runs;
}

/// The output of the model on a case, or nothing if the model fails.
inline std::optional<Lines> model_lines(const std::string& text) {
  const auto file =
      std::filesystem::temp_directory_path() / fmt::format("heapsum-coq-tie-{}", getpid());
  FILE* model =
      popen(fmt::format(R"(exec "$HEAPSUM_COQ_MODEL" > '{}')", file.string()).c_str(), "w");
  if (model == nullptr) return std::nullopt;
  std::fputs(text.c_str(), model);
  const bool succeeded = pclose(model) == 0;
  Lines lines;
  std::ifstream output(file);
  for (std::string line; std::getline(output, line);) lines.insert(line);
  std::filesystem::remove(file);
  if (!succeeded) return std::nullopt;
  return lines;
}

inline std::string only_in(const char* side, const Lines& these, const Lines& others) {
  std::vector<std::string> extra;
  std::ranges::set_difference(these, others, std::back_inserter(extra));
  return extra.empty() ? "" : fmt::format("only in {}: {}\n", side, extra[0]);
}

struct Tie {
  /// too_large: a side has reached a limit of the plan. long_array: the engine allocates an array that the model cuts.
  enum class Ending : std::uint8_t { agrees, differs, too_large, long_array, no_model };
  Ending ending = Ending::agrees;
  std::string difference{};                // the first one
  std::map<std::string, Explored> runs{};  // by policy
  std::size_t heaps = 0;
};

inline constexpr const char* kNoModel =
    "the model failed; it needs z3, and HEAPSUM_COQ_MODEL must name the program that the target "
    "coq_model builds";

inline Tie tied(const syntax::Program& program, const semantics::Bounds& bounds, const Plan& plan) {
  using enum Tie::Ending;
  std::map<std::string, Explored> runs;
  for (const std::string policy : {"lazy", "listed", "deferred"}) {
    const Explored& e = runs[policy] = explored(program, explorer(policy), bounds, plan.effort);
    const auto is_too_long = [&](const Config& c) { return has_long_array(program, bounds, c); };
    if (std::ranges::any_of(e.ended, is_too_long)) return {long_array};
    if (e.result.stop == explore::Stop::finished) continue;
    if (policy == "deferred") return {differs, "only deferred sets exceed the limits"};
    return {too_large};
  }
  const std::vector<InputHeap> heaps = sample(program, bounds, plan, runs);
  std::optional<Lines> model = model_lines(case_text(program, bounds, heaps, plan.model_work));
  if (!model) return {no_model, kNoModel};
  if (model->contains("too large")) return {too_large};
  auto [engine, too_long] = concrete_runs(program, bounds, runs.at("lazy"), heaps);
  for (const std::size_t i : too_long)
    std::erase_if(*model, [prefix = fmt::format("heap {} concrete ", i)](const std::string& line) {
      return line.starts_with(prefix) && line.contains("r0/cut");
    });
  for (const auto& [policy, e] : runs) engine.merge(policy_lines(program, policy, e, heaps));
  if (engine != *model)
    return {differs, only_in("the engine", engine, *model) + only_in("Coq", *model, engine)};
  return {agrees, {}, std::move(runs), heaps.size()};
}

/// Returns the first difference. The tally gets the paths, and the rules that the engine has used.
inline std::optional<std::string> difference(const syntax::Program& program,
                                             const semantics::Bounds& bounds, const Plan& plan,
                                             Tally& tally) {
  const auto [ending, first, runs, heaps] = tied(program, bounds, plan);
  if (!first.empty()) return first;
  if (ending != Tie::Ending::agrees) {
    ++tally[kSkipped];
    return std::nullopt;
  }
  for (const auto& [policy, e] : runs) {
    tally[policy + " paths"] += e.ended.size();
    tally["complete " + policy + " paths"] += e.result.complete();
  }
  tally["heaps"] += heaps;
  for (std::size_t i = 0; i < semantics::kRules.size(); ++i)
    if (runs.at("lazy").fired[i] > 0 &&
        (std::ranges::count(kCountedRules, semantics::kRules[i].id) > 0 ||
         std::ranges::count(kArrayAndExceptionRules, semantics::kRules[i].id) > 0))
      ++tally[std::string(semantics::kRules[i].id)];
  return std::nullopt;
}

}  // namespace heapsum::testing::coq_tie_test
