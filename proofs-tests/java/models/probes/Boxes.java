import java.util.*;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.IntStream;

// judges java/lang/Integer: valueOf equals compare
// judges java/lang/Long: valueOf equals compare
// judges java/lang/Short: valueOf equals
// judges java/lang/Byte: valueOf equals
// judges java/lang/Character: valueOf equals
// judges java/lang/Boolean: valueOf hashCode
// judges java/lang/System: identityHashCode
// judges java/lang/Record:
// judges java/util/IdentityHashMap: forEach replaceAll
public class Boxes {
  record Row(int id, long stamp, boolean isOpen, char grade, Integer rank) {}

  private static int relation(Object a, Object b) { return (a == b ? 2 : 0) + (a.equals(b) ? 1 : 0); }

  // with: 127, 127
  // with: 128, 128
  // with: -128, -128
  // with: -129, -129
  // with: 4294967296L, 0
  public static int identities(long a, long b) {
    return relation(Long.valueOf(a), b) | relation((int) a, (int) b) << 2 | relation((short) a, (short) b) << 4
        | relation((byte) a, (byte) b) << 6 | relation((char) a, (char) b) << 8 | relation(a > 0, b > 0) << 10
        | relation((int) a, b) << 12 | relation((int) a, 127) << 14 | relation(a, null) << 16;
  }

  public static int orders(long a, long b) {
    return Long.compare(a, b) + 4 * Integer.compare((int) a, (int) b) + 16 * Boolean.hashCode(a < b);
  }

  // with: 5, 5
  // with: 500, 500
  @SuppressWarnings({"removal", "deprecation"})
  public static int inTheJdk(int a, int b) {
    Map<Object, Object> seen = new IdentityHashMap<>();
    seen.put(a, "a");
    seen.put(b, "b");
    seen.put(5, "five");
    seen.put(new Integer(a), "new");
    Object[] streamed = IntStream.of(a, b).boxed().toArray();
    return seen.size() + (new AtomicReference<Object>(a).compareAndSet(b, null) ? 8 : 0) + 16 * relation(streamed[0], streamed[1]);
  }

  public static int identityTable(int a, int b) {
    Map<Object, Integer> ranks = new IdentityHashMap<>();
    ranks.put(new Object(), a);
    ranks.put(new Object(), b);
    ranks.replaceAll((key, rank) -> rank + 1);
    int[] sum = {0};
    ranks.forEach((key, rank) -> sum[0] += rank);
    return sum[0];
  }

  public static boolean identityHashes(byte a) { return System.identityHashCode(a) == System.identityHashCode(a); }

  // with: 1, 1, 1
  // with: 0, 0, 0
  // with: 2, 2, 3
  public static int records(int a, int b, int c) {
    Row one = new Row(a, a, a > 0, (char) a, a == 0 ? null : a), other = new Row(b, b, b > 0, (char) b, c == 0 ? null : c);
    return 4 * one.hashCode() + relation(one, other) + relation(one, null);
  }
}
