// SPDX-License-Identifier: Apache-2.0
// A summary notes on its path which aliases are dead. Z3 confirms that the path implied it before.
#include <cstddef>
#include <utility>
#include <vector>

#include <gtest/gtest.h>

#include "exactness.hpp"
#include "javalite_text.hpp"

namespace heapsum::testing::dead_aliases_test {
namespace {

using semantics::Config;

constexpr const char* kWalk = R"((((class N ([N next])
  ((bool m [N x]
     (var N a := (this $ next) in (var N b := (a $ next) in (var N c := (b $ next) in
       (if (a = this) false else (if (b = a) false else (if (c = x) false else
         (begin (b $ next := x) (((c $ next) $ next) = (b $ next)))))))))))))
  (N m)))";

TEST(DeadAliases, ThatAStepNotesFollowFromThePathBeforeIt) {
  const syntax::Program program = loaded(kWalk);
  guard::Terms terms;
  const auto chain = solver::make_chain(terms, {});
  const auto z3 = solver::make_bare_z3(terms);
  semantics::Machine machine(program, semantics::PolicyName::summary, {.k = 5, .scope = {}}, terms,
                             *chain);
  int noted = 0;
  for (std::vector<Config> waiting = machine.start(); !waiting.empty();) {
    Config c = std::move(waiting.back());
    waiting.pop_back();
    if (c.ended()) continue;
    guard::Path path = c.path;
    const std::size_t unknowns = c.inputs.references.size();
    machine.step(c, waiting);
    for (const guard::PathNode* added : c.path.after(path.size())) {
      // The facts of a step that initialises a field are about its new choice too.
      if (added->is_fact && c.inputs.references.size() == unknowns) {
        EXPECT_EQ(z3->ask(path, !added->conjunct).answer, guard::Answer::unsat);
        ++noted;
      }
      path = path.with(added->conjunct, nullptr);
    }
    waiting.push_back(std::move(c));
  }
  EXPECT_GT(noted, 0);
}

}  // namespace
}  // namespace heapsum::testing::dead_aliases_test
