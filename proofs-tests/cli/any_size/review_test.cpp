// SPDX-License-Identifier: Apache-2.0
// Faulty methods that were written to get a false proof, each with a correct twin.
//
// A row of `cases.tsv` has a file, an entry, an invariant, the expectation, and a note. A further column replaces `--keeps --unwind 0`.
// `faulty` must not pass, `violation` needs a counterexample, `open` is not run, and all others must pass.
#include <algorithm>
#include <fstream>

#include <boost/algorithm/string.hpp>

#include "java/java_tests.hpp"
#include "proofs.hpp"

namespace heapsum::testing::review_test {
namespace {

using any_size::passes_but_for_depth;
using unfolding::Words;

Words split(const std::string& text, const char* at) {
  Words all;
  return boost::split(all, text, boost::is_any_of(at));
}

class Review : public ::testing::TestWithParam<std::string> {};

TEST_P(Review, NoFaultyMethodPassesAndItsTwinStillDoes) {
  HS_NEEDS_JDK();
  const std::string folder = "proofs-tests/cli/any_size/review/" + GetParam() + "/";
  std::ifstream table(root() / folder / "cases.tsv");
  std::size_t faulty = 0;
  for (std::string line; std::getline(table, line);) {
    const Words row = split(line, "\t");
    if (line.starts_with('#') || row.at(3) == "open") continue;
    Words command = split(row.size() > 5 ? row[5] : "--keeps --unwind 0", " ");
    command.insert(command.begin(), {"check", folder + row[0], "--entry", row[1], "--assume-method",
                                     row[2], "--invariant", "unfold", "--second-opinion", "off",
                                     "--timeout", "0", "-j", "1"});
    if (std::ranges::count(command, "--k") == 0) command.insert(command.end(), {"--k", "none"});
    const ToolRun run = heapsum(command);
    const bool is_faulty = row[3] == "faulty" || row[3] == "violation";
    faulty += is_faulty ? 1 : 0;
    const bool fails = run.exit_code == 10 || (run.exit_code == 5 && row[3] == "faulty");
    EXPECT_TRUE(is_faulty ? fails && !passes_but_for_depth(run) : passes_but_for_depth(run))
        << line << "\n"
        << run.out << run.err;
  }
  EXPECT_GE(faulty, 30U);
}

INSTANTIATE_TEST_SUITE_P(Rounds, Review, ::testing::Values("rules", "java", "implied"),
                         [](const auto& round) { return round.param; });

}  // namespace
}  // namespace heapsum::testing::review_test
