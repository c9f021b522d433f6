// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Array;
import java.util.Arrays;

/**
 * Plants faults in the JDK's block copies. The n-th copy of a method adds "#wdn" to its name, as calls/branches.hpp says for writes.
 * That drops the copy. A further "s" or "t" misplaces it in its source or its target, and an "l" shortens it.
 */
final class Copies {
  private Copies() {}

  static boolean isArraycopy(String owner, String name) {
    return owner.equals("java/lang/System") && name.equals("arraycopy");
  }

  static boolean returnsCopy(String owner, String name) {
    return owner.equals("java/util/Arrays") && name.startsWith("copyOf");
  }

  /** The copy may be dropped, begin at the start of its source or its target, or lack its last element. */
  static void arraycopy(Object source, int from, Object target, int to, int length, String site) {
    boolean isDropped = Branches.isDropped(length > 0, site), losesLast = Branches.isDropped(length > 1, site + "l");
    boolean losesFrom = Branches.isDropped(length > 0 && from > 0, site + "s"), losesTo = Branches.isDropped(length > 0 && to > 0, site + "t");
    try {
      System.arraycopy(source, losesFrom ? 0 : from, target, losesTo ? 0 : to, isDropped ? 0 : losesLast ? length - 1 : length);
    } catch (RuntimeException e) {
      // The failure is the program's, at its call.
      e.setStackTrace(Arrays.stream(e.getStackTrace()).filter(frame -> !frame.getClassName().matches("Branches|Copies")).toArray(StackTraceElement[]::new));
      throw e;
    }
  }

  /** The new array may be blank, begin one element late, or lack its last element. */
  static Object copied(Object copy, String site) {
    int length = Array.getLength(copy);
    boolean isBlank = Branches.isDropped(length > 0, site), isLate = Branches.isDropped(length > 1, site + "s");
    if (!Branches.isDropped(length > 1, site + "l") && !isBlank && !isLate) return copy;
    Object faulty = Array.newInstance(copy.getClass().getComponentType(), length);
    if (!isBlank) System.arraycopy(copy, isLate ? 1 : 0, faulty, 0, length - 1);
    return faulty;
  }
}
