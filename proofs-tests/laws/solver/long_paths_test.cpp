// SPDX-License-Identifier: Apache-2.0
// On long paths the machine gives the solver lemmas, and models lean on each other. Bare Z3 judges each lemma and each answer here,
// and each model is evaluated anew.
#include <gtest/gtest.h>

#include <heapsum/base/files.hpp>
#include <heapsum/explore/engine.hpp>
#include <heapsum/solver/chain.hpp>

#include "javalite_text.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::long_paths_test {
namespace {

TEST(LongPaths, HaveTheAnswersOfZ3) {
  constexpr std::uint32_t k = 9;
  const syntax::Program program =
      loaded(read_file((root() / "examples/lists/contains.javalite").string()).value());
  guard::Terms terms;
  const auto solver = solver::make_chain(terms, {.limits = {}, .cross_check = true});
  semantics::Machine machine(program, semantics::PolicyName::summary,
                             {.k = k, .unwind = k + 1, .scope = {}}, terms, *solver);
  std::uint32_t longest = 0;
  const auto on_path = [&](std::uint64_t, const semantics::Config& c) {
    longest = std::max(longest, c.path.size());
  };
  EXPECT_EQ(explore::explore(machine, machine.start(), {}, {on_path, {}}).complete(),
            3 * k * (k + 1) / 2 + 1);
  EXPECT_GT(longest, 36U);
}

}  // namespace
}  // namespace heapsum::testing::long_paths_test
