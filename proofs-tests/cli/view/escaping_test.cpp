// SPDX-License-Identifier: Apache-2.0
// A law for each format: its real reader gets back the names and strings that a writer was given.
#include <random>
#include <set>
#include <sstream>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>

#include <heapsum/findings/effects.hpp>
#include <heapsum/findings/enumeration.hpp>
#include <heapsum/findings/probability.hpp>
#include <heapsum/report/comparison.hpp>
#include <heapsum/report/writers.hpp>

#include "tool_run.hpp"

namespace heapsum::testing::escaping_test {
namespace {

struct Sample {
  std::string given;
  std::string read;  // what XML cannot hold is U+FFFD
};

/// Words without white space, at which labels are wrapped. `more` has further pieces to make them of.
std::vector<Sample> samples(std::vector<std::string> more = {}) {
  const std::string lost = "\xEF\xBF\xBD";
  std::vector<Sample> pieces{
      {"\x01", lost}, {"\xFF", lost}, {"\xC3!", lost + "!"}, {"\xEF\xBF\xBF", lost}};
  more.insert(more.end(), {"\"",    "\\",  "\\N", "\\n", "\\l", "'",     "<",   ">",   "&", "&amp;",
                           "&#65;", "]]>", "{",   "}",   "[",   "]",     "|",   ";",   ",", "=",
                           "+",     "-",   "@",   "%s",  "a",   "größe", "a$b", "🙂"});
  for (const std::string& piece : more) pieces.push_back({piece, piece});
  std::mt19937 random(1);
  std::vector<Sample> all(60);
  for (Sample& one : all)
    for (auto left = random() % 6 + 1; left > 0; --left) {
      const Sample& piece = pieces[random() % pieces.size()];
      one.given += piece.given;
      one.read += piece.read;
    }
  return all;
}

/// Runs a Python expression over `file`, and returns its value.
nlohmann::json read_by(const std::string& expression, const std::string& document,
                       const std::string& filter = "cat") {
  const ScratchFile file(document, ".txt");
  const ToolRun run = shell(fmt::format(
      "set -o pipefail; {} {} | python3 -c 'import csv, json, sys, xml.etree.ElementTree as xml\n"
      "file = open(0, encoding=\"utf-8\", newline=\"\"); print(json.dumps({}))'",
      filter, file.name(), expression));
  EXPECT_EQ(run.exit_code, 0) << run.err << document;
  EXPECT_EQ(run.err, "");
  return nlohmann::json::parse(run.out, nullptr, false);
}

std::multiset<std::string> texts_of_svg(const std::string& document, const std::string& filter) {
  const nlohmann::json all = read_by(
      R"([e.text or "" for e in xml.parse(file).iter() if e.tag.endswith(("text", "title"))])",
      document, filter);
  return all.is_array() ? all.get<std::multiset<std::string>>() : std::multiset<std::string>();
}

/// Each sample stands in `roles` labels, behind a letter that tells them apart.
void expect_labels(const std::string& dot, const std::vector<Sample>& all, std::string_view roles) {
  const std::multiset<std::string> texts = texts_of_svg(dot, "dot -Tsvg");
  for (const Sample& one : all)
    for (const char role : roles) EXPECT_TRUE(texts.contains(role + one.read)) << role << one.given;
}

report::PathFinding path_with(const Sample& one, std::uint64_t number) {
  using report::FieldKind;
  report::PathFinding path;
  path.number = number;
  path.condition = {one.given};
  path.value = one.given;
  path.heap.roots = {{"r" + one.given, "T", FieldKind::reference, {{"", "o" + one.given, 0}}}};
  path.heap.objects = {
      {"o" + one.given,
       "c" + one.given,
       true,
       "",
       {{"f" + one.given, "T", FieldKind::reference, {{"", "v" + one.given, {}}}}}}};
  return path;
}

TEST(Escaping, GraphvizReadsTheLabelsOfPaths) {
  std::vector<Sample> all = samples();
  all.push_back({std::string(20'000, 'x'), std::string(20'000, 'x')});
  std::ostringstream out;
  const auto writer = report::make_dot_writer(out);
  for (std::size_t i = 0; i + 1 < all.size(); ++i) writer->path(path_with(all[i], i + 1));
  report::PathFinding with_long_string = path_with({"x", "x"}, all.size());
  with_long_string.heap.objects[0].fields[0].cases[0].value = "v" + all.back().given;
  writer->path(with_long_string);
  writer->end({});
  expect_labels(out.str(), {all.begin(), all.end() - 1}, "rocfv");
  expect_labels(out.str(), {all.back()}, "v");
}

TEST(Escaping, GraphvizReadsTheLabelsOfEffects) {
  const std::vector<Sample> all = samples();
  report::EffectsFindings findings;
  for (const Sample& one : all) {
    const report::PathFinding path = path_with(one, findings.paths.size() + 1);
    findings.paths.push_back(report::effects(path.heap, path));
  }
  std::ostringstream out;
  write_dot(findings, out);
  expect_labels(out.str(), all, "rocfv");
}

TEST(Escaping, GraphvizReadsTheLabelsOfStructures) {
  const std::vector<Sample> all = samples();
  std::ostringstream out;
  const auto writer = report::make_structure_dot(out);
  writer->begin({});
  std::uint64_t number = 0;
  for (const Sample& one : all) {
    report::HeapLiteral heap;
    heap.objects = {{"c" + one.given, {{"f" + one.given, std::size_t{0}}}}};
    heap.arguments = {{"r" + one.given, std::size_t{0}}};
    writer->structure(++number, heap);
  }
  writer->end({});
  expect_labels(out.str(), all, "cfr");
}

TEST(Escaping, AnXmlParserReadsTheTextsOfAProbabilityTree) {
  const std::vector<Sample> all = samples({" ", "\n", "\t", "\r"});
  report::Probabilities found;
  found.inputs = static_cast<int>(all.size());
  for (const Sample& one : all) {
    found.paths.push_back({.outcome = found.outcomes.size(), .inputs = 1});
    found.outcomes.push_back({.value = one.given, .inputs = 1});
  }
  std::ostringstream out;
  write_svg(found, report::Decimals{}, out);
  const std::multiset<std::string> texts = texts_of_svg(out.str(), "cat");
  for (const Sample& one : all)
    EXPECT_TRUE(texts.contains("1/60  returned " + one.read)) << one.given;
}

TEST(Escaping, ACsvReaderGetsEachCellAndNoFormula) {
  const std::vector<Sample> all = samples({" ", "\n", "\t", "\r", "=SUM(A1)"});
  report::Comparison comparison{
      .tool_version = "", .solver_version = "", .file = "=1+1", .entry = "C.m"};
  for (const Sample& one : all) comparison.rows.push_back({.mode = "lazy", .note = one.given});
  std::ostringstream out;
  write_csv(comparison, out);
  const nlohmann::json rows = read_by("list(csv.DictReader(file))", out.str());
  ASSERT_EQ(rows.size(), all.size());
  for (std::size_t i = 0; i < all.size(); ++i) {
    const std::string& text = all[i].read;
    const std::size_t first = text.find_first_not_of(" \t\r\n");
    const bool is_formula =
        text != "-" && first != std::string::npos && text.find_first_of("=+-@") == first;
    EXPECT_EQ(rows[i]["note"], is_formula ? "'" + text : text);
    EXPECT_EQ(rows[i]["file"], "'=1+1");
  }
}

TEST(Escaping, AJavaliteStringWithQuotesIsDrawnByRunAndEffects) {
  const ScratchFile file(
      R"((((class C ([String s]) ((String m (this $ s := "a\"b]&lt;"))))) (C m)))");
  for (const char* command : {"run", "effects"}) {
    const std::string dot = heapsum({command, file.name(), "--format", "dot"}).out;
    EXPECT_TRUE(texts_of_svg(dot, "dot -Tsvg").contains(R"("a\"b]&lt;")")) << dot;
  }
}

}  // namespace
}  // namespace heapsum::testing::escaping_test
