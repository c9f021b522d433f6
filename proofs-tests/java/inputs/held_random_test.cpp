// SPDX-License-Identifier: Apache-2.0
// What `check` says that a class keeps true is so on a virtual machine: random classes, random calls, and a look at every object
// whenever other code runs, which may call them again.
#include <map>
#include <random>
#include <string>
#include <vector>

#include <fmt/format.h>
#include <gtest/gtest.h>
#include <nlohmann/json.hpp>

#include <heapsum/projects/targets.hpp>

#include "java/java_tests.hpp"
#include "tool_run.hpp"

namespace heapsum::testing::held_random_test {
namespace {

constexpr int kClasses = 200;

/// A grammar: # and a letter stand for one of its texts. In a class that is called C.
const std::map<char, std::vector<std::string>> kGrammar{
    {'n', {"a", "a", "b", "b", "s", "o.a", "o.b"}},
    {'k', {"0", "0", "1", "1", "2", "3", "4", "-1", "7", "2147483647", "1073741824"}},
    {'v', {"#n", "#n", "#n", "#k", "#k", "p", "#r.length"}},
    {'r', {"xs", "xs", "ys", "o.xs"}},
    {'e',
     {"#v",
      "#v",
      "#k",
      "#k",
      "(#v + #v)",
      "(#v - #v)",
      "(#v + 1)",
      "(#v - 1)",
      "(#v * 2)",
      "(#v * #v)",
      "(#e % #v)",
      "(#e / #v)",
      "(#e & #v)",
      "(#v | #v)",
      "(#v << #k)",
      "(#v >> #k)",
      "(#v >>> #k)",
      "(- #v)",
      "Math.min(#e, #v)",
      "Math.max(#e, #v)",
      "(byte) #e",
      "(char) #v",
      "(#c ? #v : #v)",
      "(int) (#v + 1L)",
      "(int) (#v * 0.5)",
      "xs[#v]"}},
    {'o', {"<", "<", "<=", ">", ">=", "==", "!=", "!="}},
    {'c',
     {"#v #o #v", "#v #o #v", "#n #o #k", "f", "!f", "t == null", "full()", "!full()",
      "o != this"}},
    {'x', {"1", "p", "null", "(p > 0 ? null : (Integer) p)", "list.get(0)", "map.get(p)"}},
    {'s',
     {"#n = #e;",
      "#n = #e;",
      "#n = #e;",
      "if (a #o #v) a++;",
      "if (b #o #v) b--;",
      "if (++a #o #k) a = 0;",
      "if (#c) { #s }",
      "if (#c) { #s } else { #s }",
      "if (#c) return;",
      "if (#c) throw new IllegalStateException();",
      "#s #s",
      "a++; #m a--;",
      "b = #k; #m b = 0;",
      "s = #k; #m s = 0;",
      "f = true; #m t = \"\";",
      "f = false; #m t = null;",
      "t = null; #m f = false;",
      "#r = new int[#e & 7];",
      "#r = #r;",
      "{ int[] z = xs; xs = ys; #m ys = z; }",
      "if (a == xs.length && a < 99) xs = java.util.Arrays.copyOf(xs, 2 * a); xs[a++] = p;",
      "if (!full()) a++;",
      "for (p = 0; p < 3; p++) { #n = #e; }",
      "try { #m #n = #e; } catch (RuntimeException e) { #n = #e; }",
      "switch (p) { case 0: #n = #e; case 1: #n = #e; }",
      "list.add(#x);",
      "map.put(#x, #x);",
      "Calls.spoil(list);",
      "(p > 0 ? list : new java.util.ArrayList<Integer>()).add(#x);",
      "for (var e : map.entrySet()) e.setValue(#x);",
      "set(#e);",
      "Calls.run(this::set);",
      "#m"}},
    {'m',
     {"", "", "", "Calls.other(this);", "xs[p] = 0;", "p = 1 / p;", "#n = #n;", "o.a = #k;",
      "t.length();", "(p > 0 ? this : o).b = #k;", "p = (int) (1L / p);"}},
    {'i', {"", "", "", "#s", "a = #k; b = #k;"}},
    // One statement alone changes c, so that its bounds are tight.
    {'t',
     {"if (c < 3) { #u c++; }", "if (c < 3 && o.c < 3) { c++; #u o.c++; }",
      "if (c == 1) { o.c = 2; #u c++; }", "{ c = 0; #u c = 1; }", "c = p % 3;",
      "Calls.run(this::tight);", "{ c = 5; p = o.c; c = 1; o.c = p; }"}},
    {'u', {"", "Calls.other(this);", "#m"}},
    {'j', {"", "", "", "Calls.other(this);", "Calls.all.add(this); p = 1 / p;"}},
    {'l', {"4", "2", "1", "p & 3", "12"}},
    {'C', {R"(
  private int a, b, c; private static int s = #k; private boolean f; private String t; private int[] xs, ys;
  private final java.util.List<Integer> list = new java.util.ArrayList<>();
  private final java.util.Map<Integer, Integer> map = new java.util.HashMap<>();
  C(int p, C o) { a = 0; b = 0; xs = new int[#l]; ys = new int[#l]; #j c = 1; #i }
  public void one(int p, C o) { #s }
  public void two(int p, C o) { #s }
  public void three(int p, C o) { #t }
  private void tight(int p) { c = p; }
  boolean full() { return a #o xs.length; }
  private void set(int p) { b = p; }
  void reset() { set(0); tight(1); }
  void read() { Object[] all = {t, xs, ys, list, map}; int sum = f ? a : b + c + s; }
)"}}};

constexpr const char* kCalls = R"(
interface Subject<T> { void one(int p, T o); void two(int p, T o); void three(int p, T o); void look(); }
@SuppressWarnings({"rawtypes", "unchecked"}) class Calls {
  static final java.util.Random dice = new java.util.Random(1);
  static final java.util.List<Subject> all = new java.util.ArrayList<>();
  static final int[] FAR = {Integer.MIN_VALUE, Integer.MAX_VALUE, 1 << 30, 200, -70000};
  static int depth;
  static int number() { return dice.nextInt(8) == 0 ? FAR[dice.nextInt(5)] : dice.nextInt(9) - 2; }
  static Subject any() { return all.isEmpty() || dice.nextInt(9) == 0 ? null : all.get(dice.nextInt(all.size())); }
  static void spoil(java.util.List<Integer> list) { list.add(null); }
  static void run(java.util.function.IntConsumer it) { it.accept(number()); }
  static void other(Subject known) {
    if (known != null && !all.contains(known)) all.add(known);
    all.forEach(Subject::look);
    try {
      if (depth++ < 2 && !all.isEmpty())
        switch (dice.nextInt(3)) {
          case 0 -> any().one(number(), any());
          case 1 -> any().two(number(), any());
          default -> any().three(number(), any());
        }
    } catch (RuntimeException goesOn) {}
    depth--;
  }
  static <T extends Subject> void on(java.util.function.BiFunction<Integer, T, T> maker) {
    for (int n = 0; n < 2000; n++) {
      if (n % 50 == 0) all.clear();
      try {
        if (all.size() < 2) all.add(maker.apply(number(), (T) any()));
      } catch (RuntimeException refused) {}
      other(null);
    }
  }
  static void holds(java.util.function.BooleanSupplier fact, String text) {
    try {
      if (fact.getAsBoolean()) return;
    } catch (RuntimeException alsoFalse) {}
    throw new AssertionError(text);
  }
}
)";

std::string derived(const std::string& text, std::mt19937& random) {
  std::string all;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] != '#') {
      all += text[i];
      continue;
    }
    const auto& choices = kGrammar.at(text[++i]);
    all += derived(choices[random() % choices.size()], random);
  }
  return all;
}

/// Each class is in a nest of its own, and looks at the facts that `kept` has of it.
std::string program(const std::vector<std::string>& bodies, const nlohmann::json& kept) {
  std::string classes, reads, runs;
  for (std::size_t i = 0; i < bodies.size(); ++i) {
    std::string look;
    for (const auto& fact : kept.value(fmt::format("N{}$C", i), std::vector<std::string>{}))
      look += fmt::format("Calls.holds(() -> {0}, \"N{1}: {0}\"); ", fact, i);
    classes += fmt::format(
        "class N{} {{ static class C implements Subject<C> {{{}  public void look() {{ {}}} }} "
        "}}\n",
        i, bodies[i], look);
    reads += fmt::format("((N{}.C) null).read(); ", i);
    runs += fmt::format("Calls.<N{0}.C>on(N{0}.C::new); ", i);
  }
  return fmt::format(
      "class All {{ static void read() {{ {} }} public static void main(String[] w) {{ {} }} "
      "}}\n{}{}",
      reads, runs, classes, kCalls);
}

TEST(Held, FactsAreTrueWheneverOtherCodeRuns) {
  HS_NEEDS_JDK();
  std::mt19937 random(static_cast<unsigned>(GTEST_FLAG_GET(random_seed)));
  std::vector<std::string> bodies;
  for (int i = 0; i < kClasses; ++i) bodies.push_back(derived("#C", random));
  const ScratchFolder folder;
  const std::string source = folder.write("All.java", program(bodies, nlohmann::json::object()));
  // `check` lowers only the code that its paths reach, and this needs the facts of every class.
  programs::Wanted wanted;
  wanted.program = source;
  wanted.entry = "read";
  wanted.purpose = programs::Purpose::judge;
  const auto all = programs::targets_of(wanted, "", 0);
  ASSERT_TRUE(all) << all.error();
  nlohmann::json kept;
  for (const auto& fact : java_of(all.value().methods.at(0)).value().grounds.proved)
    if (fact.predicate == "invariant") kept[fact.of].push_back(fact.condition);
  EXPECT_GE(kept.flatten().size(), 8U * kClasses);
  const ToolRun run =
      shell(jdk_tool("java") + " " + folder.write("All.java", program(bodies, kept)));
  const std::size_t at = run.err.find("Error: N");
  EXPECT_EQ(run.exit_code, 0) << run.err
                              << (at == std::string::npos
                                      ? ""
                                      : bodies[std::stoul(run.err.substr(at + 8))]);
}

}  // namespace
}  // namespace heapsum::testing::held_random_test
