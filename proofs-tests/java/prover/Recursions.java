// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.*;

/** The public methods whose names end in Wrong fail for the argument 90, and the others for none. */
public class Recursions {
  static final class Node {
    Node next;
    String text;
    int value;
  }

  private Recursions() {}

  private static int count(int n) { return n == 0 ? 0 : 1 + count(n - 1); }
  public static void result(int n) { if (n >= 0 && n < 900) assert count(n) == n; }
  public static void resultWrong(int n) { if (n >= 0 && n < 900) assert count(n) < 90; }
  public static void depthWrong(int n) { if (n >= 0 && n < 900) count(n * 100_000); }
  public static void negativeWrong(int n) { if (n >= 0 && n < 900) count(89 - n); }
  public static void caughtOverflowWrong(int n) {
    try {
      count(-n);
    } catch (StackOverflowError e) {
      assert false;
    }
  }

  public static int halves(int n) { return n == 0 ? 0 : 1 + halves(n / 2); }
  public static int halvesWrong(int n) { return n == 0 ? 0 : 1 + halvesWrong(-Math.abs(n) >> 1); }

  private static void seesaw(int a, int b) {
    if (a < 0 || a > 99 || b < 0 || b > 99) return;
    if (a > b) seesaw(a - 1, b + 1);
    else seesaw(a + 1, b - 1);
  }
  public static void twoMeasuresWrong(int n) { seesaw(n, 0); }

  public static boolean even(int n) { return n <= 0 || n > 500 || odd(n - 1); }
  private static boolean odd(int n) { return n != 0 && even(n - 1); }

  private static int find(int[] all, int key, int low, int high) {
    if (low > high) return -1;
    int middle = low + (high - low) / 2;
    if (all[middle] == key) return middle;
    return all[middle] < key ? find(all, key, middle + 1, high) : find(all, key, low, middle - 1);
  }
  public static int search(int[] all, int key) {
    int at = all == null ? -1 : find(all, key, 0, all.length - 1);
    return at < 0 ? 0 : all[at];
  }
  public static int searchWrong(int n) { return n < 90 ? 0 : find(new int[n], 1, 0, n); }

  private static void bits(StringBuilder out, int n) {
    if (n > 1) bits(out, n / 2);
    out.append(n % 2);
  }
  public static char builder(int n) {
    StringBuilder out = new StringBuilder();
    bits(out, n);
    return out.charAt(0);
  }
  public static void builderWrong(int n) {
    StringBuilder out = new StringBuilder();
    bits(out, n);
    assert out.length() < 7;
  }

  private static void fill(List<String> all, int n, int gap) {
    if (n <= 0) return;
    fill(all, n - 1, gap);
    all.add(n == gap ? null : "item");
  }
  private static void filled(int n, int gap) {
    List<String> all = new ArrayList<>();
    if (n < 100) fill(all, n, gap);
    for (String one : all) one.length();
  }
  public static void list(int n) { filled(n, 0); }
  public static void listWrong(int n) { if (n > 80) filled(n, 40); }

  private static Node chain(int n, int gap) {
    if (n <= 0) return null;
    Node node = new Node();
    node.next = chain(n - 1, gap);
    if (n != gap) node.text = "";
    return node;
  }
  public static void allocated(int n) {
    Node x = n < 100 ? chain(n, 0) : null;
    if (x != null && x.next != null && x.next.next != null) x.next.next.text.length();
  }
  public static void allocatedWrong(int n) {
    if (n == 90) for (Node x = chain(n, 40); x != null; x = x.next) x.text.length();
  }

  private static void writesUp(Node above, int n) {
    Node own = new Node();
    if (n > 0) writesUp(own, n - 1);
    assert n != 41 || own.value == 0;
    if (n == 40) above.value = 1;
  }
  public static void objectOfTheCallerWrong(int n) { if (n == 90) writesUp(new Node(), n); }

  private static Node handsBack(Node above, int n) {
    Node own = new Node();
    if (n > 0) assert handsBack(own, n - 1) != own || n != 40;
    return above;
  }
  public static void resultOfTheCallerWrong(int n) { if (n == 90) handsBack(null, n); }

  private static void twice(Node shared, int n) {
    if (n <= 0) {
      assert shared.value == 0;
      shared.value = 1;
      return;
    }
    twice(shared, n - 1);
    if (n == 40) twice(shared, n - 1);
  }
  public static void writeOfASiblingWrong(int n) { if (n == 90) twice(new Node(), n); }

  private static void inLoop(Node shared, int n) {
    for (int i = 0; i < n; i += 80) inLoop(shared, n / 2);
    if (n == 1) shared.text = null;
  }
  public static void loop(int n) { if (n < 100) inLoop(new Node(), n); }
  public static void loopWrong(int n) {
    Node shared = new Node();
    shared.text = "";
    if (n == 90) inLoop(shared, n);
    shared.text.length();
  }

  private static void throwsDeep(Node shared, int n) {
    if (n == 40) throw new IllegalStateException();
    if (n == 50) shared.value = 1;
    if (n > 0) throwsDeep(shared, n - 1);
  }
  private static int caught(int n) {
    Node shared = new Node();
    try {
      if (n < 100) throwsDeep(shared, n);
      return 0;
    } catch (IllegalStateException e) {
      return shared.value;
    }
  }
  public static void handler(int n) { assert caught(n) >= 0; }
  public static void handlerWrong(int n) { if (n == 90) assert caught(n) == 0; }

  private static void catchesDeep(int n) {
    if (n <= 0) throw new IllegalStateException();
    try {
      catchesDeep(n - 1);
    } catch (IllegalStateException e) {
      assert n != 1;
    }
  }
  public static void handlerInsideWrong(int n) { if (n == 90) catchesDeep(n); }

  private static int catchesOwn(int n) {
    try {
      return n <= 0 ? 1 / n : catchesOwn(n - 1);
    } catch (ArithmeticException e) {
      return 0;
    }
  }
  public static int handlerInside(int n) { return n < 100 ? catchesOwn(n) : 0; }

  private static int sumOfHalves(int n) { return n <= 0 ? 0 : halves(n) + sumOfHalves(n - 1); }
  public static int nested(int n) { return n < 100 ? sumOfHalves(n) : 0; }

  private static void outer(int n) { if (n > 0) inner(n, 900); }
  private static void inner(int n, int rest) {
    if (rest > 0) inner(n, rest - 1);
    else outer(n - 1);
  }
  public static void depthsMultiplyWrong(int n) { if (n == 90) outer(10 * n); }
}

/** Prints the faulty methods that do not fail. */
class RecursionRunner {
  public static void main(String[] words) throws IllegalAccessException {
    for (Method method : Recursions.class.getMethods()) {
      if (!method.getName().endsWith("Wrong")) continue;
      try {
        method.invoke(null, 90);
        System.out.println(method.getName());
      } catch (InvocationTargetException failed) {
        continue;
      }
    }
  }
}
