// SPDX-License-Identifier: Apache-2.0
#include "explanation.hpp"

#include <algorithm>
#include <map>

namespace heapsum::prover {

namespace {

using Sentences = std::vector<std::string>;

Sentences surviving(const std::vector<Candidate>& guesses, const Houdini& solver) {
  Sentences all;
  for (const Candidate& c : guesses)
    if (!c.text.empty() && solver.holds(c.active) && std::ranges::count(all, c.text) == 0)
      all.push_back(c.text);
  return all;
}

void keep_common(Sentences& all, const Sentences& others) {
  std::erase_if(all, [&](const std::string& one) { return std::ranges::count(others, one) == 0; });
}

}  // namespace

Explanation explained(const syntax::Program& program, const Evaluation& evaluation,
                      const Houdini& solver) {
  Explanation all;
  for (const Evaluation::Loop& loop : evaluation.loops) {
    const Sentences found = surviving(loop.guesses, solver);
    const Explanation::Loop first{loop.rounds, found, loop.is_specified};
    keep_common(all.loops.try_emplace(loop.head, first).first->second.invariants, found);
  }
  for (const Evaluation::Recursion& r : evaluation.recursions) {
    const Sentences found = surviving(r.guesses, solver), measures = surviving(r.measures, solver);
    const Explanation::Recursion first{program[r.method].name, found,
                                       measures.empty() ? "" : measures.front()};
    Explanation::Recursion& known = all.recursions.try_emplace(r.method, first).first->second;
    keep_common(known.invariants, found);
    if (measures.empty()) known.measure.clear();
  }
  return all;
}

}  // namespace heapsum::prover
