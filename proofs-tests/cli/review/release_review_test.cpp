// SPDX-License-Identifier: Apache-2.0
// Inputs on both sides of the rules that a release has added or narrowed.
//
// A row of `cases.tsv` has a command, its right exit codes, a regular expression that the output must match, and one that it
// must not. A `-` stands for none.
#include <algorithm>
#include <fstream>
#include <regex>

#include <heapsum/base/split.hpp>

#include "../reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::release_review_test {
namespace {

bool has_match(const std::string& text, const std::string& pattern) {
  return std::regex_search(text, std::regex(pattern));
}

/// The parameter is the folder of a table, and then one of its subfolders.
class ReleaseReview : public ::testing::TestWithParam<std::string> {};

TEST_P(ReleaseReview, EachInputHasItsRightAnswer) {
  HS_NEEDS_JDK();
  const std::vector<std::string> names = split_at(GetParam(), "_");
  const std::string tables = root() / "proofs-tests/cli/review" / names.at(0);
  const InputFolder copy;
  ASSERT_EQ(copy.run("cp -r '" + tables + "'/* .").exit_code, 0);
  std::ifstream table(tables + "/cases.tsv");
  std::size_t rows = 0;
  for (std::string line; std::getline(table, line);) {
    const std::vector<std::string> row = split_at(line, "\t");
    if (line.starts_with('#') || !row[0].contains(names.at(1) + "/")) continue;
    ++rows;
    const ToolRun run = copy.run("unset HEAPSUM_SECOND_OPINION; " + row[0]);
    const std::string output = run.out + run.err;
    EXPECT_TRUE(std::ranges::count(split_at(row.at(1), ","), std::to_string(run.exit_code)) > 0 &&
                (row.at(2) == "-" || has_match(output, row[2])) &&
                (row.at(3) == "-" || !has_match(output, row[3])))
        << line << "\nexit code " << run.exit_code << "\n"
        << output;
  }
  EXPECT_GT(rows, 0U);
}

INSTANTIATE_TEST_SUITE_P(
    Kinds, ReleaseReview,
    ::testing::Values(
        "keeping_handles", "keeping_keys", "keeping_nulls", "keeping_passes", "keeping_results",
        "keeping_sentinels", "keeping_shapes", "keeping_statics", "keeping_texts", "keeping_walks",
        "callers_handles", "repairs_bounds", "repairs_enums", "repairs_handles", "repairs_holders",
        "repairs_included", "repairs_keys", "repairs_nulls", "repairs_options", "repairs_outputs",
        "repairs_passes", "repairs_piles", "repairs_poms", "repairs_shapes", "repairs_tables",
        "objects_handles", "objects_holders", "objects_keys", "objects_nulls", "objects_outputs",
        "objects_passes", "objects_poms", "objects_shapes", "objects_refusals", "owners_bounds",
        "owners_entries", "owners_handles", "owners_holders", "owners_idioms", "owners_keys",
        "owners_nulls", "owners_parts", "owners_refusals", "owners_shapes", "owners_statics",
        "nodes_constructors", "nodes_handles", "nodes_keys", "nodes_owners", "nodes_parts",
        "nodes_refusals", "nodes_statics", "nodes_unlinked", "sharing_constructors",
        "sharing_holders", "sharing_keys", "sharing_owners", "sharing_results", "tokens_inner",
        "tokens_keys", "tokens_others", "tokens_owners", "tokens_shared", "marks_boxes",
        "marks_idioms", "marks_rings", "marks_shared", "marks_tests", "marks_tokens", "marks_trees",
        "members_guards", "members_heirs", "members_lists", "members_trees", "members_vacant",
        "composites_arguments", "composites_bases", "composites_nested", "composites_siblings",
        "receivers_arguments", "receivers_children", "receivers_helpers", "receivers_structures",
        "given_access", "given_arguments", "given_ordinary", "given_owners", "given_statics",
        "frames_contents", "frames_factories", "frames_globals", "frames_names", "unchecked_empty",
        "unchecked_layouts", "unchecked_limits", "unchecked_loops", "unchecked_neighbours",
        "unchecked_sites", "unchecked_snapshots", "unchecked_walks", "kept_arrays", "kept_calls",
        "kept_checkers", "kept_depth", "kept_javalite", "kept_leaks", "kept_lists", "kept_owners",
        "kept_parts", "kept_refusals", "kept_trees", "plain_built", "plain_engine", "plain_jars",
        "plain_layouts", "plain_loops", "plain_models", "plain_neighbours", "plain_projects",
        "plain_scans", "plain_versions", "mended_arrays", "mended_checkers", "mended_constants",
        "mended_entries", "mended_enums", "mended_layouts", "mended_loops", "mended_projects",
        "mended_refusals", "mended_fields", "mended_writers", "mended_selected", "last_checkers",
        "last_constants", "last_fields", "last_layouts", "last_loops", "last_overflows",
        "last_projects", "usual_checkers", "usual_constants", "usual_fields", "usual_layouts",
        "usual_loops", "usual_overflows", "usual_projects"),
    [](const auto& kind) { return kind.param; });

}  // namespace
}  // namespace heapsum::testing::release_review_test
