// SPDX-License-Identifier: Apache-2.0
// Contracts in .jml files, of classes without source: the class is held to them, and so are its callers.
#include <filesystem>
#include <fstream>
#include <map>
#include <string>

#include <fmt/format.h>

#include "java/java_tests.hpp"

namespace heapsum::testing::specifications_test {
namespace {

using Json = nlohmann::json;
using Told = std::map<std::string, std::string>;

constexpr const char* kCode = R"(package p;
public final class Bag<T> {
  private static final class Cell { Object item; Cell next; int seen; }
  private Cell first;
  private int size;
  private final long limit;
  public Bag(long limit) { this.limit = limit; }
  public void add(T item) { Cell c = new Cell(); c.item = item; c.next = first; first = c; size++; }
  public void drop() { if (first != null) first = first.next; }
  public void touch() { if (first != null) first.seen++; }
  public void poke() { touch(); size = 0; }
  public int size() { java.util.function.IntSupplier s = () -> size; return s.getAsInt(); }
  public int seen() { return first == null ? 0 : first.seen; }
})";

constexpr const char* kContracts = R"(package p;
public final class Bag<T> {
  private /*@ nullable @*/ Cell first;
  private int size;
  //@ invariant size >= 0;
  //@ ensures size == 0 && this.limit == limit;
  public Bag(long limit);
  //@ requires size < 100;
  //@ assignable first, size;
  //@ ensures size == \old(size) + 1 && isFirst(item);
  public void add(T item);
  //@ requires size > 0;
  //@ ensures size == \old(size) - 1;
  public void drop();
  //@ assignable \all_objects(Cell);
  public void touch();
  //@ assignable \all_objects(Cell);
  public void poke();
  //@ ensures \result == size;
  public /*@ pure @*/ int size();
  /*@ pure @*/ boolean isFirst(T item) { return first != null && first.item == item; }
})";

constexpr const char* kCaller = R"(import p.Bag;
class Caller {
  static void careful(Bag<Object> b) { if (b.size() < 9) { b.add(b); assert b.size() > 0; } }
  static void careless(Bag<Object> b) { b.add(b); }
  static void blind(Bag<Object> b) { int n = b.size(); b.touch(); assert b.size() == n; }
  static void looks(Bag<Object> b) { int n = b.seen(); b.touch(); assert b.seen() == n; }
  static /*@ pure @*/ void harmless(Bag<Object> b) { b.touch(); }
})";

/// By method: its first defect, which a virtual machine has met too; else its verdict.
Told told(const ToolRun& run) {
  const Json found = Json::parse(run.out, nullptr, false);
  if (found.is_discarded()) return {{"", run.err}};
  Told all;
  for (const Json& d : found["defects"]) {
    EXPECT_TRUE(d["replayed_on"].get<std::string>().ends_with("and a Java virtual machine")) << d;
    all.emplace(d["entry"],
                fmt::format("{} {}:{}", d["kind"].get<std::string>(),
                            d["where"]["file"].get<std::string>(), d["where"]["line"].get<int>()));
  }
  for (const Json& m : found["methods"]) all.emplace(m["entry"], m["verdict"]);
  return all;
}

class Specifications : public ::testing::Test {
 protected:
  void SetUp() override {
    HS_NEEDS_JDK();
    write("source/Bag.java", kCode);
    write("lib/p/Bag.jml", kContracts);
    write("Caller.java", kCaller);
    ASSERT_EQ(there(jdk_tool("javac") + " -g:none -d classes source/Bag.java && " +
                    jdk_tool("jar") + " cf lib/bag.jar -C classes p")
                  .exit_code,
              0);
  }
  void write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories(std::filesystem::path(folder_.path(name)).parent_path());
    std::ofstream(folder_.path(name)) << text;
  }
  [[nodiscard]] ToolRun there(const std::string& line) const {
    return shell(fmt::format("cd {} && {}", folder_.path(""), line));
  }
  [[nodiscard]] ToolRun check(const std::string& words) const {
    return there("heapsum check -cp lib/bag.jar --report json " + words);
  }

 private:
  ScratchFolder folder_;
};

TEST_F(Specifications, AClassOfAJarIsHeldToThem) {
  const ToolRun run = check("p.Bag");
  EXPECT_EQ(told(run), (Told{{"Bag.Bag", "safe"},
                             {"Bag.add", "safe"},
                             {"Bag.drop", "postcondition failure Bag.jml:13"},
                             {"Bag.touch", "safe"},
                             {"Bag.poke", "frame failure Bag.jml:17"},
                             {"Bag.size", "safe"},
                             {"p.Bag.seen", "inconclusive"}}));
  EXPECT_TRUE(says(run, "Bag.jml does not declare it"));
  EXPECT_EQ(check("p.Bag --entry drop --contracts ignored").exit_code, 0);
}

TEST_F(Specifications, CallersOweWhatIsRequiredByCodeAndByContract) {
  Told right{{"Caller.careful", "safe"},
             {"Caller.careless", "precondition failure Caller.java:4"},
             {"Caller.blind", "safe"},
             {"Caller.looks", "assertion failure Caller.java:6"},
             {"Caller.harmless", "frame failure Caller.java:7"}};
  EXPECT_EQ(told(check("Caller.java")), right);
  // The contract of touch does not say which cell it changes, nor that there is one.
  right["Caller.looks"] = right["Caller.harmless"] = "inconclusive";
  const ToolRun modular = check("Caller.java --modular");
  EXPECT_EQ(told(modular), right);
  EXPECT_TRUE(says(modular, "a read of a p.Bag$Cell"));
}

