// SPDX-License-Identifier: Apache-2.0
// However a text file was saved, the result is that of the clean file.
#include <string>
#include <vector>

#include <gtest/gtest.h>

#include "folder.hpp"

namespace heapsum::testing::text_files_test {
namespace {

struct Saved {
  std::string filter;  // a shell command from the clean file to the saved one
  std::string options{};
};

std::vector<Saved> ways_to_save() {
  return {{R"((printf '\xef\xbb\xbf'; cat))"},
          {R"((printf '\xff\xfe'; sed 's/$/\r/' | iconv -f UTF-8 -t UTF-16LE))"},
          {R"((printf '\xfe\xff'; iconv -f UTF-8 -t UTF-16BE))"},
          {R"(tr '\n' '\r')"},
          {R"(LC_ALL=C sed 's/ /\xc2\xa0/g')"},
          {"iconv -f UTF-8 -t ISO-8859-1", " --encoding latin1"}};
}

/// Runs the command on the clean file, then on each way to save it. Returns the first run.
ToolRun expect_same(const InputFolder& folder, const std::string& file, const std::string& text,
                    const std::string& command) {
  folder.write("clean", text);
  folder.write(file, text);
  ToolRun clean = folder.run(command);
  for (const Saved& saved : ways_to_save()) {
    EXPECT_EQ(folder.run(saved.filter + " <clean >" + file).exit_code, 0);
    const ToolRun run = folder.run(command + saved.options);
    EXPECT_EQ(run.exit_code, clean.exit_code) << saved.filter;
    EXPECT_EQ(run.out, clean.out) << saved.filter;
    EXPECT_EQ(run.err, clean.err) << saved.filter;
  }
  return clean;
}

constexpr auto kProgram = R"(; Größen
(((class Kübel ([Kübel nächster] [int größe])
    ((int zweite ; of the next one
       (begin (this $ größe) ((this $ nächster) $ größe))))))
 (Kübel zweite))
)";

TEST(TextFiles, JavaliteHasTheSameLinesAndColumns) {
  const InputFolder folder;
  EXPECT_TRUE(ends(expect_same(folder, "p.javalite", kProgram, "heapsum run p.javalite"), 0,
                   "null dereference at 4:30"));
  EXPECT_TRUE(ends(expect_same(folder, "p.JAVALITE", "\n(((class Ä () ((bool m größe)))) (Ä m))",
                               "heapsum run p.JAVALITE"),
                   2, "2:24: error: no variable 'größe' here"));
}

TEST(TextFiles, SoHasARequiredRacketModule) {
  const InputFolder folder;
  folder.write("main.RKT", "(require \"part.rkt\") (define p (term ((,c) (A m))))");
  EXPECT_TRUE(ends(expect_same(folder, "part.rkt",
                               "#lang racket\n; ä\n(define c (term (class A ([A ö])\n"
                               "((A m () ((this $ ö) $ ö))))))\n",
                               "heapsum run main.RKT"),
                   0, "null dereference at part.rkt:4"));
}

TEST(TextFiles, ANoBreakSpaceInAStringStays) {
  const InputFolder folder;
  folder.write("p.javalite", "(((class C () ((bool m (\"a\u00a0b\" = \"a b\"))))) (C m))");
  EXPECT_TRUE(ends(folder.run("heapsum run p.javalite"), 0, "returned false"));
  folder.write("S.java",
               "class S { // it's\n static\u00a0void m() { assert \"a\u00a0b\".charAt(1) == 160 && "
               "'\u00a0' == 160; } }");
  EXPECT_TRUE(ends(folder.run("heapsum check S.java --entry m"), 0, "safe"));
}

TEST(TextFiles, AFileThatNeedsAnEncodingSaysSo) {
  const InputFolder folder;
  folder.write("p.javalite", "; \xe4\n(((class C () ((bool gr\xf6\xdf true)))) (C m))");
  const ToolRun latin = folder.run("heapsum run p.javalite");
  EXPECT_TRUE(ends(latin, 2, "p.javalite:2:24: error: this is not UTF-8"));
  EXPECT_TRUE(says(latin, "--encoding"));
  EXPECT_TRUE(ends(folder.run("heapsum run p.javalite --encoding ASCII"), 2,
                   "p.javalite:1:3: error: this is not ASCII"));
  EXPECT_TRUE(ends(folder.run("heapsum run p.javalite --encoding morse"), 1, "unknown encoding"));
  folder.write("C.java", "class C {\n// \xe4\n}");
  EXPECT_TRUE(ends(folder.run("heapsum check C.java"), 2, "C.java:2:4: error: this is not UTF-8"));
  folder.write("clean", kProgram);
  EXPECT_TRUE(ends(folder.run("iconv -f UTF-8 -t UTF-16LE clean | heapsum run -"), 2,
                   "--encoding UTF-16LE"));
}

TEST(TextFiles, ACommentOfJavaliteMayHaveAnyBytes) {
  const InputFolder folder;
  folder.write("p.javalite", "; gr\xf6\xdf\n(((class C () ((bool m true)))) (C m))");
  EXPECT_TRUE(ends(folder.run("heapsum run p.javalite"), 0, "returned true"));
}

TEST(TextFiles, AHeapIsReadLikewiseAndMayHaveExponents) {
  const InputFolder folder;
  folder.write("p.javalite", "\xef\xbb\xbf" + std::string(kProgram));
  EXPECT_TRUE(ends(expect_same(folder, "heap.json", R"({"this": "a", "objects": {
  "a": {"class": "Kübel", "fields": {"nächster": "a", "größe": 1.2e3}}}}
)",
                               "heapsum run p.javalite --mode concrete --heap heap.json"),
                   0, "returned 1200"));
}

