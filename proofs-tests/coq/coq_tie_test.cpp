// SPDX-License-Identifier: Apache-2.0
// The engine and the rules that are extracted from Coq agree on random core programs: in the decisions and the outcome of
// every lazy, listed and deferred path, and in whether k left heaps out of it. For a sample of input heaps they also agree in the
// concrete run and the paths that admit each heap, with the returned value and the final heap.
#include <algorithm>
#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iterator>
#include <random>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <unistd.h>

#include <heapsum/explore/witness.hpp>

#include "exactness.hpp"
#include "judge/represents.hpp"
#include "model_text.hpp"
#include "result_text.hpp"

namespace heapsum::testing::coq_tie_test {
namespace {

using semantics::Config;
using semantics::InputHeap;
using semantics::PolicyName;
using Lines = std::multiset<std::string>;

constexpr Effort kEffort{.most_paths = 300, .most_steps = 20'000, .most_work = 10'000'000};
constexpr Effort kProbeEffort{.most_paths = 40, .most_steps = 4000, .most_work = 10'000'000};
constexpr int kRandomHeaps = 8;
constexpr std::uint32_t kDefaultK = 3;

Vocabulary core_vocabulary() {
  Vocabulary core = heap_vocabulary();
  core.integers = core.numbers = core.floats = core.connectives = core.loops = false;
  core.assertions = core.hierarchy = core.jumps = core.exceptions = false;
  core.arrays = core.objects = core.strings = false;
  return core;
}

char letter(semantics::Event::Kind kind) {
  using Kind = semantics::Event::Kind;
  if (kind == Kind::equality) return 'e';
  if (kind == Kind::branch) return 'b';
  return kind == Kind::null_check ? 'n' : '?';
}

std::string path_text(const Config& c) {
  std::string text;
  for (const semantics::Event& e : c.history.events())
    if (semantics::is_decision(e)) text += {letter(e.kind), e.result ? '1' : '0'};
  return fmt::format("{}/{}", text, semantics::word(c.outcome().kind));
}

/// A heap with `this` and two more objects of each class. It may be beyond the bound k.
InputHeap random_heap(const syntax::Program& program, std::mt19937& random) {
  InputHeap heap = semantics::default_input_heap(program);
  for (std::size_t i = 0; i < 2 * program.classes.size(); ++i)
    heap.objects.push_back(semantics::default_object(program, syntax::ClassId(i / 2)));
  const auto fill = [&](const auto& declared, std::vector<semantics::InputValue>& values) {
    for (std::size_t f = 0; f < values.size(); ++f) {
      const syntax::Type type = declared[f].type.resolved;
      std::vector<semantics::InputValue> possible{semantics::default_input(type)};
      if (!type.is_reference()) possible.emplace_back(true);
      for (std::size_t i = 0; type.is_reference() && i < heap.objects.size(); ++i)
        if (heap.objects[i].of == type.of) possible.emplace_back(semantics::ObjectIndex(i));
      values[f] = possible[random() % possible.size()];
    }
  };
  fill(program[program.entry].parameters, heap.arguments);
  for (InputHeap::Object& object : heap.objects) fill(program[object.of].fields, object.fields);
  return heap;
}

/// A witness of each path of both policies, and some random heaps.
std::vector<InputHeap> sample(const syntax::Program& program, const Explored& lazy,
                              const Explored& summary) {
  std::vector<InputHeap> heaps;
  for (const Explored* e : {&lazy, &summary})
    for (const Config& c : e->ended)
      heaps.push_back(explore::witness(program, *e->terms, c, c.path.model()));
  std::mt19937 random(heaps.size());
  std::generate_n(std::back_inserter(heaps), kRandomHeaps,
                  [&] { return random_heap(program, random); });
  return heaps;
}

std::string heap_line(std::size_t heap, const char* policy, const Config& c,
                      const std::string& result) {
  return fmt::format("heap {} {} {}: {}", heap, policy, path_text(c), result);
}

Lines policy_lines(const syntax::Program& program, const char* policy, const Explored& e,
                   const std::vector<InputHeap>& heaps) {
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

Lines engine_lines(const syntax::Program& program, const semantics::Bounds& bounds,
                   const Explored& lazy, const Explored& summary,
                   const std::vector<InputHeap>& heaps) {
  Lines lines = policy_lines(program, "lazy", lazy, heaps);
  lines.merge(policy_lines(program, "summary", summary, heaps));
  semantics::Machine concrete(program, PolicyName::concrete, bounds, *lazy.terms, *lazy.solver);
  for (std::size_t i = 0; i < heaps.size(); ++i) {
    const auto ran = [&](std::uint64_t, const Config& c) {
      Instance on{c, std::make_shared<const guard::Model>(), {}};
      for (std::size_t n = 0; n < c.heap.input_count(); ++n)
        on.objects.emplace(semantics::Location::input(n), semantics::ObjectIndex(n));
      lines.insert(
          heap_line(i, "concrete", c, ResultText(*lazy.terms, on, heaps[i]).text(program)));
    };
    explore::explore(concrete, {concrete.start(heaps[i])}, {}, {ran, {}});
  }
  return lines;
}

/// The output of the model on a case, or nothing if the model fails.
std::optional<Lines> model_lines(const std::string& text) {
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

std::string only_in(const char* side, const Lines& these, const Lines& others) {
  std::vector<std::string> extra;
  std::ranges::set_difference(these, others, std::back_inserter(extra));
  return extra.empty() ? "" : fmt::format("only in {}: {}\n", side, extra[0]);
}

std::optional<std::string> difference(const syntax::Program& program,
                                      const semantics::Bounds& bounds, Tally& tally) {
  const auto skipped = [&] {
    ++tally[kSkipped];
    return std::nullopt;
  };
  const Explored lazy = explored(program, PolicyName::lazy, bounds, kEffort);
  if (lazy.result.stop != explore::Stop::finished) return skipped();
  const Explored summary = explored(program, PolicyName::summary, bounds, kEffort);
  if (summary.result.stop != explore::Stop::finished) return skipped();
  const std::vector<InputHeap> heaps = sample(program, lazy, summary);
  const std::optional<Lines> model = model_lines(case_text(program, bounds, heaps));
  if (!model) return "the model failed";
  if (model->contains("too large")) return skipped();
  const Explored deferred = explored(program, kDeferred, bounds, kEffort);
  for (const auto& [sets, e] :
       {std::pair("listed sets", &summary), std::pair("deferred sets", &deferred)}) {
    const Lines engine = engine_lines(program, bounds, lazy, *e, heaps);
    if (engine != *model) return only_in(sets, engine, *model) + only_in("Coq", *model, engine);
  }
  tally["lazy paths"] += lazy.ended.size();
  tally["summary paths"] += summary.ended.size();
  tally["heaps"] += heaps.size();
  return std::nullopt;
}

/// Compares a small program at k = 3 if k = 2 leaves heaps out. Otherwise both bounds give the same paths.
std::optional<std::string> difference_at_default_k(const syntax::Program& program,
                                                   semantics::Bounds bounds, Tally& tally) {
  bounds.k = kDefaultK - 1;
  const explore::Result probe = explored(program, PolicyName::lazy, bounds, kProbeEffort).result;
  if (probe.stop != explore::Stop::finished || !probe.heaps_left_out) return std::nullopt;
  bounds.k = kDefaultK;
  ++tally["programs at k = 3"];
  const std::optional<std::string> found = difference(program, bounds, tally);
  return found ? *found + "with --k 3 in place of the k below" : found;
}

TEST(CoqTie, TheEngineAndTheExtractedRulesHaveTheSamePathsAndHeaps) {
  const char* model = std::getenv("HEAPSUM_COQ_MODEL");
  ASSERT_TRUE(model != nullptr && std::filesystem::exists(model))
      << "HEAPSUM_COQ_MODEL must name the program that the target coq_model builds";
  const char* wanted = std::getenv("HEAPSUM_TIE_PROGRAMS");
  const int count = wanted == nullptr ? 1000 : std::stoi(wanted);
  Tally deep;
  const auto check = [&](const syntax::Program& program, const semantics::Bounds& bounds,
                         Tally& tally) {
    const std::optional<std::string> found = difference(program, bounds, tally);
    return found ? found : difference_at_default_k(program, bounds, deep);
  };
  const Tally tally =
      expect_of_random_programs({.count = count, .vocabulary = core_vocabulary()}, check);
  report(deep);
  EXPECT_GT(deep["heaps"], 0U) << "no program was compared at k = 3";
  EXPECT_GT(tally.at("lazy paths"), tally.at("summary paths"));
}

}  // namespace
}  // namespace heapsum::testing::coq_tie_test
