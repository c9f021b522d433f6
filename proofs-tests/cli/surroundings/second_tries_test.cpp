// SPDX-License-Identifier: Apache-2.0
// Proofs that need the prover's second tries, each with a faulty twin whose defect lies beyond the search.
#include "cases.hpp"

namespace heapsum::testing::second_tries_test {
namespace {

using SecondTry = CopiedCases;

TEST_F(SecondTry, ProvesARecursionThatRelinksWithoutGuessesAboutRegions) {
  expect("cp '" + (root() / "proofs-tests/bench/textbook").string() + "'/*-delete.javalite .", 0);
  const std::string check = "heapsum check --max-work 2000 ";
  expect(check + "bst-delete.javalite --entry without", 0, "by induction");
  expect(check + "heap-pairing-delete.javalite --entry meld-pairs", 0, "by induction");
  // This twin fails only if the second child has a sibling.
  expect(
      "sed 's/(b $ sibling := null)/& (assert (or (rest = null) (rest = a) (rest = b)))/' "
      "heap-pairing-delete.javalite > twin.javalite",
      0);
  expect(check + "twin.javalite --entry meld-pairs --scope Node=2", 5, "inconclusive");
  expect("bounded check twin.javalite --entry meld-pairs", 10, "assertion failure");
}

TEST_F(SecondTry, ProvesTheIndexOfASmallMatrixButNotOfOneThatOverflows) {
  const auto check = [&](const std::string& limit, int code, const std::string& words) {
    write(
        "t.javalite",
        "(((class M () ((int get [(array int) cells] [int rows] [int width] [int y] [int x] (begin"
        " (assume (and (cells != null) (0 <= y) (y < rows) (rows <= 8) (0 <= x) (x < width) " +
            limit +
            " ((cells $ length) = (rows * width))))"
            " (cells at ((y * width) + x))))))) (M get))");
    expect("heapsum check t.javalite --max-work 2000", code, words);
  };
  check("(width <= 100000)", 0, "proved for inputs of any size");
  check("((width <= 100000) or ((cells $ length) > 1000))", 5, "inconclusive");
}

}  // namespace
}  // namespace heapsum::testing::second_tries_test
