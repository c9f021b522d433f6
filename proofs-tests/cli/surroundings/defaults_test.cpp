// SPDX-License-Identifier: Apache-2.0
// What a command decides without further options: the work of a proof, the scope of a stub, own arrays, and the entries.
#include <set>

#include "cases.hpp"

namespace heapsum::testing::defaults_test {
namespace {

using nlohmann::json;
using PlainCommand = CopiedCases;

TEST_F(PlainCommand, ProvesWithLittleWorkOrSaysThatTheProofRanOut) {
  write("t.javalite", R"((((class N ([N left] [N right] [int key]) ((N add [N n] [int key]
    (if (n = null) (new N) else (begin
      (if (key < (n $ key)) (n $ left := (this @ add (n $ left) key)) else (n $ right := (this @ add (n $ right) key))) n)))))) (N add)))");
  expect("heapsum check t.javalite --max-work 2000", 0, "by induction on 1 recursion");
  write("T.java",
        "class T { static void m(java.util.List<String> all) {\n"
        "if (all != null) for (String s : all) if (s != null) s.trim(); } }");
  expect("heapsum check T.java --entry m --max-work 1000", 5,
         "a proof ran out of work; a higher --max-work");
}

TEST_F(PlainCommand, CountsInputsWithoutAStubUnlessItIsBounded) {
  write("T.java",
        "class T { interface Dial { int read(); } Dial dial; int n;\n"
        "int m() { return dial == null ? 6 / n : dial.read(); } }");
  const std::string prob = "heapsum prob T.java --entry m --range n=0..3 --scope ";
  for (const std::string scope : {"T=1", "'*=1'"}) {
    expect(prob + scope, 5, "1/4");
    expect(prob + scope, 5, "inputs have no object of the generated class");
  }
  expect(prob + "'*=1' --range '*=0..1' | grep -c 'generated class'", 1, "0");
  expect("heapsum prob T.java --entry m --scope T=1", 1, "T.n is a number without a range");
}

TEST_F(PlainCommand, AcceptsTheBoundOnItsOwnCopyOfAnArrayButNotOnThatOfACollection) {
  write("T.java", R"(import java.util.*;
class T {
  static Object ints(int n) { return n < 0 ? null : Arrays.copyOf(new int[1], n); }
  static Object range(int n) { return n < 1 ? null : Arrays.copyOfRange(new long[2], 1, n); }
  static Object strings(int n) { return n < 0 ? null : Arrays.copyOf(new String[1], n); }
  static Object both(int n) {
    if (n < 100) return n < 0 ? null : Arrays.copyOf(new Object[1], n);
    if (n < 1000) new ArrayList<String>(1).ensureCapacity(n);
    return null;
  }
})");
  const std::string check =
      "bounded check T.java --accept k,unwind,arrays --bounds fixed --induction off --replay off "
      "--entry ";
  for (const char* entry : {"ints", "range", "strings"})
    expect(check + entry, 0, "safe within bounds");
  expect(check + "both", 5, "an array that a library allocates");
}

TEST_F(PlainCommand, ChecksALambdaAloneOnlyIfCallersCanGetIt) {
  const json found = json::parse(run("heapsum check Idioms.java -j 1 --max-work 500000 --bounds "
                                     "fixed --induction off --replay off --report json")
                                     .out);
  std::set<std::string> hidden;
  for (const json& m : found.at("methods"))
    if (const std::string entry = m.at("entry");
        entry.contains('$') || m.at("verdict") == "violation")
      hidden.insert(entry.substr(0, entry.rfind('$')));
  std::set<std::string> given;
  for (const std::string how : {"Itself", "Helper", "Element", "Comparator", "Stream", "Sorted"})
    given.insert("Idioms.lambda$gives" + how);
  EXPECT_EQ(hidden, given);
}

}  // namespace
}  // namespace heapsum::testing::defaults_test
