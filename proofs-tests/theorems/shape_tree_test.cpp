// SPDX-License-Identifier: Apache-2.0
// The invariant's shared tree answers each query as the plain search does. The random invariants and entries find the same objects by
// different access paths, which is what matching has to get right.
#include <algorithm>
#include <limits>
#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/explore/completions.hpp>
#include <heapsum/solver/chain.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/parse.hpp>

#include "samples.hpp"

namespace heapsum::testing::shape_tree_test {
namespace {

using semantics::Config;
using semantics::PolicyName;

struct Answers {
  std::uint64_t yes = 0, no = 0, wrong = 0;
};

/// Asks both searches about each path of the entry, the last path first.
Answers answers(const std::string& text, PolicyName policy, std::uint32_t nodes) {
  const syntax::Program whole = syntax::load(Source("owner", text), {}, {"Owner.holds"}).value();
  const syntax::Program body = syntax::without_assumptions(whole),
                        invariant = syntax::assumptions_alone(whole);
  semantics::Bounds bounds;
  for (const syntax::Class& c : whole.classes) bounds.scope.push_back(c.name == "Node" ? nodes : 1);
  guard::Terms terms;
  const auto solver = solver::make_chain(terms, {});
  semantics::Machine asking(invariant, policy, bounds, terms, *solver),
      machine(body, policy, bounds, terms, *solver);
  asking.remember([](const semantics::Event&) { return false; });
  const explore::Budget any;
  std::vector<Config> paths;
  explore::explore(machine, machine.start(), any,
                   {[&](std::uint64_t, const Config& c) { paths.push_back(c); }, {}});
  std::ranges::reverse(paths);
  constexpr std::size_t kMostAsked = 300;
  explore::Completions tree(asking, whole, terms, any, 1),
      plain(asking, whole, terms, any, std::numeric_limits<std::uint64_t>::max());
  Answers all;
  for (std::size_t i = 0; i < paths.size(); i += 1 + paths.size() / kMostAsked) {
    explore::Result note;
    const bool exists = plain.completed(paths[i], note).has_value();
    ++(exists ? all.yes : all.no);
    if (tree.has_one(paths[i], note) != exists) ++all.wrong;
  }
  return all;
}

/// The invariant's first candidate is invalid, so the tree begins at the first query.
std::string owner(const std::string& entry, const std::string& invariant,
                  const std::string& more_classes = "", const std::string& more_methods = "") {
  return fmt::format(R"((((class Node ([Node next] [bool mark] [int key]) ()) {}
    (class Owner ([Node a] [Node b] [bool broken])
      ((bool m (begin {} true)) (bool holds (if (this $ broken) false else {})) {}))) (Owner m)))",
                     more_classes, entry, invariant, more_methods);
}

std::string random_test(std::mt19937& random) {
  const auto node = [&] {
    std::string path = random() % 2 == 0 ? "(this $ a)" : "(this $ b)";
    for (auto hops = random() % 5 / 2; hops > 0; --hops) path = fmt::format("({} $ next)", path);
    return path;
  };
  const std::string x = node(), y = node();
  const std::vector<std::string> tests{
      fmt::format("({} = {})", x, y),         fmt::format("({} = null)", x),
      fmt::format("({} $ mark)", x),          fmt::format("(({} $ mark) = ({} $ mark))", x, y),
      fmt::format("({} instanceof Leaf)", x), fmt::format("(({} $ key) < ({} $ key))", x, y)};
  const std::string& test = tests[random() % 9 % tests.size()];
  return random() % 2 == 0 ? test : "(not " + test + ")";
}

TEST(ShapeTree, AnswersAsThePlainSearchDoes) {
  const std::vector policies{PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp};
  std::mt19937 random(23);
  std::uint64_t yes = 0, no = 0;
  for (std::uint32_t i = 0; i < sampled(3000U); ++i) {
    std::string entry, invariant = random_test(random);
    for (int n = 0; n < 2; ++n) {
      entry += fmt::format("(if {} 0 else 1)", random_test(random));
      invariant = fmt::format("({} and {})", invariant, random_test(random));
    }
    const std::string text = owner(entry, invariant, "(class Leaf extends Node () ())");
    const Answers found = answers(text, policies[i % 3], 1 + i % 2);
    ASSERT_EQ(found.wrong, 0U) << i << text;
    yes += found.yes;
    no += found.no;
  }
  EXPECT_GT(yes, sampled(10'000U));
  EXPECT_GT(no, sampled(10'000U));
}

/// Returns a method that walks along up to three nodes. It may count, write, fail, or leave its loop in several ways.
std::string random_pass(std::mt19937& random, const std::string& name) {
  const auto one_of = [&](const std::vector<std::string>& all) {
    return all[random() % all.size()];
  };
  const std::string start = one_of({"a", "b"});
  const std::string test =
      one_of({"(n $ mark)", "((n $ next) = n)", "((n $ next) $ mark)", random_test(random)});
  const std::string action =
      one_of({"(goto no)", "(goto no)", "(goto yes)", "(goto end)", "true",
              "(begin (hits := (hits + 1)) (goto on))", "(begin (n $ mark := false) (goto on))"});
  const std::string end = one_of({"true", "(hits > 0)", "(i > 1)", random_test(random)});
  return fmt::format(
      R"((bool {} (var Node n := (this $ {}) in (var int i := 0 in (var int hits := 0 in (blocks
    (head (if ((n = null) or (i = 3)) (goto end) else (goto body)))
    (body (if {} {} else (goto on)))
    (on (begin (n := (n $ next)) (i := (i + 1)) (goto head)))
    (no false) (yes true) (end {})))))))",
      name, start, test, action, end);
}

TEST(ShapeTree, LooksAheadOnlyWhereTheAnswersStayTheSame) {
  const std::vector policies{PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp};
  const std::vector<std::string> invariants{
      "((this @ p) and (this @ q))", "((this @ p) or (this @ q))", "((this @ p) = (this @ q))",
      "((not (this @ p)) and (this @ q))",
      "(try ((this @ p) and (this @ q)) (catch Throwable t true))"};
  std::mt19937 random(29);
  std::uint64_t yes = 0, no = 0;
  for (std::uint32_t i = 0; i < sampled(5000U); ++i) {
    std::string entry, passes;
    for (const char* name : {"p", "q"}) {
      entry += fmt::format("(if {} 0 else 1)", random_test(random));
      passes += random_pass(random, name);
    }
    const std::string text =
        owner(entry, invariants[i % 5], "(class Leaf extends Node () ())", passes);
    const Answers found = answers(text, policies[i % 3], 1 + i % 2);
    ASSERT_EQ(found.wrong, 0U) << i << text;
    yes += found.yes;
    no += found.no;
  }
  EXPECT_GT(yes, sampled(10'000U));
  EXPECT_GT(no, sampled(10'000U));
}

// The first query passes more aliases than the tree has room for states, and the others ask for those.
TEST(ShapeTree, ComputesDroppedStatesAgain) {
  const std::string ends_in_loop = R"((var Node n := (this $ a) in (var int i := 0 in (begin
    (while ((n != null) and (i < 180)) (begin (n := (n $ next)) (i := (i + 1))))
    ((n != null) and ((n $ next) = n))))))";
  const Answers found = answers(owner(ends_in_loop, ends_in_loop), PolicyName::lazy, 135);
  EXPECT_EQ(found.wrong, 0U);
  EXPECT_GT(found.yes, 0U);
  EXPECT_GT(found.no, 0U);
}

}  // namespace
}  // namespace heapsum::testing::shape_tree_test
