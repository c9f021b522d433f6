// after violation 6
import java.util.*;

/** Elements of a type variable that is bounded by Comparable. */
class Elements {
  static <T extends Comparable<? super T>> T after(List<T> l) { return isRising(l) ? l.get(2) : null; }

  private static <T extends Comparable<? super T>> boolean isRising(List<T> l) {
    return l != null && l.size() == 2 && l.get(0) != null && l.get(1) != null && l.get(1).compareTo(l.get(0)) > 0;
  }
}
