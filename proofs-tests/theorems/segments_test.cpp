// SPDX-License-Identifier: Apache-2.0
// The search that lists an invariant element by element refuses no path that has a valid input: each path that it refuses is asked
// again of the plain search, which enumerates. The invariants are random walks over a small table. They carry things from bucket to
// bucket, look back, and write, which is what forgetting has to get right.
#include <limits>
#include <random>
#include <regex>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/explore/completions.hpp>
#include <heapsum/solver/chain.hpp>
#include <heapsum/syntax/assumptions.hpp>
#include <heapsum/syntax/parse.hpp>

#include "samples.hpp"

namespace heapsum::testing::segments_test {
namespace {

using semantics::PolicyName;
using Texts = std::vector<std::string>;

// Of the node n of bucket i. `old`, `sum` and `kept` come from the buckets before; `ok` is the verdict so far.
const Texts kDemands{"((n $ key) = i)",
                     "((n $ key) > sum)",
                     "((n $ key) = (this $ size))",
                     "(n != old)",
                     "((n $ next) = old)",
                     "((n $ next) != n)",
                     "((n $ next) = null)",
                     "(not (n $ mark))",
                     "(n != (this $ chosen))",
                     "(n = (t at 0))",
                     "(n instanceof Leaf)",
                     "((n $ next) = (kept $ next))",
                     "((n $ mark) = (i = 1))",
                     "((n $ key) != 7)",
                     "((n $ next) != null)"};
const Texts kEffects{"(old := n)",           "(old := (n $ next))", "(sum := (sum + 1))",
                     "(sum := (n $ key))",   "(n $ mark := true)",  "(n $ key := 7)",
                     "(n $ next := null)",   "(kept $ next := n)",  "(t at i := old)",
                     "(n $ key := (i + 1))", "(n $ next := kept)",  "(this $ chosen := n)"};
const Texts kAtTheEnd{"true",
                      "(sum = (this $ size))",
                      "(sum = 1)",
                      "(old = (this $ chosen))",
                      "((t at 0) = null)",
                      "((kept $ next) != null)",
                      "(((t at 0) != null) and (((t at 0) $ key) = 7))"};
// What the entry asks; a and b are two buckets that are not empty.
const Texts kLooks{"(a = b)",
                   "((a $ next) = b)",
                   "((b $ next) = null)",
                   "((a $ key) < (b $ key))",
                   "((b $ key) = 1)",
                   "((a $ key) = 7)",
                   "(b $ mark)",
                   "(a instanceof Leaf)",
                   "((this $ size) = 1)",
                   "(b = (this $ chosen))"};

std::string table(const std::string& of_node, const std::string& at_the_end,
                  const std::string& entry) {
  return fmt::format(
      R"((((class Node ([Node next] [int key] [bool mark]) ()) (class Leaf extends Node () ())
    (class Table ([(array Node) all] [Node chosen] [int size])
      ((bool m (var (array Node) t := (this $ all) in (begin {} true)))
       (bool holds (var (array Node) t := (this $ all) in (var Node old := null in (var Node kept := (new Node) in
         (var int sum := 0 in (var int i := 0 in (var bool ok := ((t != null) and ((t $ length) = 3)) in (var Node n := null in
           (begin
             (while (ok and (i < 3))
               (begin (n := (t at i)) (if (n = null) true else (begin {} true)) (n := null) (i := (i + 1))))
             (ok and {})))))))))))))
    (Table m)))",
      entry, of_node, at_the_end);
}

std::string random_table(std::mt19937& random) {
  const auto one = [&](const Texts& of) { return of[random() % of.size()]; };
  std::string of_node, looks;
  for (int i = 0; i < 3; ++i)
    of_node +=
        random() % 2 == 0 ? fmt::format("(ok := (ok and {}))", one(kDemands)) : one(kEffects);
  for (int i = 0; i < 2; ++i) looks += fmt::format("(if {} 0 else 1)", one(kLooks));
  const auto left_out = random() % 3;
  return table(of_node, one(kAtTheEnd),
               fmt::format("(var Node a := (t at {}) in (var Node b := (t at {}) in (if ((a = "
                           "null) or (b = null)) 0 else (begin {}))))",
                           left_out == 0 ? 1 : 0, left_out == 2 ? 1 : 2, looks));
}

