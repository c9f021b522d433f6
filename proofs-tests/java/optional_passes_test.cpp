// SPDX-License-Identifier: Apache-2.0
// Each optional pass of check and scan gives a result that the other passes do not (CONTRIBUTING.md).
#include <algorithm>
#include <string>
#include <vector>

#include <fmt/format.h>

#include "../cli/reading/folder.hpp"
#include "java/java_tests.hpp"

namespace heapsum::testing::optional_passes_test {
namespace {

struct Case {
  std::string pass;
  const char* options;
  int exit_code;
  const char* words;
  std::string source;
  const char* file = "A.java";  // without a source, it is one of the repository
};

void PrintTo(const Case& c, std::ostream* out) { *out << c.pass; }

class OptionalPass : public ::testing::TestWithParam<Case> {};

TEST_P(OptionalPass, GivesAResultThatIsLostWithoutIt) {
  HS_NEEDS_JDK();
  const Case& c = GetParam();
  InputFolder folder;
  if (!c.source.empty()) folder.write(c.file, c.source);
  const std::string target = c.source.empty() ? (root() / c.file).string() : c.file;
  const auto run = [&](const std::string& setting) {
    return folder.run(
        fmt::format("unset HEAPSUM_SECOND_OPINION; {} heapsum {} '{}' -j 1 --timeout 0 {}", setting,
                    c.pass.substr(0, c.pass.find(':')), target, c.options));
  };
  EXPECT_TRUE(ends(run(""), c.exit_code, c.words));
  const ToolRun reduced = run("HEAPSUM_WITHOUT=" + c.pass);
  EXPECT_FALSE(says(reduced, c.words)) << reduced.out;
  EXPECT_NE(reduced.err.find(c.pass + " is left out"), std::string::npos) << reduced.err;
}

// clang-format off
const std::vector<Case> kNeeding = {
    {"check:quick-proofs", "--max-work 2000000", 10, "error: uncaught exception UnsupportedOperationException", R"(
import java.util.*;

public final class AsListInSingleton {
  public static final AsListInSingleton INSTANCE = new AsListInSingleton();
  private List<Integer> held = new ArrayList<>();
  private final Map<Integer, Integer> table = new HashMap<>();

  public void store(int a, int b) { table.put(a, b); held = Arrays.asList(a, b); }

  private AsListInSingleton() {}

  public static int half(int n) { return n / 2; }

  public List<Integer> all() { return held; }

  public boolean isUnused() { List<Integer> all = held; return all == null || all.isEmpty(); }

  public boolean has(int a) { List<Integer> all = held; return all != null && all.contains(a); }

  public int present() {
    List<Integer> all = held;
    int n = 0;
    if (all != null) for (Integer one : all) if (one != null) n++;
    return n;
  }

  public void append(int a) { List<Integer> all = held; if (all != null) all.add(a); }
})", "AsListInSingleton.java"},
    {"check:seeded-calls", "--max-work 1000000", 10, "\nviolation\n", R"(
public class A { private final java.util.zip.CRC32 sum = new java.util.zip.CRC32(); private int n;
  public void add(int b) { sum.update(b); n++; }
  public int check() { if (sum.getValue() != 0 && n == 3) throw new AssertionError(); return n; } })"},
    {"check:early-stop", "--max-work 1000000", 10, "it was explored only briefly", R"(
public class A { public static void f(double x) { if (!(x > 1 && x < 1e6)) return; double r = x; for (int i = 0; i < 6; i++) r = (r + x / r) / 2; assert Math.abs(r * r - x) < 1e-3 * x; } })"},
    {"check:free-lengths", "--max-work 500000", 0, "\nsafe\n", R"(
class A {
  static void underlined(String s) {
    if (s == null || s.length() > 3) return;
    String t = s.replace(' ', '_');
    assert t.indexOf(' ') < 0 && t.length() == s.length();
  }
})"},
    {"check:induction", "--max-work 1000000", 0, "\nsafe\n", R"(
public class A { //@ requires n >= 0;
//@ ensures \result == n;
public static int f(int n) { int i = 0; while (i < n) i++; return i; } })"},
    {"check:trees", "--assume-method valid --keeps --k 2 --unwind 2", 0, "\nsafe\n", R"(
public class A { private static final class Node { int key; Node left, right; } private Node root;
 boolean valid() { return within(root, Long.MIN_VALUE, Long.MAX_VALUE); }
 private static boolean within(Node n, long low, long high) { return n == null || low < n.key && n.key < high && within(n.left, low, n.key) && within(n.right, n.key, high); }
 public void dropRoot() { if (root != null) root = root.left; } })"},
    {"check:positions", "--keeps --k 2 --unwind 2", 0, "\nsafe\n", R"(
public class A { private static final class Node { Node next; } private Node first, last;
 boolean valid() { Node end = null; for (Node at = first; at != null; at = at.next) end = at; return end == last; }
 public void add() { Node n = new Node(); if (last == null) first = n; else last.next = n; last = n; } })"},
    {"check:full-prover", "--max-work 1000000", 0, "\nsafe\n", R"(
import java.util.*;
public class A { public static int f(List<String> all) { int n = 0; if (all != null) for (String s : all) if (s != null && !s.isEmpty() && s.charAt(0) == 'a') n++; return n; } })"},
    {"check:sampled-inputs", "--k 2 --max-work 1000000", 10, "\nviolation\n", R"(
public class A { public static void f(int b) { java.util.zip.CRC32 c = new java.util.zip.CRC32(); c.update(b); assert c.getValue() % 3 != 0; } })"},
    {"check:lowest-bounds", "--unwind 40 --scope '*=4' -v --max-work 500000", 10, "BalancedKeys.java:35: error", "", "examples/model/BalancedKeys.java"},
    {"check:literal-lengths", "--second-opinion off --max-work 1000000", 10, "division by zero", R"(
public class A { public static int f(String s) { if (s == null) return 0; int n = 0; for (char c : s.toCharArray()) if (c == '-') n++; return s.equals("content-security-policy") ? 1 / (n - 2) : 0; } })"},
    {"check:higher-bounds", "--second-opinion off --max-work 1000000", 10, "\nviolation\n", R"(
public class A { public static void f(int[] a) { if (a == null) return; int s = 0; for (int x : a) if (x == 77 + s) s++; assert s < 6; } })"},
    {"check:scan-of-suspects", "--fail-on bug --max-work 1000000", 10, "\nviolation\n", R"(
public class A { private int mode; public void set(int key) { if (key * 31 + 7 == 992221) mode = 1; } public int get() { return 10 / (1 - mode); } })"},
    {"check:states", "--fail-on bug --accept calls --max-work 1000000", 0, "passed: 1 defect is excused", R"(
public final class A { private static final class Node { Node next; } private Node top; private int size;
 public void push() { Node n = new Node(); n.next = top; top = n; size++; }
 public void pop() { if (size > 0) { top = top.next; size--; } } })"},
    {"check:last-walks", "--keeps --k 2 --unwind 2", 10, "calls reach it", R"(
public final class A { private static final class Node { Node next; } private Node top; private int size, pops;
 boolean valid() { int n = 0; for (Node at = top; at != null; at = at.next) n++; return n == size; }
 public void push() { Node n = new Node(); n.next = top; top = n; size++; }
 public void pop() { if (top == null) return; top = top.next; pops++; if (size != 37 || pops != 9) size--; } })"},
    {"check:kept-states", "--keeps --k 2 --unwind 2", 5, "No sequence of public calls fails or breaks A.valid", R"(
public final class A { private static final class Node { Node next; } private Node top; private int size;
 boolean valid() { int n = 0; for (Node at = top; at != null; at = at.next) n++; return n == size; }
 public void push(int times) { for (int i = 0; i < times && i < 2; i++) { Node n = new Node(); n.next = top; top = n; size++; } } })"},
    {"check:contents", "--contents --k 2 --unwind 2", 0, "it returns whether key is there", R"(
public final class A { private static final class Node { int key; Node left, right; } private Node root;
 boolean valid() { return sorted(root, Long.MIN_VALUE, Long.MAX_VALUE); }
 private static boolean sorted(Node n, long a, long b) { return n == null || a < n.key && n.key < b && sorted(n.left, a, n.key) && sorted(n.right, n.key, b); }
 public boolean contains(int key) { Node n = root; while (n != null && n.key != key) n = key < n.key ? n.left : n.right; return n != null; } })"},
    {"check:laws", "--keeps", 0, "container law", R"(
public final class A { private int last; boolean valid() { return last >= 0; }
 public void add(int n) { if (n > 0) last = n; } public boolean contains(int n) { return n == last; } })"},
    {"scan:concrete-drivers", "--max-work 1000000", 10, "\n1 bug\n", R"(
public class A { public static int f(int b) { int[] t = new int[2]; return t[new java.util.Scanner("" + b).next().length()]; } })"},
    {"scan:symbolic-drivers", "--max-work 1000000", 10, "\n1 bug\n", R"(
public class A { public static int f(int a) { int[] t = new int[2]; return (a ^ a >>> 7) * 0x2545f491 == 992221 ? t[2] : 0; } })"},
    {"scan:prefixed-drivers", "--max-work 2000000", 10, "\n1 bug\n", R"(
public class A {
  public A(String day) {
    int dashes = 0, digits = 0;
    for (char c : day.toCharArray()) if (c == '-') dashes++; else if (c <= '9') digits++;
    if (dashes != 2 || digits != 8) throw new IllegalArgumentException();
  }
  public void open(int code) { assert code - 1234567 != 7654321; }
})"},
    {"scan:symbolic-inputs", "--fail-on state --max-work 1000000", 10, ": unreached state: ", R"(
public final class A { private static final class Node { Node next; } private Node top; private int size;
 public void push() { Node n = new Node(); n.next = top; top = n; size++; }
 public void pop() { if (size > 0) { top = top.next; size--; } } })"},
    {"scan:laws", "--fail-on law --max-work 1000000", 10, ": broken law: ", R"(
public class A { private final int a, b; public A(int a, int b) { this.a = a; this.b = b; }
 @Override public boolean equals(Object o) { return o instanceof A l && l.a == a; } @Override public int hashCode() { return b; } })"},
    {"scan:walks", "--max-work 1000000", 10, "\n1 bug\n", R"(
public class A { private int level, tides; private boolean isHigh;
  public void up() { if (++level == 7) isHigh = true; }
  public void down() { if (level > 0 && --level == 0 && isHigh) { isHigh = false; tides++; } }
  public int get() { int[] t = new int[2]; return t[tides]; } })"},
    {"scan:states", "--max-work 1000000", 10, "\n1 bug\n", R"(
public final class A { private static final class Node { int key; Node next; } private Node top;
 public void push(int key) { Node n = new Node(); n.key = key; n.next = top; top = n; }
 public int f() { int n = 0; for (Node at = top; at != null && at.next != null && at.key == 31 * at.next.key + 977; at = at.next) n++; return 1 / (4 - n); } })"},
};
// clang-format on
INSTANTIATE_TEST_SUITE_P(Passes, OptionalPass, ::testing::ValuesIn(kNeeding), [](const auto& one) {
  std::string name = one.param.pass;
  std::ranges::replace_if(
      name, [](char c) { return c == ':' || c == '-'; }, '_');
  return name;
});

}  // namespace
}  // namespace heapsum::testing::optional_passes_test
