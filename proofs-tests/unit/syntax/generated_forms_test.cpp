// SPDX-License-Identifier: Apache-2.0
// The programs of `diff --random` have every form of the language. The forms are read from the syntax, so a new one fails here.
#include <map>
#include <set>
#include <sstream>

#include <gtest/gtest.h>

#include <heapsum/generate/whole_language.hpp>
#include <heapsum/syntax/parse.hpp>
#include <heapsum/syntax/print.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::generated_forms_test {
namespace {

constexpr std::uint64_t kPrograms = 1000;

const std::map<std::string, std::string> kNeverWritten{
    {":intrinsic", "it has a meaning only for the methods that lowering generates"}};

std::string text_of(std::uint64_t number) {
  return syntax::print(generate::program_of_whole_language(0, number));
}

void add_words(std::string text, std::set<std::string>& words) {
  std::ranges::replace_if(
      text, [](char c) { return c == '(' || c == ')' || c == '[' || c == ']'; }, ' ');
  std::istringstream in(text);
  for (std::string word; in >> word;) words.insert(word);
}

TEST(GeneratedForms, AreWellTypedAndHaveEachKindOfExpressionAndLocation) {
  std::set<std::size_t> expressions;
  std::set<syntax::HeapPart> locations;
  for (std::uint64_t n = 1; n <= kPrograms; ++n) {
    const Source source("random.javalite", text_of(n));
    const auto loaded = syntax::load(source, {}, {}, syntax::Unfit::wrong, syntax::ByContract{});
    ASSERT_TRUE(loaded.ok()) << loaded.error()[0].message << "\n" << source.text();
    const syntax::Program program = syntax::parse(source).value();
    for (const syntax::Expr& e : program.exprs) expressions.insert(e.node.index());
    for (const auto& one :
         program.methods[0].contract.modifies.value_or(std::vector<syntax::Modified>{}))
      locations.insert(one.part);
  }
  for (std::size_t kind = 0; kind < std::variant_size_v<syntax::Node>; ++kind)
    EXPECT_TRUE(expressions.contains(kind)) << "alternative " << kind << " of syntax::Node";
  EXPECT_EQ(locations.size(), 4U);
}

TEST(GeneratedForms, HaveEachKeywordOperatorAndAttribute) {
  std::set<std::string> wanted, written;
  // The words that begin a form of the grammar, its types, the operators and the attributes.
  add_words(shell(R"sh(
      sed -n '/^P  ::=/,/^x  ::=/p' docs/reference/javalite.md | grep -oP '([([]|\(e )\K[a-z-]{3,}(?<!value)\b|^T  ::= \K[a-z| ]+'
      grep -ohP '^(BINARY|UNARY|COMPARISON)\(\w+, +"\K[^"]+' include/heapsum/syntax/operators.def
      grep -oP '"\K:[a-z-]+' src/core/syntax/read/attribute_words.hpp)sh")
                .out,
            wanted);
  for (const char* word : {"signals", "implements", "instanceof", "short", ">>>", ":shown-as"})
    ASSERT_TRUE(wanted.contains(word)) << word;
  for (std::uint64_t n = 1; n <= kPrograms; ++n) add_words(text_of(n), written);
  for (const std::string& word : wanted)
    EXPECT_NE(written.contains(word), kNeverWritten.contains(word)) << word;
}

}  // namespace
}  // namespace heapsum::testing::generated_forms_test
