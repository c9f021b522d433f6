// SPDX-License-Identifier: Apache-2.0
package java.util;

import static java.lang.HeapsumIntrinsics.*;

/** One bit of the input says whether allocated hash tables have this JDK's iteration order, or any order (decision 20). */
public final class HeapsumOrder {
  private static final int BITS = 3, MOST_ENTRIES = 1 << BITS, DRAWS_IN_WORD = Long.SIZE / BITS;
  /** Up to so many orders get a path each. A solver is slow to see that a sum is the same in all of them. */
  private static final int MOST_FORKS = 120;

  private static boolean isDecided$, isOther$;
  private static int draws$, forks$;
  private static Object hidden$;

  private HeapsumOrder() {}

  private static native boolean isReal();

  private static native boolean isSuspended();

  private static native long word(int index);

  private static native void tooManyEntries();

  /** Ends the path as unsupported. */
  public static native void unknownWalk();

  /** Reads the input only once, so that --unwind does not count the iterations over a known table. */
  public static boolean isOpen(Object table) {
    if (isSuspended() || same(table, hidden$)) return false;
    if (!isDecided$) {
      isDecided$ = true;
      if (!isReal()) isOther$ = true;
    }
    return isOther$;
  }

  /** Declares that no result depends on the order of this collection, until restore gets the result. */
  public static Object hide(Object collection) {
    Object before = hidden$;
    if (collection instanceof HashSet_Order<?> set) hidden$ = set.map;
    else if (collection instanceof HashMap_Order<?, ?>.KeySet keys) hidden$ = keys.owner();
    else hidden$ = collection;
    return before;
  }

  public static void restore(Object before) { hidden$ = before; }

  static void limit(int entries) {
    if (entries > MOST_ENTRIES) tooManyEntries();
  }

  /** Applies the permutation that the input chooses. Unless it forks, each element becomes a guarded set. */
  static void shuffle(Object[] nodes, boolean mayFork) {
    int paths = forks$ + 1;
    for (int i = 2; i <= nodes.length; i++) paths *= i;
    boolean forks = mayFork && paths <= MOST_FORKS;
    if (forks) forks$ = paths - 1;
    for (int i = 1; i < nodes.length; i++) {
      int place = forks ? HeapsumKeys.literal(draw(), i) : draw();
      Object moved = nodes[i];
      for (int j = 0; j < i; j++) {
        nodes[i] = select(place == j, nodes[j], nodes[i]);
        nodes[j] = select(place == j, moved, nodes[j]);
      }
    }
  }

  private static int draw() {
    int n = draws$++;
    return (int) (word(n / DRAWS_IN_WORD) >>> n % DRAWS_IN_WORD * BITS) & MOST_ENTRIES - 1;
  }
}
