// SPDX-License-Identifier: Apache-2.0
// Walks that compare and move keys have the flows of lazy initialization, which never asks whether two references are apart.
#include <array>
#include <random>
#include <set>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "exactness.hpp"
#include "javalite_text.hpp"
#include "path_lines.hpp"
#include "samples.hpp"

namespace heapsum::testing::ordered_walks_test {
namespace {

/// `n` walks down a tree, and `p` is the node before it.
std::string walk(std::uint32_t seed) {
  constexpr std::array kTests{"(v < (n $ key))",           "((p $ key) < (n $ key))",
                              "((p $ key) <= (n $ key))",  "((n $ key) != v)",
                              "((n $ key) = (p $ other))", "((n $ key) < 2)"};
  constexpr std::array kWrites{"0",
                               "0",
                               "(p $ key := v)",
                               "(n $ key := (p $ key))",
                               "(p $ key := (n $ other))",
                               "(v := (n $ key))",
                               "(p $ left := (n $ right))"};
  constexpr std::array kResults{"(p = this)", "((p $ key) < (this $ key))", "((this $ key) = v)"};
  std::mt19937 random(seed);
  const auto one_of = [&](const auto& all) { return all[random() % all.size()]; };
  const char *test = one_of(kTests), *on_left = one_of(kWrites), *on_right = one_of(kWrites);
  return fmt::format(
      "(((class N ([N left] [N right] [int key] [int other]) ((int m [int v]"
      " (var N p := this in (var N n := (this $ left) in (begin"
      " (while (n != null) (if {} (begin {} (p := n) (n := (n $ left)))"
      " else (begin {} (p := n) (n := (n $ right)))))"
      " (if {} 1 else 0)))))))) (N m))",
      test, on_left, on_right, one_of(kResults));
}

std::multiset<std::string> flows_of(const Explored& e) {
  std::multiset<std::string> all;
  for (const semantics::Config& c : e.ended)
    all.insert(fmt::format("{} {}", decisions(c), word(c.outcome().kind)));
  return all;
}

TEST(DeferredSets, HaveTheFlowsOfLazyInitializationOnOrderedWalks) {
  // The walks end at the bound, go far around its cycles, or have no bound.
  constexpr std::array<std::pair<std::uint32_t, std::uint32_t>, 3> kBounds{
      {{3, 3}, {2, 6}, {semantics::kUnbounded, 2}}};
  const Effort effort{.most_paths = 20'000, .most_steps = 2'000'000, .most_work = 5'000'000};
  Tally tally;
  for (std::uint32_t seed = 0; seed < sampled(450U) && !HasFailure(); ++seed, ++tally["programs"]) {
    const std::string text = walk(seed);
    const syntax::Program program = loaded(text);
    const auto [k, unwind] = kBounds.at(seed % kBounds.size());
    const semantics::Bounds bounds{.k = k, .unwind = unwind, .scope = {}};
    const Explored lazy = explored(program, semantics::PolicyName::lazy, bounds, effort);
    if (lazy.result.stop != explore::Stop::finished) {
      ++tally[kSkipped];
      continue;
    }
    const std::multiset<std::string> of_lazy = flows_of(lazy);
    const std::set<std::string> each_once(of_lazy.begin(), of_lazy.end());
    EXPECT_EQ(flows_of(explored(program, kDeferred, bounds, effort)),
              std::multiset(each_once.begin(), each_once.end()))
        << "--k " << k << " --unwind " << unwind << '\n'
        << text;
  }
  report(tally);
  EXPECT_LT(tally[kSkipped] * 10, tally["programs"]);
}

}  // namespace
}  // namespace heapsum::testing::ordered_walks_test