/// The same table with a field for each bucket.
std::string with_fields(std::string text) {
  static const std::vector<std::pair<std::regex, const char*>> changes{
      {std::regex(R"(\[\(array Node\) all\])"), "[Node b0] [Node b1] [Node b2]"},
      {std::regex(R"(var \(array Node\) t := \(this \$ all\))"), "var Table t := this"},
      {std::regex(R"(\(t \$ length\))"), "3"},
      {std::regex(R"(\(t at i := old\))"), "(t @ put i old)"},
      {std::regex(R"(\(t at (\w)\))"), "(t @ get $1)"},
      {std::regex(R"(\(bool holds )"),
       R"((Node get [int i] (if (i = 0) (this $$ b0) else (if (i = 1) (this $$ b1) else (this $$ b2))))
          (Node put [int i] [Node n] (if (i = 0) (this $$ b0 := n) else (if (i = 1) (this $$ b1 := n) else (this $$ b2 := n))))
          (bool holds )"}};
  for (const auto& [from, to] : changes) text = std::regex_replace(text, from, to);
  return text;
}

struct Searched {
  explore::Result result;
  std::uint64_t refused = 0;  // by element
  std::uint64_t wrongly = 0;
};

constexpr std::uint64_t kNever = std::numeric_limits<std::uint64_t>::max();

/// With at most two nodes and one leaf.
Searched searched(const std::string& text, PolicyName policy,
                  std::uint32_t k = semantics::kUnbounded, std::uint64_t first_list = kNever) {
  const syntax::Program whole = syntax::load(Source("table", text), {}, {"Table.holds"}).value();
  const syntax::Program body = syntax::without_assumptions(whole),
                        invariant = syntax::assumptions_alone(whole);
  semantics::Bounds bounds{.k = k, .unwind = 4, .scope = {}};
  for (const syntax::Class& c : whole.classes)
    bounds.scope.push_back(c.name == "Node" ? 2 : c.name == "(array Leaf)" ? 0 : 1);
  guard::Terms terms;
  const auto solver = solver::make_chain(terms, {});
  semantics::Machine asking(invariant, policy, bounds, terms, *solver),
      machine(body, policy, bounds, terms, *solver);
  const explore::Budget any;
  explore::Completions completions(asking, whole, terms, any, first_list),
      plain(asking, whole, terms, any, kNever);
  Searched s;
  const auto keep = [&](semantics::Config& c, explore::Result& note) {
    if (completions.has_one(c, note)) return true;
    s.refused = completions.searches().by_element;
    explore::Result unused;
    if (plain.completed(c, unused)) ++s.wrongly;
    return false;
  };
  s.result = explore::explore(machine, machine.start(), any, {{}, {}, keep});
  return s;
}

constexpr PolicyName kLazyOnes[] = {PolicyName::lazy, PolicyName::lazier, PolicyName::lazier_sharp};

TEST(Segments, RefuseNoPathThatHasAValidInput) {
  std::mt19937 random(21);
  std::uint64_t refused = 0;
  for (std::size_t i = 0; i < sampled(4500U); ++i) {
    const std::string text = random_table(random);
    const Searched s = searched(text, kLazyOnes[i % 3], i % 2 == 0 ? 2 : semantics::kUnbounded);
    ASSERT_EQ(s.wrongly, 0U) << i << text;
    refused += s.refused;
  }
  EXPECT_GT(refused, sampled(15'000U));
}

TEST(Segments, OfFieldsRefuseNoPathThatHasAValidInput) {
  std::mt19937 random(22);
  std::uint64_t refused = 0;
  for (std::size_t i = 0; i < 1500; ++i) {
    const std::string text = with_fields(random_table(random));
    const Searched s = searched(text, kLazyOnes[i % 3], i % 2 == 0 ? 2 : semantics::kUnbounded, 1);
    ASSERT_EQ(s.wrongly, 0U) << i << text;
    refused += s.refused;
  }
  EXPECT_GT(refused, 1000U);
}

TEST(Segments, RefuseWhatOneElementShows) {
  for (const char* demand :
       {"((n $ next) != n)", "((n $ key) = 2)", "(n $ mark)", "(n instanceof Leaf)"})
    for (const PolicyName policy : kLazyOnes) {
      const Searched s = searched(
          table(fmt::format("(ok := {})", demand), "true",
                fmt::format("(var Node n := (t at 2) in (assert ((n = null) or {})))", demand)),
          policy);
      EXPECT_EQ(s.result.count(semantics::OutcomeKind::returned), s.result.complete()) << demand;
      EXPECT_GT(s.result.complete(), 1U) << demand;
      EXPECT_EQ(s.refused + 1, s.result.dropped) << "all but the table that is null: " << demand;
    }
}

TEST(Segments, LeaveAnErrorOfTheInvariantToBeTold) {
  const Searched s =
      searched(table("(ok := ((i < 2) or ((6 / (n $ key)) = 3)))", "true",
                     "(var Node n := (t at 2) in (if ((n != null) and ((n $ key) = 0)) 0 else 1))"),
               PolicyName::lazy);
  EXPECT_GT(s.result.dropped, s.refused + 1) << "the plain search has refused the key 0";
  EXPECT_GT(s.result.invariant_in_error, 0U);
}

}  // namespace
}  // namespace heapsum::testing::segments_test
