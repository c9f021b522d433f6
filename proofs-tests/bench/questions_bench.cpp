// SPDX-License-Identifier: Apache-2.0
// The solver alone: all that a run asks is recorded once, and asked again of a new chain. ./dev bench --questions, in the tree's root.
#include <functional>
#include <vector>

#include <benchmark/benchmark.h>

#include <heapsum/explore/engine.hpp>
#include <heapsum/projects/targets.hpp>
#include <heapsum/solver/chain.hpp>

namespace heapsum {
namespace {

using guard::Formula;
using guard::Path;

class Recording : public guard::Oracle {
 public:
  explicit Recording(const guard::Terms& terms) : solver_(solver::make_chain(terms, {})) {}

  guard::Verdict ask(const Path& path, Formula goal) override {
    calls_.emplace_back([=](Oracle& o) { o.ask(path, goal); });
    return solver_->ask(path, goal);
  }
  void hint(const Path& path, Formula lemma) override {
    calls_.emplace_back([=](Oracle& o) { o.hint(path, lemma); });
    solver_->hint(path, lemma);
  }
  std::vector<bool> refutes(const Path& path, std::span<const Formula> goals) override {
    calls_.emplace_back([path, kept = std::vector(goals.begin(), goals.end())](Oracle& o) {
      o.refutes(path, kept);
    });
    return solver_->refutes(path, goals);
  }

  void replay(Oracle& to) const {
    for (const auto& call : calls_) call(to);
  }

 private:
  std::unique_ptr<solver::Solver> solver_;
  std::vector<std::function<void(Oracle&)>> calls_;
};

void questions(benchmark::State& state, const char* file, const char* entry, std::uint32_t k) {
  const auto targets = programs::targets_of({file, entry, {}}, "", 0);
  if (!targets) return state.SkipWithError(targets.error().c_str());
  guard::Terms terms;
  Recording recording(terms);
  semantics::Machine machine(targets.value().methods[0].program, semantics::PolicyName::summary,
                             {.k = k, .unwind = k + 1, .scope = {}}, terms, recording);
  explore::explore(machine, machine.start(), {}, {});
  solver::Stats asked;
  for (auto _ : state) {
    const auto solver = solver::make_chain(terms, {});
    recording.replay(*solver);
    asked = solver->stats();
  }
  state.counters["questions"] = static_cast<double>(asked.queries);
  state.counters["glances"] = static_cast<double>(asked.glances);
  state.counters["searched"] = static_cast<double>(asked.sat + asked.orders + asked.parts);
  state.counters["z3"] =
      static_cast<double>(asked.z3 + asked.of_parts.integers + asked.of_parts.z3);
}

BENCHMARK_CAPTURE(questions, aliases, "examples/lists/contains.javalite", "List.both", 20);
BENCHMARK_CAPTURE(questions, orders, "examples/papers/bst-invariant.javalite", "Tree.check", 4);
BENCHMARK_CAPTURE(questions, masks, "examples/invariants/HashTable.java", "put", 5);
BENCHMARK_CAPTURE(questions, classes, "java.util.HashMap", "get", 1);

}  // namespace
}  // namespace heapsum
