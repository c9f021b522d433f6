// SPDX-License-Identifier: Apache-2.0
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;

/** Runs a method of a list or an array on the inputs that its own checker accepts. The README has the inputs. */
public final class SequenceJudge {
  private static final int SMALL = 8, LARGEST = 2000, LARGE_INPUTS = 60, CHANGES_OF_LARGE = 4, FUEL_OF_ELEMENT = 8, SLACKS = 3;
  private static long fuel;

  /** One field or element gets another value. Objects are numbered in the order in which the holder leads to them. */
  private record Change(int object, int slot, int value) {}

  private final Method builder, checker, method;
  private long calls;

  private SequenceJudge(Class<?> subject, String entry) throws ReflectiveOperationException {
    builder = subject.getDeclaredMethod("of", int[].class, int.class);
    checker = subject.getDeclaredMethod("valid");
    method = subject.getDeclaredMethod(entry, int.class);
    builder.setAccessible(true);
    checker.setAccessible(true);
  }

  /** Each loop of a mutant calls this in its test. */
  public static boolean goesOn() {
    if (--fuel < 0) throw new IllegalStateException("the loop does not end");
    return true;
  }

  /** Takes pairs of a class and a method, and prints a line for each: "holds CALLS" or "false WHY". */
  public static void main(String[] words) throws ReflectiveOperationException {
    for (int n = 0; n < words.length; n += 2) {
      SequenceJudge judge = new SequenceJudge(Class.forName(words[n]), words[n + 1]);
      String fault = judge.onSmall();
      if (fault == null) fault = judge.onLarge();
      if (fault == null && judge.calls == 0) fault = "the checker accepts no input";
      System.out.println(fault == null ? "holds " + judge.calls : "false " + fault);
    }
  }

  private String onSmall() throws ReflectiveOperationException {
    for (int size = 0; size <= SMALL; size++)
      for (int slack = 0; slack < SLACKS; slack++) {
        int[] rising = IntStream.range(0, size).map(i -> 2 * i).toArray();
        int[] arguments = IntStream.rangeClosed(-1, 2 * size).toArray();
        List<String> faults = new ArrayList<>();
        for (int[] keys : keysOf(size)) faults.add(fault(keys, slack, List.of(), IntStream.rangeClosed(-1, SMALL).toArray()));
        List<Change> changes = changesOf(objectsOf(builder.invoke(null, rising, slack)));
        for (Change one : changes)
          for (Change other : changes)
            if (other == one || other.object == 0 && one.object > 0) faults.add(fault(rising, slack, List.of(one, other), arguments));
        faults.removeIf(fault -> fault == null);
        if (!faults.isEmpty()) return faults.get(0);
      }
    return null;
  }

  /** Returns all sequences of three keys, which have every pattern of rises, falls and ties between neighbours up to two levels. */
  private static List<int[]> keysOf(int size) {
    List<int[]> all = new ArrayList<>();
    for (int code = 0; code < Math.pow(3, size); code++) {
      int[] keys = new int[size];
      for (int i = 0, rest = code; i < size; i++, rest /= 3) keys[i] = 2 * (rest % 3);
      all.add(keys);
    }
    return all;
  }

  private String onLarge() throws ReflectiveOperationException {
    Random random = new Random(1);
    for (int n = 0; n < LARGE_INPUTS; n++) {
      int size = n == 0 ? LARGEST : SMALL + random.nextInt(n % 2 == 0 ? LARGEST - SMALL : LARGE_INPUTS), slack = random.nextInt(SLACKS);
      int[] keys = random.ints(size, 0, 2 * size).sorted().toArray();
      int[] arguments = {-1, 0, size / 2, size - 1, keys[size / 2], keys[size - 1], 2 * size, random.nextInt(size), keys[random.nextInt(size)]};
      String fault = fault(keys, slack, List.of(), arguments);
      int objects = objectsOf(builder.invoke(null, keys, slack)).size();
      for (int k = 0; fault == null && k < CHANGES_OF_LARGE; k++)
        fault = fault(keys, slack, List.of(new Change(random.nextInt(objects), random.nextInt(size), random.nextInt(objects + 1) - 1)), arguments);
      if (fault != null) return fault;
    }
    return null;
  }

  private String fault(int[] keys, int slack, List<Change> changes, int[] arguments) throws ReflectiveOperationException {
    for (int argument : arguments) {
      Object input = builder.invoke(null, keys, slack);
      List<Object> objects = changes.isEmpty() ? List.of() : objectsOf(input);
      for (Change change : Set.copyOf(changes)) apply(change, objects);
      if (!Boolean.TRUE.equals(result(checker, input, keys.length))) return null;
      calls++;
      Object end = result(method, input, keys.length, argument);
      if (!(end instanceof Throwable)) end = result(checker, input, keys.length);
      if (!Boolean.TRUE.equals(end))
        return "%s on %s, slack %d, %s, argument %d".formatted(end, keys.length > SMALL ? keys.length + " keys" : Arrays.toString(keys), slack, changes, argument);
    }
    return null;
  }

  /** Returns what the method returns or throws. */
  private static Object result(Method m, Object on, int size, Object... arguments) throws IllegalAccessException {
    fuel = FUEL_OF_ELEMENT * (size + SMALL);
    try {
      return m.invoke(on, arguments);
    } catch (InvocationTargetException thrown) {
      return thrown.getCause();
    }
  }

  private static List<Object> objectsOf(Object holder) throws IllegalAccessException {
    List<Object> all = new ArrayList<>(List.of(holder));
    Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
    for (int n = 0; n < all.size(); n++)
      for (Field f : all.get(n).getClass().getDeclaredFields())
        if (!f.getType().isPrimitive() && f.trySetAccessible() && f.get(all.get(n)) != null && seen.add(f.get(all.get(n)))) all.add(f.get(all.get(n)));
    return all;
  }

  private static List<Change> changesOf(List<Object> objects) {
    List<Change> all = new ArrayList<>();
    for (int n = 0; n < objects.size(); n++) {
      Field[] fields = objects.get(n).getClass().getDeclaredFields();
      for (int slot = 0; slot < (objects.get(n) instanceof int[] cells ? cells.length : fields.length); slot++)
        for (int value = -1; value < (fields.length == 0 || fields[slot].getType() == int.class ? SLACKS : objects.size()); value++) all.add(new Change(n, slot, value));
    }
    return all;
  }

  /** A number moves by -3, -1, 1 or 3. A link gets the object with that number, or null if there is none of its type. */
  private static void apply(Change change, List<Object> objects) throws IllegalAccessException {
    Object holder = objects.get(change.object);
    int step = 2 * Math.min(change.value, 2) - 1;
    if (holder instanceof int[] cells) {
      cells[change.slot % cells.length] += step;
      return;
    }
    Field[] fields = holder.getClass().getDeclaredFields();
    Field f = fields[change.slot % fields.length];
    f.setAccessible(true);
    Object target = change.value < 0 || change.value >= objects.size() ? null : objects.get(change.value);
    f.set(holder, f.getType() == int.class ? (Object) (f.getInt(holder) + step) : f.getType().isInstance(target) ? target : null);
  }
}
