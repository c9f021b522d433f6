// SPDX-License-Identifier: Apache-2.0
// Tables 4.3 and 4.5 of the thesis [pse], symbolic structures: the most and the least likely way to each place, of all graphs of at
// most three nodes and without an invariant. Of 152 printed cells 132 are reproduced; the others are slips of the thesis.
#include <array>
#include <map>
#include <set>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include "java/java_tools.hpp"
#include "probability/tables.hpp"

namespace heapsum::testing::thesis_structures_test {
namespace {

const std::string kTree = "examples/probability/BoundedTree.java";

using Cells = std::array<const char*, 4>;  // by the ranges 0..9, 0..14, 0..49, 0..99

struct Row {
  int place;
  Cells greatest, least;  // as they are printed
};

const std::vector<Row> kTables{
    {1,
     {"6.1927e-2", "6.4163e-2", "6.7289e-2", "6.7958e-2"},
     {"4.2188e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {2,
     {"3.2614e-1", "3.3834e-1", "3.5542e-1", "3.5908e-1"},
     {"4.2188e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {3,
     {"6.1927e-2", "6.4163e-2", "6.7289e-2", "6.7958e-2"},
     {"4.2188e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {4,
     {"3.2614e-1", "3.3834e-1", "3.5542e-1", "3.5908e-1"},
     {"1.6511e-2", "1.8534e-2", "2.1532e-2", "2.2199e-2"}},
    {5,
     {"9.9999e-2", "6.6666e-2", "1.9999e-2", "0.9999e-3"},
     {"3.7438e-3", "2.8092e-3", "9.8275e-4", "2.5350e-4"}},
    {6,
     {"3.2614e-1", "3.3834e-1", "3.5542e-1", "3.5908e-1"},
     {"4.2188e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {7,
     {"3.2614e-1", "3.3834e-1", "3.5542e-1", "3.5908e-1"},
     {"4.2188e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {8,
     {"4.4999e-1", "4.6666e-1", "4.8999e-1", "4.9499e-1"},
     {"1.6874e-2", "1.9664e-2", "2.4077e-2", "2.5097e-2"}},
    {9,
     {"3.2614e-1", "3.3834e-1", "3.5542e-1", "3.5908e-1"},
     {"4.2118e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {10,
     {"6.1927e-2", "6.4163e-2", "6.7289e-2", "6.7958e-2"},
     {"4.2118e-3", "4.9162e-3", "6.0193e-3", "6.2743e-3"}},
    {11,
     {"1.2187e-6", "3.6177e-7", "9.7931e-9", "1.2248e-9"},
     {"1.2178e-6", "3.6177e-7", "9.7931e-9", "1.2248e-9"}},
    {12,
     {"8.9399e-4", "6.1537e-4", "1.9266e-4", "9.1688e-5"},
     {"2.3399e-4", "1.7557e-4", "6.1422e-5", "3.1688e-5"}},
    {13,
     {"8.9399e-4", "6.1537e-4", "1.9266e-4", "9.1688e-5"},
     {"2.3399e-4", "1.7557e-4", "6.1422e-5", "3.1688e-5"}},
    {14,
     {"1.3759e-2", "9.1654e-3", "2.7464e-3", "1.3728e-3"},
     {"1.3759e-2", "9.1654e-3", "2.7464e-3", "1.3728e-3"}},
    {15,
     {"3.5098e-3", "2.4310e-3", "1.5048e-3", "1.5685e-3"},
     {"1.0529e-3", "1.2290e-3", "7.6777e-4", "3.8802e-4"}},
    {16,
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"},
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"}},
    {17,
     {"1.3759e-2", "9.1654e-3", "2.7464e-3", "1.3728e-3"},
     {"1.3759e-2", "9.1654e-3", "2.7464e-3", "1.3728e-3"}},
    {18,
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"},
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"}},
    {19,
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"},
     {"3.5098e-3", "2.4310e-3", "7.6777e-4", "3.8802e-4"}},
};

/// Cells that are printed otherwise, and what we have there (examples/papers/README.md has the reasons).
const std::map<std::string, const char*> kSlips{
    {"least 1 of 10", "4.2119e-3"},      {"least 3 of 10", "4.2119e-3"},
    {"least 6 of 10", "4.2119e-3"},      {"least 7 of 10", "4.2119e-3"},
    {"least 8 of 10", "1.6847e-2"},      {"least 11 of 10", "1.2187e-6"},
    {"greatest 12 of 10", "8.9392e-4"},  {"greatest 13 of 10", "8.9392e-4"},
    {"greatest 5 of 100", "1.0000e-2"},  {"least 5 of 100", "5.0701e-4"},
    {"greatest 12 of 100", "9.7187e-5"}, {"greatest 13 of 100", "9.7187e-5"},
    {"least 2 of 10", "1.6511e-2"},      {"least 2 of 15", "1.8535e-2"},
    {"least 2 of 50", "2.1532e-2"},      {"least 2 of 100", "2.2200e-2"},
    {"least 15 of 10", "3.5099e-3"},     {"least 15 of 15", "2.4311e-3"},
    {"greatest 15 of 50", "7.6778e-4"},  {"greatest 15 of 100", "3.8802e-4"},
};

/// Places whose cells were measured after a child was read.
int measured_at(int place) { return place == 6 || place == 7 || place == 9 ? 10 * place : place; }

std::string method_of(int place) { return place < 5 ? "add" : place < 8 ? "find" : "delete"; }

TEST(ThesisStructures, AllCellsButTheSlipsAreReproduced) {
  if (jdk_home().empty()) GTEST_SKIP() << "no JDK";
  std::set<std::string> slips;
  int cells = 0;
  const auto compare = [&](const std::string& what, int place, int d, const nlohmann::json& found,
                           const char* printed) {
    const std::string name = fmt::format("{} {} of {}", what, place, d);
    const report::Rational ours = rational(found[what]);
    if (prints_as(ours, printed)) {
      ++cells;
    } else {
      slips.insert(name);
      ASSERT_TRUE(kSlips.contains(name)) << name << ": " << found.dump();
      EXPECT_TRUE(prints_as(ours, kSlips.at(name))) << name << ": " << found.dump();
    }
  };
  for (std::size_t i = 0; i < kSizes.size(); ++i)
    for (const std::string method : {"add", "find", "delete"}) {
      auto places =
          by_number(probabilities({kTree, "--entry", "BoundedTree." + method, "--scope", "Node=3",
                                   "--range", fmt::format("*=0..{}", kSizes[i] - 1), "--compat",
                                   "thesis", "--places", "lines"}),
                    kTree);
      for (const Row& row : kTables) {
        if (method_of(row.place) != method) continue;
        const nlohmann::json& found = places[measured_at(row.place)];
        compare("greatest", row.place, kSizes[i], found, row.greatest[i]);
        compare("least", row.place, kSizes[i], found, row.least[i]);
      }
    }
  EXPECT_EQ(cells, 132);
  EXPECT_EQ(slips.size(), kSlips.size());
}

/// Table 4.1, fixed probabilities: the choice of a reference is null, new or known with these per cents, as its program numbered
/// them.
struct FixedRow {
  int place, ways;
  const char* sum;
};

const std::vector<FixedRow> kFixed{
    {1, 7, "2.0026e-1"},   {2, 33, "2.7403e-1"},  {3, 7, "2.0026e-1"},   {4, 33, "2.7403e-1"},
    {5, 7, "5.9809e-2"},   {6, 13, "3.4654e-1"},  {7, 13, "3.4654e-1"},  {8, 13, "2.6747e-1"},
    {9, 13, "2.6747e-1"},  {10, 14, "4.0551e-1"}, {11, 1, "4.0500e-2"},  {12, 11, "7.1074e-7"},
    {13, 11, "7.1074e-7"}, {14, 7, "1.2437e-2"},  {15, 60, "2.0321e-4"}, {16, 54, "9.6159e-5"},
    {17, 7, "1.4625e-2"},  {18, 54, "9.6396e-5"}, {19, 60, "2.0344e-4"},
};

struct Given {
  const char *null, *fresh;
};

TEST(ThesisStructures, TheSumsOfFixedProbabilitiesAreReproduced) {
  if (jdk_home().empty()) GTEST_SKIP() << "no JDK";
  const std::map<std::string, Given> given{
      {"add", {"0.10", "0.89"}}, {"find", {"0.10", "0.70"}}, {"delete", {"0.05", "0.90"}}};
  for (const auto& [method, of] : given) {
    const auto all =
        probabilities({kTree, "--entry", "BoundedTree." + method, "--range", "*=0..9", "--null",
                       of.null, "--new", of.fresh, "--compat", "thesis", "--places", "lines"});
    EXPECT_EQ(all["reliability"]["success"], "1");
    auto places = by_number(all, kTree);
    for (const FixedRow& row : kFixed) {
      if (method_of(row.place) != method) continue;
      const nlohmann::json& found = places[row.place];
      EXPECT_TRUE(prints_as(rational(found["hits"]), row.sum)) << row.place << found.dump();
      EXPECT_EQ(found["paths"], row.ways) << row.place << found.dump();
    }
  }
}

/// swapNode with null, new and known in 10, 80 and 10 of 100, as written (figure 3.2).
TEST(ThesisStructures, SwapNodeHasItsFixedProbabilities) {
  const auto all = probabilities({"examples/probability/swap.javalite", "--range", "elem=0..1",
                                  "--null", "0.1", "--new", "0.8", "--places", "lines"});
  report::Rational swapped = 0;
  for (const auto& place : all["places"])
    if (place["where"]["text"] == "(begin (this $ next := (t $ next))")
      swapped = rational(place["reach"]);
  EXPECT_EQ(swapped, report::Rational(18, 100));
  for (const auto& o : all["outcomes"])
    if (o["value"] == "null") {
      EXPECT_EQ(rational(o["probability"]), report::Rational(1, 10));
    }
}

}  // namespace
}  // namespace heapsum::testing::thesis_structures_test
