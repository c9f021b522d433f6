// SPDX-License-Identifier: Apache-2.0
// No option replaces a source or class of the user's, and no compiler runs code of the user's.
#include <fmt/format.h>

#include "cases.hpp"

namespace heapsum::testing::users_files_test {
namespace {

class UsersFiles : public CopiedCases {
 public:
  void SetUp() override {
    CopiedCases::SetUp();
    write("Half.java",
          "public class Half {\n//@ requires n > 0;\nstatic int of(int n) { return 8 / n; } }");
    write("Plain.java", "public class Plain { static int of(int n) { return n / 2; } }");
    write("p.javalite",
          "(((class Cell ([int n]) ((bool positive (0 < (this $ n)))))) (Cell positive))");
    write("bad.javalite",
          "(((class Cell ([Cell next]) ((Cell second ((this $ next) $ next))))) (Cell second))");
  }
};

TEST_F(UsersFiles, EachOptionThatWritesAFileLeavesASourceUnchanged) {
  write("Mine.java", "class Mine { }\n");
  write("mine.javalite", "; mine\n(((class Mine () ((int one 1)))) (Mine one))\n");
  expect("javac -d classes Plain.java && cksum Mine.java mine.javalite > sums", 0);
  std::vector<std::string> lines{"check p.javalite --report json=@",
                                 "check classes --write-baseline @",
                                 "scan classes --report sarif=@",
                                 "scan classes --write-baseline @",
                                 "run p.javalite --report dot=@",
                                 "diff p.javalite --certificate @",
                                 "diff --random 1 -o @",
                                 "compare p.javalite --plot @",
                                 "equiv p.javalite p.javalite -o @",
                                 "lower classes/Plain.class --entry of -o @",
                                 "contract classes/Plain.class -o @",
                                 "show classes/Plain.class -o @",
                                 "enumerate p.javalite --assume-method Cell.positive -o @",
                                 "man -o @",
                                 "completion bash -o @"};
  for (const char* command :
       {"run", "check", "view", "diff", "compare", "effects", "prob", "sample"})
    lines.push_back(std::string(command) + " p.javalite -o @");
  for (const std::string& line : lines)
    for (const char* source : {"Mine.java", "mine.javalite"})
      expect("heapsum " + std::string(line).replace(line.find('@'), 1, source), 1,
             !line.contains("--plot") ? "replaces no source" : "");
  expect("heapsum run p.javalite --checkpoint Mine.java", 2, "another kind of file");
  expect("mkdir d; ln -s ../Mine.java d/defect-1.dot; heapsum check bad.javalite --dot d", 10,
         "replaces no source");
  expect("cksum Mine.java mine.javalite | cmp - sums", 0);
}

TEST_F(UsersFiles, AFolderOfOutputsKeepsTheUsersClassesAndSources) {
  write("lib/heapsum/Any.java", "package heapsum; public class Any { }\n");
  expect("javac -d classes Half.java && cksum classes/* lib/heapsum/* > sums", 0);
  expect("heapsum weave Half.java -o classes", 1, "replaces no source or class");
  expect("heapsum java-library lib", 1, "replaces no source or class");
  expect("cksum classes/* lib/heapsum/* | cmp - sums", 0);
  expect(
      "heapsum weave Half.java -o woven && javac -d woven Half.java; heapsum weave Half.java -o "
      "woven",
      1, "woven/Half.class");
}

TEST_F(UsersFiles, ABaselineOrCertificateReplacesOnlyItsOwnKindOrAnEmptyFile) {
  const std::string baseline = "heapsum check Plain.java --replay off --write-baseline ";
  const std::string certificate = "heapsum diff p.javalite --certificate ";
  write("notes.txt", "mine\n");
  expect(baseline + "notes.txt", 1, "another kind");
  expect(certificate + "notes.txt", 1, "another kind");
  expect("touch known proof; " + baseline + "known && " + certificate + "proof", 0);
  expect(baseline + "proof", 1, "another kind");
  expect(certificate + "known", 1, "another kind");
  expect(baseline + "known --baseline known && " + certificate + "proof", 0);
  expect("sed -i '2i <<<<<<< ours' known; " + baseline + "known && ! grep ours known", 0);
  expect(baseline + "/dev/stdout >> notes.txt && " + certificate + "/dev/null && head -1 notes.txt",
         0, "mine");
  expect(certificate + "/dev/stdout | cat", 0, "heapsum certificate");
}

TEST_F(UsersFiles, EachOptionReplacesItsOwnEarlierOutput) {
  for (const std::string line :
       {"lower Plain.java --entry of -o of.javalite", "contract Plain.java -o found.jml",
        "weave Half.java -o woven", "java-library lib", "run p.javalite -o paths.txt"})
    expect(fmt::format("heapsum {0} && heapsum {0}", line), 0);
  expect("heapsum run p.javalite -o of.javalite", 1, "replaces no source");
}

TEST_F(UsersFiles, NoCompilerLoadsAPlugInFromTheClassPath) {
  write("Loud.java", R"(import com.sun.source.util.*;
public class Loud implements Plugin {
  public Loud() { throw new IllegalStateException("the plug-in has run"); }
  public String getName() { return "Loud"; }
  public void init(JavacTask task, String... args) { }
})");
  write("plugged/META-INF/services/com.sun.source.util.Plugin", "Loud\n");
  write("specs/Plain.jml",
        "public class Plain {\n//@ ensures \\result <= n || n < 0;\nstatic int of(int n); }");
  write("project/Plain.java", "public class Plain { static int of(int n) { return n / 2; } }");
  expect(
      "javac -d plugged Loud.java && jar cf plugged.jar -C plugged . && javac -d classes "
      "Plain.java",
      0);
  for (const std::string line :
       {"check Plain.java -cp plugged --replay off", "check Half.java -cp plugged.jar --replay off",
        "scan project -cp plugged.jar --replay off",
        "check Plain -cp classes:specs:plugged --replay off",
        "equiv Plain.java project/Plain.java -cp plugged --replay off"})
    expect("bounded " + line, 0);
  expect("bounded testgen Plain.java -cp plugged", 0, "passed");
}

}  // namespace
}  // namespace heapsum::testing::users_files_test