TEST(TextFiles, AnObjectThatAHeapHasTwiceIsRefused) {
  const InputFolder folder;
  folder.write("p.javalite", kProgram);
  folder.write("heap.json", R"({"this": "a", "objects": {"a": {"class": "Kübel"},
  "b": {"class": "Kübel"},
  "a": {"class": "Kübel"}}})");
  EXPECT_TRUE(ends(folder.run("heapsum run p.javalite --mode concrete --heap heap.json"), 2,
                   "heap.json: error: line 3: 'a' is there twice"));
}

TEST(TextFiles, AProfileIsReadLikewiseAndMayHaveExponentsAndEscapes) {
  const InputFolder folder;
  folder.write(
      "p.javalite",
      "\xef\xbb\xbf(((class C () ((int m [int größe] (if (größe = 10) 1 else 0))))) (C m))");
  const std::string command = "heapsum prob p.javalite --profile profile.json";
  const ToolRun plain = expect_same(folder, "profile.json", R"({"numbers": {"größe": [
  {"value": 10, "probability": 0.00001}, {"value": 0, "probability": 0.99999}]}}
)",
                                    command);
  EXPECT_TRUE(ends(plain, 0, "1/100000"));
  folder.write("profile.json", R"({"numbers": {"gr\u00f6\u00dfe": [
  {"value": 1E+1, "probability": 1e-05}, {"value": 0, "probability": 9.9999E-1}]}})");
  EXPECT_EQ(folder.run(command).out, plain.out);
  folder.write("profile.json", R"({"numbers": {"größe": [{"value": 1e-1, "probability": 1}]}})");
  EXPECT_TRUE(ends(folder.run(command), 2, "a whole number"));
}

constexpr auto kTally = R"(// Zählt
public class Tally {
  int größe;
  //@ ensures größe == \old(größe) + 1;
  void up() { größe += 2; }
}
)";

TEST(TextFiles, JavaWithAContractHasTheSameDefect) {
  const InputFolder folder;
  const ToolRun run =
      expect_same(folder, "Tally.JAVA", kTally, "heapsum check Tally.JAVA --entry up --replay off");
  EXPECT_TRUE(ends(run, 10, "postcondition failure"));
  EXPECT_TRUE(says(run, "größe"));
}

TEST(TextFiles, JavaWithoutAContractMayHaveAByteOrderMarkAndANameBeyondAscii) {
  const InputFolder folder;
  folder.write(
      "Maß.java",
      "\xef\xbb\xbfpublic class Maß {\r int größe;\r int je(int κ) { return größe / κ; } }");
  const ToolRun run = folder.run("heapsum check Maß.java");
  EXPECT_TRUE(ends(run, 10, "Maß.java:3"));
  EXPECT_TRUE(says(run, "größe / κ"));
}

TEST(TextFiles, ASpecificationFileMayHaveAByteOrderMarkAndAnExtensionInCapitals) {
  const InputFolder folder;
  folder.write("Up.java", "public class Up { public static int up(int x) { return x + 2; } }");
  folder.write("Up.JML",
               "\xef\xbb\xbfpublic class Up {\r  //@\u00a0ensures \\result == x + 1;\r"
               "  public static int up(int x);\r}\r");
  EXPECT_TRUE(ends(folder.run("heapsum check Up.java --entry up --replay off"), 10,
                   "postcondition failure"));
}

}  // namespace
}  // namespace heapsum::testing::text_files_test
