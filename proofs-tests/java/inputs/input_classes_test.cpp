// SPDX-License-Identifier: Apache-2.0
// Every command takes the same classes for an input, however the program is given.
#include <string>

#include "../contracts/verdicts.hpp"

namespace heapsum::testing::input_classes_test {
namespace {

TEST(InputClasses, AJdkTypeHasAnOpaqueClassWhereNoUsualOneStandsForTheOthers) {
  HS_NEEDS_JDK();
  const auto found = checked_within_bounds(R"(import java.nio.file.Path;
import java.time.*;
import java.time.temporal.Temporal;
import java.util.*;
class T {
  static String lambdaOpen(Optional<Path> file) { return file == null ? "" : file.map(p -> p.getParent().toString()).orElse(""); }
  static int elementOpen(Path[] all) { return all == null || all.length == 0 || all[0] == null ? 0 : all[0].getNameCount(); }
  static boolean uncalled(Path file) { return file == null; }
  static Object castWrong(Temporal due) { return (LocalDate) due; }
  static void testsWrong(Queue<Integer> q) { assert q == null || q instanceof LinkedList || q instanceof ArrayDeque; }
  static void exactWrong(Map<Integer, Integer> m) { assert m == null || m.getClass() == HashMap.class; }
  static void literalWrong(Set<Integer> s) { assert s == null || HashSet.class.isInstance(s); }
  static int oneTest(List<Integer> l) { return l == null || l instanceof LinkedList ? 0 : l.size(); }
  static boolean iterable(Iterable<Integer> all) { return all != null && all.iterator().hasNext(); }
})");
  expect_named_verdicts(found, 9);
  EXPECT_NE(found.dump().find("a call of java.nio.file.Path.getNameCount"), std::string::npos);
}

TEST(InputClasses, ASetHoldsAnEnumConstantOnce) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.*;
class T {
  enum Metal { GOLD, SILVER }
  private static int golds(Set<Metal> all) { int n = 0; for (Metal m : all) if (m == Metal.GOLD) n++; return n; }
  static void once(Set<Metal> all) { assert all == null || golds(all) <= 1; }
  static void neverWrong(Set<Metal> all) { assert all == null || golds(all) == 0; }
})"),
                        2);
}

TEST(InputClasses, AnyFieldMayHoldAViewUntilItIsAssigned) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.*;
final class T {
  private List<String> tags = new ArrayList<>();
  void freeze() { tags = Collections.unmodifiableList(new ArrayList<>()); }
  boolean none() { return tags.isEmpty(); }
  void thawed() { tags = new ArrayList<>(); tags.add("a"); }
})"),
                        3);
}

TEST(InputClasses, FinalFieldsFormNoCycleButOtherFieldsDo) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(class T {
  private final T parent;
  private T movedTo;
  T(T parent) { this.parent = parent; }
  void move(T target) { movedTo = target; }
  T root() { assert parent != this; return parent == null ? this : parent.root(); }
  T currentWrong() { return parent == null || parent.movedTo == null ? this : parent.movedTo.currentWrong(); }
})"),
                        3);
}

TEST(InputClasses, AnEndlessRecursionGetsElementsOfTheirDeclaredType) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.*;
class T {
  ArrayList<String> tags;
  T next;
  int depthWrong() { return tags == null || next == null || tags.isEmpty() || tags.get(0) == null ? 0 : 1 + next.depthWrong(); }
})"),
                        1);
}

TEST(InputClasses, ALinkedMapHasTheOrderThatItsConstructorGaveIt) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.*;
class T {
  private final Map<Integer, Integer> inserted = new LinkedHashMap<>(), used = new LinkedHashMap<>(4, 1, true);
  void look() { for (Integer key : inserted.keySet()) inserted.get(key); }
  void lookWrong() { for (Integer key : used.keySet()) used.get(key); }
})"),
                        2);
}

TEST(InputClasses, TheCaseInsensitiveOrderEquatesKeys) {
  HS_NEEDS_JDK();
  expect_named_verdicts(checked_within_bounds(R"(import java.util.*;
class T {
  private static int size(String a, String b) {
    Set<String> all = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
    all.add(a);
    all.add(b);
    return all.size();
  }
  static void equal() { assert size("Host", "host") == 1; }
  static void equalWrong() { assert size("Host", "ghost") == 1; }
})"),
                        2);
}

TEST(InputClasses, ATestPassesNoObjectThatTheTypeArgumentsExclude) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const Made tests = made(folder.write("T.java", R"(public class T {
  public interface Sink<E> { int take(E e); int refuse(E e); }
  public static class Words implements Sink<String> {
    public int take(String s) { return 1; }
    public int refuse(String s) { return 0; }
  }
  public static int send(Sink<Integer> sink, int n) { return sink == null ? 0 : sink.take(n); }
})"),
                          folder, {"--entry", "send", "--max-work", "1000000"});
  EXPECT_GT(tests.passed, 0) << tests.run.out;
  EXPECT_FALSE(says(tests.run, "DefectTest")) << tests.run.out;
}

TEST(InputClasses, ATestSetsAPublicFieldOfAPrivateType) {
  HS_NEEDS_JUNIT();
  const ScratchFolder folder;
  const Made tests = made(folder.write("T.java", R"(public class T {
  private static class Hidden {}
  public Hidden open;
  private Hidden closed;
  public void setClosed(Hidden closed) { this.closed = closed; }
  public int count() { return open == null ? 0 : closed == null ? 1 : 2; }
})"),
                          folder, {"--entry", "count", "--cover", "paths"});
  EXPECT_EQ(tests.passed, 3) << tests.run.out;
}

TEST(InputClasses, AnInnerLoopStartsItsCountAnew) {
  HS_NEEDS_JDK();
  const ScratchFolder folder;
  const ToolRun run = heapsum({"run", folder.write("T.java", R"(class T {
  static int pairs(int[] a) { int n = 0; for (int x : a) for (int y : a) n++; return n; }
})"),
                               "--entry", "pairs", "-q"});
  EXPECT_TRUE(says(run, "5 complete paths")) << run.out;  // null, and the lengths 0 to 3
  EXPECT_FALSE(says(run, "--unwind")) << run.out;
}

}  // namespace
}  // namespace heapsum::testing::input_classes_test