TEST_F(Specifications, WhatTheClassHasNotIsAnErrorAtItsPlace) {
  const Told wrong{{"void clear();", "3:6: error: class p.Bag declares no method clear"},
                   {"long size();", "3:6: error: class p.Bag declares no method size"},
                   {"static int size();", "3:12: error: class p.Bag declares size not static"},
                   {"Bag(int n);", "3:1: error: class p.Bag has no constructor"},
                   {"int size() { return 0; }", "3:13: error: class p.Bag has a method size"},
                   {"int count;", "3:5: error: cannot find symbol"},
                   {"/*@ requires size; @*/ void drop();", "3:14: error: incompatible types"},
                   {"/*@ requires seen() > 0; @*/ int seen();",
                    "3:14: error: a clause calls 'seen', which is not pure"}};
  for (const auto& [member, message] : wrong) {
    write("lib/p/Bag.jml", "package p;\nclass Bag<T> {\n" + member + "\n}\n");
    const ToolRun run = check("p.Bag");
    EXPECT_EQ(run.exit_code, 2) << member;
    EXPECT_TRUE(says(run, "lib/p/Bag.jml:" + message)) << run.err;
  }
}

TEST_F(Specifications, AFalsePromiseOfTheRuntimeIsReplayed) {
  write("lib/java/util/BitSet.jml",
        "package java.util;\nclass BitSet {\n//@ ensures \\result;\n/*@ pure @*/ boolean "
        "isEmpty();\n}");
  EXPECT_EQ(told(check("java.util.BitSet --entry isEmpty")),
            (Told{{"BitSet.isEmpty", "postcondition failure BitSet.jml:3"}}));
}

TEST(TreeMapsContracts, HoldOfItsCodeAndProveACaller) {
  HS_NEEDS_JDK();
  const std::string check = "heapsum check --k 2 --unwind 5 --accept k,unwind,arrays --timeout 0 ";
  for (const char* what : {"java.util.TreeMap -cp examples/specifications --entry put",
                           "java.util.TreeMap -cp examples/specifications --entry size",
                           "examples/specifications/Seats.java --modular"}) {
    const ToolRun run = shell(check + what);
    EXPECT_EQ(run.exit_code, 0) << run.out << run.err;
  }
}

// ---- stubs that answer by contract, and tests whose oracle it is

TEST_F(Specifications, AStubAnswersAsItsInterfacePromises) {
  write("T.java", R"(class T {
    interface Clock {
      //@ ensures \result >= 0;
      /*@ pure @*/ long now(double zone);
      //@ requires by > 0;
      void tick(int by);
      //@ exceptional_behavior signals_only IllegalStateException;
      void jam();
    }
    static /*@ pure @*/ void promised(Clock c) { assert c.now(1) >= 0 && c.now(1) == c.now(1); }
    static void more(Clock c) { assert c.now(1) > 0; }
    static void elsewhere(Clock c) { assert c.now(1) == c.now(2); }
    static void another(Clock c, Clock d) { assert c.now(1) == d.now(1); }
    static void later(Clock c) { long t = c.now(1); c.tick(1); assert c.now(1) == t; }
    static void backwards(Clock c) { c.tick(-1); }
    static void jammed(Clock c) { c.jam(); assert false; }
  })");
  const ToolRun run = check("T.java");
  EXPECT_EQ(told(run), (Told{{"T.promised", "inconclusive"},
                             {"T.more", "assertion failure T.java:11"},
                             {"T.elsewhere", "assertion failure T.java:12"},
                             {"T.another", "assertion failure T.java:13"},
                             {"T.later", "assertion failure T.java:14"},
                             {"T.backwards", "precondition failure T.java:15"},
                             {"T.jammed", "inconclusive"}}));
  EXPECT_TRUE(Json::parse(run.out)["unconfirmed"].empty());
}

TEST_F(Specifications, TestsOfAContractOutliveAChangeThatKeepsIt) {
  HS_NEEDS_JUNIT();
  const auto with_body = [&](const std::string& body) {
    write("T.java",
          "class T { int n, m;\n//@ requires 0 < n && n < 9;\n//@ assignable n;\n//@ ensures n > "
          "\\old(n);\nvoid up() { " +
              body + " } }");
  };
  with_body("if (n > 4) n++; else n += 2;");
  ASSERT_TRUE(says(there("heapsum testgen T.java --oracle contract"), "2 compiled, 2 passed"));
  const std::string path = "-cp heapsum-tests/woven:heapsum-tests:/usr/share/java/junit4.jar";
  ASSERT_EQ(there("javac " + path + " heapsum-tests/*.java").exit_code, 0);
  const auto tested = [&](const std::string& body, const char* option) {
    with_body(body);
    return there(fmt::format("heapsum weave T.java && java {} {} org.junit.runner.JUnitCore TTest",
                             option, path));
  };
  EXPECT_TRUE(says(tested("n *= 3;", "-ea"), "OK (2 tests)"));
  EXPECT_TRUE(says(tested("n--;", "-ea"), "up$contract(T.java:4)"));
  EXPECT_TRUE(says(tested("m = ++n;", "-ea"), "up$contract(T.java:3)"));
  EXPECT_TRUE(says(tested("n--;", "-da"), "contracts need java -ea"));
  EXPECT_EQ(there("heapsum weave source/Bag.java").exit_code, 2);
}

TEST(ContractsAsOracle, GiveTestsThatPassWithMocksAndFrames) {
  HS_NEEDS_JUNIT();
  for (const std::string name : {"Ordered", "NumberStack"}) {
    const ScratchFolder folder;
    expect_all_pass(made("examples/contracts/" + name + ".java", folder, {"--oracle", "contract"}));
  }
}

}  // namespace
}  // namespace heapsum::testing::specifications_test
