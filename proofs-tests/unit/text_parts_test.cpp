// SPDX-License-Identifier: Apache-2.0
// Text in parts, the ends of Java's comments and literals, and the width of text on a terminal.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include <heapsum/base/lines.hpp>
#include <heapsum/base/literals.hpp>
#include <heapsum/base/source.hpp>
#include <heapsum/base/split.hpp>

namespace heapsum::text_parts_test {
namespace {

using Parts = std::vector<std::string>;

TEST(TextParts, EmptyOnesCountExceptAfterTheLastEnd) {
  EXPECT_EQ(split_at("", ":"), Parts{""});
  EXPECT_EQ(split_at(":a::b:", ":"), (Parts{"", "a", "", "b", ""}));
  EXPECT_EQ(split_at("a\n\nb\nc", "\n\n"), (Parts{"a", "b\nc"}));
  EXPECT_EQ(ended_by("", ":"), Parts{});
  EXPECT_EQ(ended_by("a::", ":"), (Parts{"a", ""}));
  EXPECT_EQ(without_blanks(" \ta b\r\n"), "a b");
}

TEST(TextParts, ACommentOrLiteralThatIsNotClosedEndsWithItsLineOrText) {
  EXPECT_EQ(comment_length("// a\nb"), 4U);
  EXPECT_EQ(comment_length("/*/ a */ b"), 8U);
  EXPECT_EQ(comment_length("/* a"), 4U);
  EXPECT_EQ(comment_length("/ a"), 0U);
  EXPECT_EQ(literal_length(R"("a\"b" c)"), 6U);
  EXPECT_EQ(literal_length("'a\nb'"), 2U);
  EXPECT_EQ(literal_length("\"\"\"\na\"\n\"\"\";"), 10U);
  EXPECT_EQ(literal_length("a"), 0U);
}

TEST(TextParts, AWideCharacterTakesTwoColumnsAndACombiningMarkNone) {
  EXPECT_EQ(columns("a\u00e9\u2192"), 3U);
  EXPECT_EQ(columns("\u6728\u6728"), 4U);
  EXPECT_EQ(columns("e\u0301"), 1U);
}

TEST(TextParts, TheCaretStandsUnderItsWordAndTheLocationCountsCharacters) {
  const auto shown = [](const std::string& before) {
    const auto at = static_cast<std::uint32_t>(before.size());
    return render({{at, at + 3}, "wrong", ""}, Source("f", before + "bad"));
  };
  EXPECT_EQ(shown("\u6728\u6728 "), "f:1:4: error: wrong\n    \u6728\u6728 bad\n         ^~~\n");
  EXPECT_EQ(shown("\u00e9\u00e9 "), "f:1:4: error: wrong\n    \u00e9\u00e9 bad\n       ^~~\n");
}

}  // namespace
}  // namespace heapsum::text_parts_test
