// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Field;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The goals of one stream (calls/branches.hpp). Its branches are in the JDK, so one empty result would take all those of the class. */
final class StreamSizes {
  private final String site;
  private int size;
  private boolean isNewGoal;
  private Object first;

  private StreamSizes(String site) {
    this.site = site;
    isNewGoal = Branches.takesAnew(site + "=0");
  }

  /** The call begins a stream, or may change the number of its elements. calls/branches.cpp has the same test. */
  static boolean isCounted(String owner, String name, String descriptor) {
    return owner.startsWith("java/") && descriptor.matches(".*\\)Ljava/util/stream/(Int|Long|Double)?Stream;") && name.matches("stream|filter|flatMap|distinct");
  }

  /** Returns a stream with the same elements. */
  static Object counted(Object stream, String site) {
    StreamSizes sizes = new StreamSizes(site);
    if (stream instanceof Stream<?> objects) return objects.peek(sizes::see);
    if (stream instanceof IntStream numbers) return numbers.peek(sizes::see);
    if (stream instanceof LongStream numbers) return numbers.peek(sizes::see);
    return stream instanceof DoubleStream numbers ? numbers.peek(sizes::see) : stream;
  }

  private void see(Object element) {
    if (size == 2 || !Branches.isNoted()) return;
    if (isNewGoal) Branches.takeBack(site + "=" + size);
    isNewGoal = Branches.takesAnew(site + "=" + ++size);
    if (size == 1) first = element;
    else compare(first, element);
  }

  /** Equal keys would not tell min from max, or one order from another. This runs no code of the program. */
  private void compare(Object a, Object b) {
    if (Contents.isPlain(a) && Contents.isPlain(b) && !Objects.equals(a, b)) Branches.takes(site + "=2()");
    if (a == null || b == null || a.getClass() != b.getClass() || !Members.isOfProgram(a.getClass())) return;
    try {
      for (Field f : Fingerprint.FIELDS.get(a.getClass()))
        if (Contents.isPlain(f.get(a)) && Contents.isPlain(f.get(b)) && !Objects.equals(f.get(a), f.get(b))) Branches.takes(site + "=2(" + f.getName() + ")");
    } catch (IllegalAccessException unreadable) {
      return;
    }
  }
}
